cmake_minimum_required(VERSION 4.4)
project(box-office LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and Clang would need clang-scan-deps
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release) # the test cluster is slow without optimization
endif()

set(RAFT_GIT_URL "" CACHE STRING "Raft's Git repository; empty: use the installed package")
set(RAFT_GIT_TAG main CACHE STRING "The commit, tag or branch to fetch")
if(RAFT_GIT_URL)
  include(FetchContent)
  FetchContent_Declare(raft GIT_REPOSITORY ${RAFT_GIT_URL} GIT_TAG ${RAFT_GIT_TAG})
  FetchContent_MakeAvailable(raft)
else()
  find_package(raft 0.10 REQUIRED COMPONENTS testing OPTIONAL_COMPONENTS net)
endif()

# A glob would read brackets in the folder's path as a pattern.
string(REGEX REPLACE "([][*?])" "[\\1]" escaped "${CMAKE_CURRENT_LIST_DIR}")

# The programs that run on the test cluster. try.cpp is for the book's experiments.
file(GLOB sources CONFIGURE_DEPENDS ${escaped}/fuzz.cpp ${escaped}/try.cpp)
foreach(source ${sources})
  cmake_path(GET source STEM name)
  add_executable(${name} ${source})
  target_link_libraries(${name} PRIVATE raft::testing)
endforeach()

# The service needs gRPC. Readers of the book add its file in chapter 17.
file(GLOB service CONFIGURE_DEPENDS ${escaped}/service.cmake)
if(service)
  include(${service})
endif()
