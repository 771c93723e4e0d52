# The simulation of whole members (docs/contributing.md). It calls the member without
# containing it, so link one of these after it:
#
#   raft-member             the member as raftd runs it
#   raft-member-switchable  a copy in which the known bugs can be switched on
raft_library(member-simulation FOLDERS member_sim)
target_sources(raft-member-simulation PRIVATE scenario/shrink.cpp)
target_link_libraries(raft-member-simulation PUBLIC raft-store raft-traces Threads::Threads)

get_target_property(switchable_sources raft-member SOURCES)
foreach(name raft/coordination/admission raft/coordination/change_queue raft/coordination/forwarding
    raft/coordination/slow_links raftd/member/cluster raftd/member/compactor raftd/member/lessor
    raftd/member/member_change raftd/member/request_path raftd/member/watch_dispatcher
    raftd/security/guard)
  set(source ${PROJECT_SOURCE_DIR}/code/${name}.cpp)
  set(copy ${CMAKE_CURRENT_BINARY_DIR}/generated/member_sim/${name}.cpp)
  add_custom_command(OUTPUT ${copy}
    COMMAND ${CMAKE_COMMAND} -DSOURCE=${source} -DCOPY=${copy}
            -P ${CMAKE_CURRENT_LIST_DIR}/switchable.cmake
    DEPENDS ${source} ${CMAKE_CURRENT_LIST_DIR}/switchable.cmake
    VERBATIM)
  list(REMOVE_ITEM switchable_sources ${source})
  list(APPEND switchable_sources ${copy})
endforeach()
add_library(raft-member-switchable STATIC ${switchable_sources})
target_link_libraries(raft-member-switchable PUBLIC raft-store raft-traces)

set_target_properties(raft-member-simulation raft-member-switchable PROPERTIES EXCLUDE_FROM_ALL ON)
optimise(-O1 raft-member-simulation raft-member-switchable)
