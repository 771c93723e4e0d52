cmake_minimum_required(VERSION 4.4)
project(counter LANGUAGES CXX)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and Clang would need clang-scan-deps

set(RAFT_GIT_URL "" CACHE STRING "Raft's Git repository; empty: use the installed package")
set(RAFT_GIT_TAG main CACHE STRING "The commit, tag or branch to fetch")
if(RAFT_GIT_URL)
  include(FetchContent)
  FetchContent_Declare(raft GIT_REPOSITORY ${RAFT_GIT_URL} GIT_TAG ${RAFT_GIT_TAG})
  FetchContent_MakeAvailable(raft)
else()
  find_package(raft 0.10 REQUIRED COMPONENTS net)
endif()

add_executable(counter counter.cpp)
target_link_libraries(counter PRIVATE raft::net)
