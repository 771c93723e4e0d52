# The known bugs and the rules for slow links need a second copy of the member, so they have
# programs of their own.
test_program(member-bugs-tests raft-member-simulation known_bugs.cpp AREAS long)
target_link_libraries(member-bugs-tests PRIVATE raft-member-switchable)
test_program(member-links-tests raft-member-simulation slow_links.cpp)
target_link_libraries(member-links-tests PRIVATE raft-member-switchable)
add_test(NAME member_sim.slow_links COMMAND member-links-tests --gtest_brief=1)
# These take too long without optimization.
if(NOT CMAKE_BUILD_TYPE STREQUAL "Release")
  set_target_properties(member-bugs-tests PROPERTIES EXCLUDE_FROM_ALL ON)
  return()
endif()
add_area_test(NAME member_sim.known_bugs COMMAND member-bugs-tests --gtest_brief=1 AREAS long)
add_area_test(NAME member_sim.long_campaign COMMAND raft-member-sim --seeds 2000 --threads 1
  AREAS long)
add_area_test(NAME member_sim.program COMMAND ${PYTHON} -B
  ${CMAKE_CURRENT_SOURCE_DIR}/program_test.py $<TARGET_FILE:raft-member-sim> -v AREAS long)
set_target_properties(raft-member-sim PROPERTIES EXCLUDE_FROM_ALL OFF)
