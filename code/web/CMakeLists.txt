# `raft` embeds the player, and so does raft::replay.
add_subdirectory(player)
raft_library(replay FOLDERS player replay)
target_sources(raft-replay PRIVATE $<TARGET_OBJECTS:raft-player>)
target_link_libraries(raft-replay PUBLIC raft-testing raft-simulation)
optimise(-O1 raft-replay)
if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

# The playground's view of the simulator. Only its tests compile it for this machine.
raft_library(playground FOLDERS playground)
set_target_properties(raft-playground PROPERTIES EXCLUDE_FROM_ALL ON)
target_link_libraries(raft-playground PUBLIC raft-tools raft-bugs)
optimise(-O1 raft-playground)

# raftd embeds the live page. The book's build bundles figure/ and exercise/.
add_subdirectory(live)
add_subdirectory(playground) # also builds logs/; its WebAssembly module is a separate project
