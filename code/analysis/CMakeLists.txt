# These pieces become part of raft::simulation (../sim/CMakeLists.txt). The invariants are compiled
# there, in one piece with the simulator's loop.
piece_library(linearizability -O2 ${FORMAT_LIBRARIES})
piece_library(text -O1 ${FORMAT_LIBRARIES})
piece_library(histories -O1 ${FORMAT_LIBRARIES})
compile_alone(linearizability/window_svg.cpp)
optimise_for_long_tests(raft-linearizability raft-histories)
if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

# raftd writes traces, but does not link the simulator.
add_library(raft-traces STATIC EXCLUDE_FROM_ALL $<TARGET_OBJECTS:raft-text>)
target_link_libraries(raft-traces PUBLIC raft-server ${FORMAT_LIBRARIES})

raft_library(log-analysis FOLDERS log_analysis)
target_link_libraries(raft-log-analysis PUBLIC fmt::fmt PRIVATE nlohmann_json::nlohmann_json)
optimise(-O1 raft-log-analysis)
