test_program(log-analysis-exhaustive raft-log-analysis exhaustive.cpp AREAS logs)
target_link_libraries(log-analysis-exhaustive PRIVATE raft-tools)
optimise(-O1 log-analysis-exhaustive)
discover_area_tests(log-analysis-exhaustive log_analysis.)

add_test(NAME log_analysis.command COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/command_test.py
  $<TARGET_FILE:raft-logs> $<TARGET_FILE:raft-program>)
