# Limits a plain build and a plain `ctest` to the default area. The test programs of the other areas
# move from the target `all` to `long-tests`.
add_custom_target(default-area ALL)
foreach(target programs-default ${RAFT_DOCUMENTS})
  if(TARGET ${target})
    add_dependencies(default-area ${target})
  endif()
endforeach()
foreach(target ${long_test_programs})
  set_target_properties(${target} PROPERTIES EXCLUDE_FROM_ALL ON)
  add_dependencies(long-tests ${target})
endforeach()

file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/CTestCustom.cmake @ONLY CONTENT [[
execute_process(
  COMMAND [==[@PYTHON@]==] -B [==[@CMAKE_CURRENT_SOURCE_DIR@/default_tests.py]==]
    [==[@PROJECT_BINARY_DIR@]==] [==[@CMAKE_CTEST_COMMAND@]==]
  OUTPUT_VARIABLE commands COMMAND_ERROR_IS_FATAL ANY)
cmake_language(EVAL CODE "${commands}")
]])
