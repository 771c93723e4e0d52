# The library. raft::core needs only the standard library. So does raft::server, except for the file
# that performs disk operations, which needs POSIX.
raft_library(core FOLDERS core background node membership clients)

piece_library(simulated-disk -O2)
raft_library(server FOLDERS storage wire server coordination PIECES simulated-disk)
target_link_libraries(raft-server PUBLIC raft-core)
# The member simulation links its own copies of these, so they must not share an object file.
compile_alone(coordination/admission.cpp coordination/change_queue.cpp coordination/forwarding.cpp
  coordination/slow_links.cpp)
optimise_for_long_tests(raft-core raft-server raft-simulated-disk)

include(net/net.cmake)
if(PROJECT_IS_TOP_LEVEL AND RAFT_NET_ONLY AND NOT TARGET raft-net)
  message(FATAL_ERROR "raft::net needs Boost's headers and OpenSSL 3. Install them (on Debian, "
    "libboost-dev and libssl-dev), or add their directories to CMAKE_PREFIX_PATH.")
endif()
