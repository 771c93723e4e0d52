# Limits a plain build and a plain `ctest` to the default area. The test programs of the other areas
# move from the target `all` to `long-tests`.
include(${PROJECT_SOURCE_DIR}/code/cmake/targets_below.cmake)

set(table ${CMAKE_CURRENT_SOURCE_DIR}/tiers.toml)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${table})
targets_below(targets ${PROJECT_SOURCE_DIR})
execute_process(
  COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/default_targets.py ${table} ${targets}
  OUTPUT_VARIABLE commands COMMAND_ERROR_IS_FATAL ANY)
cmake_language(EVAL CODE "${commands}")

add_custom_target(default-area ALL)
foreach(target ${default_targets})
  add_dependencies(default-area ${target})
endforeach()
foreach(target ${reserved_targets})
  get_target_property(excluded ${target} EXCLUDE_FROM_ALL)
  if(NOT excluded)
    set_target_properties(${target} PROPERTIES EXCLUDE_FROM_ALL ON)
    add_dependencies(long-tests ${target})
  endif()
endforeach()

file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/CTestCustom.cmake @ONLY CONTENT [[
execute_process(
  COMMAND [==[@PYTHON@]==] -B [==[@CMAKE_CURRENT_SOURCE_DIR@/default_tests.py]==]
    [==[@table@]==] [==[@PROJECT_BINARY_DIR@]==] [==[@CMAKE_CTEST_COMMAND@]==]
  OUTPUT_VARIABLE commands COMMAND_ERROR_IS_FATAL ANY)
cmake_language(EVAL CODE "${commands}")
]])
