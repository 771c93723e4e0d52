# Programs whose own Boost or standard library differs from the usual one. host_test.py runs them.
cmake_minimum_required(VERSION 4.4)
project(host LANGUAGES CXX)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and Clang would need clang-scan-deps
find_package(raft REQUIRED COMPONENTS net)

set(OTHER_BOOST "" CACHE PATH "A directory that contains boost/")
if(OTHER_BOOST)
  add_executable(another-boost another_boost.cpp)
  target_include_directories(another-boost SYSTEM PRIVATE ${OTHER_BOOST})
  target_link_libraries(another-boost PRIVATE raft::net)
else()
  foreach(name destroy global_replica)
    add_executable(${name} ${name}.cpp)
    target_link_libraries(${name} PRIVATE raft::net)
  endforeach()
endif()
