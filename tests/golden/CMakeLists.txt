# Every scenario in diagrams/ must tell the story that is checked in.
raft_glob(scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/diagrams/*/*.raft)
foreach(scenario ${scenarios})
  cmake_path(GET scenario STEM name)
  add_test(NAME golden.${name}
    COMMAND ${PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/golden.py --raft $<TARGET_FILE:raft-program> ${scenario})
endforeach()
add_test(NAME golden.every_kind
  COMMAND ${PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/golden.py --raft $<TARGET_FILE:raft-program>
          ${PROJECT_SOURCE_DIR}/tests/trace/every_kind.jsonl)
add_test(NAME golden.all_have_a_scenario
  COMMAND ${PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/golden.py --names)
