# The library. raft::core needs only the standard library. So does raft::server, except for the file
# that performs disk operations, which needs POSIX.
raft_library(core FOLDERS core background node membership clients)

# Only this project's programs need these sources in object files of their own. For another project,
# raft::server compiles as one file, which is quicker.
set(pieces "")
if(PROJECT_IS_TOP_LEVEL)
  set(pieces simulated-disk)
  piece_library(simulated-disk -O2)
  optimise_for_long_tests(raft-simulated-disk)
  # The member simulation links its own copies of these.
  compile_alone(coordination/admission.cpp coordination/change_queue.cpp coordination/forwarding.cpp
    coordination/slow_links.cpp)
endif()
raft_library(server FOLDERS storage wire server coordination PIECES ${pieces})
target_link_libraries(raft-server PUBLIC raft-core)
optimise_for_long_tests(raft-core raft-server)

# raft::net and raft::testing share the replica, which needs neither Boost nor OpenSSL.
raft_library(replica FOLDERS replica)
target_link_libraries(raft-replica PUBLIC raft-server)
raft_library(testing FOLDERS testing)
target_link_libraries(raft-testing PUBLIC raft-replica)
optimise(-O2 raft-replica)
optimise(-O1 raft-testing)

include(net/net.cmake)
if(PROJECT_IS_TOP_LEVEL AND RAFT_NET_ONLY AND NOT TARGET raft-net)
  message(FATAL_ERROR "raft::net needs Boost's headers and OpenSSL 3. Install them (on Debian, "
    "libboost-dev and libssl-dev), or add their directories to CMAKE_PREFIX_PATH.")
endif()
