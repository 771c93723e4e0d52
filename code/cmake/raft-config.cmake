# What find_package(raft) reads. Components are core, server, store, net, simulation, bugs and tools; who
# names none gets all for which the libraries are there. The first three need none.
include(${CMAKE_CURRENT_LIST_DIR}/raft-core.cmake)
include(${CMAKE_CURRENT_LIST_DIR}/raft-server.cmake)
include(${CMAKE_CURRENT_LIST_DIR}/raft-store.cmake)
set(raft_core_FOUND ON)
set(raft_server_FOUND ON)
set(raft_store_FOUND ON)

if(EXISTS ${CMAKE_CURRENT_LIST_DIR}/raft-net.cmake
    AND ("net" IN_LIST raft_FIND_COMPONENTS OR NOT raft_FIND_COMPONENTS))
  find_package(OpenSSL 3 QUIET COMPONENTS SSL)
  find_package(Threads QUIET)
  if(OPENSSL_FOUND AND Threads_FOUND)
    include(${CMAKE_CURRENT_LIST_DIR}/raft-net.cmake)
    set(raft_net_FOUND ON)
  endif()
endif()

set(raft_more_than_these ${raft_FIND_COMPONENTS})
list(REMOVE_ITEM raft_more_than_these core server store net)
if(raft_more_than_these OR NOT raft_FIND_COMPONENTS)
  find_package(fmt QUIET)
  find_package(nlohmann_json QUIET)
  find_package(Threads QUIET)
  if(fmt_FOUND AND nlohmann_json_FOUND AND Threads_FOUND)
    foreach(component simulation bugs tools)
      include(${CMAKE_CURRENT_LIST_DIR}/raft-${component}.cmake)
      set(raft_${component}_FOUND ON)
    endforeach()
  endif()
endif()

foreach(component ${raft_FIND_COMPONENTS})
  if(raft_FIND_REQUIRED_${component} AND NOT raft_${component}_FOUND)
    set(raft_FOUND OFF)
    set(raft_NOT_FOUND_MESSAGE "There is no raft::${component}. There are core, server, \
store, net, simulation, bugs and tools; the last three need fmt and nlohmann_json, which must be found first. \
raft::net needs OpenSSL 3, and is installed only if Boost and OpenSSL were found when Raft was built.")
  endif()
endforeach()
