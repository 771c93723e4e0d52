# Gives plain `ctest` a default timeout, and the areas of tiers.toml as labels. Add this directory
# last, because ctest can label only the tests that it has already read.
set(RAFT_TEST_TIMEOUT 1800 CACHE STRING "Seconds after which ctest stops a test with no TIMEOUT")
file(WRITE ${PROJECT_BINARY_DIR}/DartConfiguration.tcl "TimeOut: ${RAFT_TEST_TIMEOUT}\n")

find_program(PYTHON python3 REQUIRED)
file(CONFIGURE OUTPUT labels.cmake @ONLY CONTENT [[
execute_process(
  COMMAND [==[@PYTHON@]==] -B [==[@CMAKE_CURRENT_SOURCE_DIR@/labels.py]==]
    [==[@CMAKE_CURRENT_SOURCE_DIR@/tiers.toml]==] [==[@PROJECT_BINARY_DIR@]==]
  OUTPUT_VARIABLE commands COMMAND_ERROR_IS_FATAL ANY)
cmake_language(EVAL CODE "${commands}")
]])
set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_BINARY_DIR}/labels.cmake)

option(RAFT_DEFAULT_AREA_ONLY "Limit a plain build and a plain ctest to the default tests" ON)
if(RAFT_DEFAULT_AREA_ONLY)
  include(default_area.cmake)
else()
  file(REMOVE ${PROJECT_BINARY_DIR}/CTestCustom.cmake)
endif()
