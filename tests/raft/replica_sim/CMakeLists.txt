# The library's replica, in the environment of the member simulation (code/sim/member_sim/).
if(NOT TARGET raft-net)
  add_test_unless("raft::net is not built" replica_sim.short_campaign)
  return()
endif()
test_program(replica_sim-tests raft-member-simulation
  backlog_test.cpp campaign_test.cpp directory_mistakes.cpp directory_run.cpp directory_test.cpp
  lagging_test.cpp recovery_run.cpp recovery_test.cpp replica_run.cpp simulated_replicas.cpp
  slow_link_test.cpp slow_machine_test.cpp)
target_link_libraries(replica_sim-tests PRIVATE raft-member-switchable raft-net raft-simulation)
add_test(NAME replica_sim.short_campaign COMMAND replica_sim-tests)
# Sanitizers make it about 40 times slower.
set_tests_properties(replica_sim.short_campaign PROPERTIES TIMEOUT 3600)
# This takes too long without optimization.
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  add_area_test(NAME replica_sim.long_campaign AREAS long
    COMMAND replica_sim-tests --gtest_filter=-*WrongDirectories*)
  set_tests_properties(replica_sim.long_campaign PROPERTIES ENVIRONMENT RAFT_SEEDS=2000)
  add_area_test(NAME replica_sim.wrong_directories AREAS long
    COMMAND replica_sim-tests --gtest_filter=*WrongDirectories*)
  set_tests_properties(replica_sim.wrong_directories PROPERTIES ENVIRONMENT RAFT_SEEDS=400)
endif()
