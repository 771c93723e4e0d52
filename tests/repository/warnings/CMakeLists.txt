# Compiler warnings fail the tests, not a reader's build.
add_test(NAME build.warnings
  COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/check_warnings.py ${CMAKE_BINARY_DIR})
add_test(NAME build.warnings_are_recorded
  COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/check_warnings_test.py ${CMAKE_CXX_COMPILER})
