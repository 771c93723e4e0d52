# The libraries, and the program on top of them. The folders stand in the order in which they build
# on each other (docs/architecture.md). `raft::core` needs the standard library and nothing else;
# `raft::server` and `raft::store` too, but for the file that performs disk operations, which needs
# POSIX.
set(RAFT_LIBRARY_OPTIONS "" CACHE STRING "Further options for what does the work of long tests")

include(cmake/libraries.cmake)
include(cmake/pieces.cmake)
include(cmake/layers.cmake)

raft_library(core core background node election replication safety membership compaction clients availability)
raft_library(server storage wire server coordination)
# The member simulation links its own copies of these, so they must not share an object file.
compile_alone(coordination/change_queue.cpp coordination/forwarding.cpp scenario/shrink.cpp
  security/guard.cpp)
target_link_libraries(raft-server PUBLIC raft-core)
library_piece(server simulated-disk)
optimise(-O2 raft-simulated-disk)
include(net/net.cmake)
if(PROJECT_IS_TOP_LEVEL AND RAFT_NET_ONLY)
  if(NOT TARGET raft-net)
    message(FATAL_ERROR "raft::net needs Boost's headers and OpenSSL 3. Install them (on Debian, "
      "libboost-dev and libssl-dev), or add their directories to CMAKE_PREFIX_PATH.")
  endif()
  include(cmake/package.cmake)
  return()
endif()
raft_library(store store security)
target_link_libraries(raft-store PUBLIC raft-server)
if(NOT PROJECT_IS_TOP_LEVEL)
  # For a project that takes this one in as a folder: its includes say "raft/node/node.h", as they
  # would of an installed package, and only what it links is built.
  file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/include)
  file(CREATE_LINK ${CMAKE_CURRENT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/include/raft SYMBOLIC)
  target_include_directories(raft-core PUBLIC ${PROJECT_BINARY_DIR}/include)
  set_target_properties(raft-core raft-server raft-store PROPERTIES EXCLUDE_FROM_ALL ON)
  if(NOT (fmt_FOUND AND nlohmann_json_FOUND))
    message(STATUS "raft::core and raft::server alone: fmt or nlohmann_json is missing")
    return()
  endif()
endif()

raft_library(simulation
  text trace rendering invariants linearizability simulation scenario)
target_link_libraries(raft-simulation PUBLIC raft-server fmt::fmt nlohmann_json::nlohmann_json)

# Only the simulator's loop and the checkers are worth optimizing much.
# The linker keeps the first copy of an inline function, so the faster pieces come first.
simulation_piece(stage -O2)
simulation_piece(whole-servers -O2)
simulation_piece(linearizability -O2)
simulation_piece(nodes -O1)
simulation_piece(scenario -O1)
simulation_piece(text -O1)
simulation_piece(histories -O1)
simulation_piece(plain-host -O1)
include(plain_host/switchable.cmake)
include_switchable_plain_raft(raft-plain-host)
compile_alone(linearizability/window_svg.cpp simulation/liveness_demand.cpp)

# Under the sanitizers a file compiles in a third of the time without optimisation. What does the
# work of the long tests is optimised all the same.
foreach(library raft-core raft-server raft-simulated-disk raft-stage raft-whole-servers
    raft-linearizability raft-histories)
  target_compile_options(${library} PRIVATE ${RAFT_LIBRARY_OPTIONS})
endforeach()

# The campaign is the one part that uses threads.
find_package(Threads REQUIRED)
raft_library(tools explorer campaign)
target_link_libraries(raft-tools PUBLIC raft-simulation Threads::Threads)
optimise(-O2 raft-tools)

raft_library(bugs bugs)
target_link_libraries(raft-bugs PUBLIC raft-simulation)
optimise(-O1 raft-bugs)

if(NOT PROJECT_IS_TOP_LEVEL)
  set_target_properties(raft-simulation raft-tools raft-bugs PROPERTIES EXCLUDE_FROM_ALL ON)
  return()
endif()
# Can these logs happen? It needs no simulator.
raft_library(log-analysis log_analysis)
target_link_libraries(raft-log-analysis PUBLIC fmt::fmt PRIVATE nlohmann_json::nlohmann_json)
optimise(-O1 raft-log-analysis)
# What judges the exercises, in the terminal and in the page.
raft_library(tutor tutor)
target_link_libraries(raft-tutor PUBLIC raft-bugs)
library_piece(tutor sheets)
library_piece(tutor tasks)
foreach(piece raft-sheets raft-tasks)
  target_link_libraries(${piece} PRIVATE fmt::fmt nlohmann_json::nlohmann_json)
endforeach()
# What the playground's page is told. The program does without it: only its tests compile it here.
raft_library(playground playground)
set_target_properties(raft-playground PROPERTIES EXCLUDE_FROM_ALL ON)
target_link_libraries(raft-playground PUBLIC raft-tools raft-bugs)
optimise(-O1 raft-sheets raft-tasks raft-playground)
# raftd writes traces, but does not link the simulator.
add_library(raft-traces STATIC EXCLUDE_FROM_ALL $<TARGET_OBJECTS:raft-text>)
target_link_libraries(raft-traces PUBLIC raft-server fmt::fmt nlohmann_json::nlohmann_json)
# The deterministic part of raftd.
raft_library(member member)
set_target_properties(raft-member PROPERTIES EXCLUDE_FROM_ALL ON)
target_link_libraries(raft-member PUBLIC raft-store raft-traces)
# The Raft server takes longest to compile, so the simulation's copy of the member shares it.
add_library(raft-member-node OBJECT EXCLUDE_FROM_ALL member/raft_node.cpp)
target_link_libraries(raft-member-node PRIVATE raft-store fmt::fmt)
get_target_property(MEMBER_SOURCES raft-member SOURCES)
list(REMOVE_ITEM MEMBER_SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/member/raft_node.cpp)
set_property(TARGET raft-member PROPERTY SOURCES ${MEMBER_SOURCES} $<TARGET_OBJECTS:raft-member-node>)
optimise(-O2 raft-member raft-member-node)
include(member_sim/member_sim.cmake)
include(cmake/package.cmake)
add_subdirectory(player)
add_subdirectory(live)
add_subdirectory(cli)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux") # raftd uses many interfaces that only Linux has
  add_subdirectory(service)
endif()
add_subdirectory(playground) # its WebAssembly module is a separate project, with its own sources
add_subdirectory(packaging) # last, because its install step runs the installed programs
