# The playground's view of the simulator. Only its tests compile it for this machine.
raft_library(playground FOLDERS playground)
set_target_properties(raft-playground PROPERTIES EXCLUDE_FROM_ALL ON)
target_link_libraries(raft-playground PUBLIC raft-tools raft-bugs)
optimise(-O1 raft-playground)

# `raft` embeds the player, and raftd the live page. The book's build bundles figure/ and exercise/.
add_subdirectory(player)
add_subdirectory(live)
add_subdirectory(playground) # also builds logs/; its WebAssembly module is a separate project
