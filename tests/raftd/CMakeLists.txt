raft_tests(store raft-store AREAS default)
raft_tests(security raft-store AREAS default)
raft_tests(member simulated-members)
if(TARGET raft-service)
  raft_tests(service raft-service)
  # Only the headers: gRPC's compiler options would invalidate the precompiled header.
  target_include_directories(service-tests SYSTEM PRIVATE
    $<TARGET_PROPERTY:raft-protocol,INTERFACE_INCLUDE_DIRECTORIES>)
endif()
tests_use(raftd AREAS quick long integration bench tsan)
tests_use(raft-program AREAS long)

add_subdirectory(service)
add_subdirectory(processes)
