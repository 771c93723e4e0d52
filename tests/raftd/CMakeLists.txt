raft_tests(store raft-store AREAS default unit)
raft_tests(security raft-store AREAS default unit)
raft_tests(member simulated-members AREAS unit)
if(TARGET raft-service)
  raft_tests(service raft-service AREAS unit service-asan)
  # Only the headers: gRPC's compiler options would invalidate the precompiled header.
  target_include_directories(service-tests SYSTEM PRIVATE
    $<TARGET_PROPERTY:raft-protocol,INTERFACE_INCLUDE_DIRECTORIES>)
endif()

add_subdirectory(service)
add_subdirectory(processes)
