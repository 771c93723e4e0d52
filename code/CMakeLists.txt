# The seven wings, in the order in which they build on each other (README.md).
set(RAFT_LIBRARY_OPTIONS "" CACHE STRING "Further options for what does the work of long tests")

include(GNUInstallDirs)
include(tools/cmake/libraries.cmake)
include(tools/cmake/pieces.cmake)
include(tools/cmake/layers.cmake)
find_package(Threads)

if(PROJECT_IS_TOP_LEVEL AND RAFT_NET_ONLY)
  set(wings raft)
elseif(PROJECT_IS_TOP_LEVEL)
  set(wings plain raft analysis raftd sim web tools)
elseif(fmt_FOUND AND nlohmann_json_FOUND)
  set(wings raft analysis raftd sim web)
else()
  message(STATUS "No raft::simulation, raft::bugs, raft::tools or raft::replay: "
    "fmt or nlohmann_json is missing")
  set(wings raft raftd)
endif()
foreach(wing ${wings})
  add_subdirectory(${wing})
endforeach()

if(PROJECT_IS_TOP_LEVEL)
  include(tools/cmake/package.cmake)
endif()
