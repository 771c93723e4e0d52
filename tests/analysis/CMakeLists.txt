raft_tests(text raft-simulation AREAS unit)
raft_tests(trace raft-simulation AREAS unit sanitizers)
raft_tests(rendering raft-simulation AREAS unit)
raft_tests(invariants raft-simulation AREAS unit protocol-asan)
raft_tests(linearizability raft-simulation AREAS unit)
raft_tests(log_analysis raft-log-analysis AREAS default unit logs)
target_link_libraries(log_analysis-tests PRIVATE raft-simulation) # replays the runs

add_subdirectory(trace)
add_subdirectory(log_analysis)
