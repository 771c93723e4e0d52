# The state machine, which needs only the standard library.
raft_library(store FOLDERS store security)
target_link_libraries(raft-store PUBLIC raft-server)
compile_alone(security/guard.cpp) # the member simulation links its own copy
if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

# The deterministic part of raftd.
raft_library(member FOLDERS member)
set_target_properties(raft-member PROPERTIES EXCLUDE_FROM_ALL ON)
target_link_libraries(raft-member PUBLIC raft-store raft-traces)
# The Raft server takes longest to compile, so the simulation's copy of the member shares it.
add_library(raft-member-node OBJECT EXCLUDE_FROM_ALL member/raft_node.cpp)
target_link_libraries(raft-member-node PRIVATE raft-store fmt::fmt)
get_target_property(sources raft-member SOURCES)
list(REMOVE_ITEM sources ${CMAKE_CURRENT_SOURCE_DIR}/member/raft_node.cpp)
set_property(TARGET raft-member PROPERTY SOURCES ${sources} $<TARGET_OBJECTS:raft-member-node>)
optimise(-O2 raft-member raft-member-node)

if(CMAKE_SYSTEM_NAME STREQUAL "Linux") # the process uses many interfaces that only Linux has
  include(process.cmake)
endif()
