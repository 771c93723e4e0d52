cmake_minimum_required(VERSION 4.4)
project(raft-book VERSION 0.10 LANGUAGES CXX DESCRIPTION "A book that runs: Raft, built chapter by chapter")

# What is said to the compiler here holds for what is compiled here. Users of the libraries decide for
# themselves; to another project that takes this folder in, it is a library and no more.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and scanning would read every file twice
include(code/tools/cmake/glob.cmake)
include(code/tools/cmake/target_options.cmake)

if(NOT PROJECT_IS_TOP_LEVEL)
  # A unity build takes half as long. The variable is local, so the other project doesn't see it.
  if(NOT DEFINED CMAKE_UNITY_BUILD)
    set(CMAKE_UNITY_BUILD ON)
  endif()
  include(code/tools/cmake/unity_build.cmake)
  collect_garbage_less_often()
  find_package(fmt QUIET)
  find_package(nlohmann_json QUIET)
  add_subdirectory(code)
  return()
endif()

# ---- the toolchain and the packages
include(code/tools/cmake/defaults.cmake)
include(code/tools/cmake/optional_packages.cmake)
include(code/tools/cmake/compiler_options.cmake)
include(code/tools/cmake/unity_build.cmake)
include(code/tools/cmake/conda.cmake)
if(RAFT_NET_ONLY)
  add_subdirectory(code)
  return()
endif()
include(code/tools/cmake/compiler_launchers.cmake)
include(code/tools/cmake/python.cmake)
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(CLI11 REQUIRED)
include(code/tools/cmake/testing.cmake)

# ---- what is built
add_subdirectory(code) # the seven wings
add_subdirectory(examples)
if(RAFT_HAS_TESTS)
  add_subdirectory(tests)
endif()
add_subdirectory(exercises)
add_subdirectory(docs) # the book

# ---- these read all targets, so they come last
if(RAFT_HAS_TESTS)
  add_subdirectory(tests/repository/runner) # the test areas
endif()
include(code/tools/cmake/clangd.cmake)
