# A project that uses Raft and knows nothing else of this one.
cmake_minimum_required(VERSION 4.4)
project(outside LANGUAGES CXX)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and Clang would need clang-scan-deps
enable_testing()

set(RAFT_SOURCE "" CACHE PATH "Where Raft's sources are; empty: an installed Raft is looked for")
if(RAFT_SOURCE)
  add_subdirectory(${RAFT_SOURCE} raft)
else()
  # The manual of 0.8 asked for this version, so the package must satisfy it.
  find_package(raft 0.1 REQUIRED COMPONENTS core server store simulation tools testing replay)
endif()

# Readers copy these programs, so they must not ignore a failure.
add_compile_options(-Werror=unused-result)

add_executable(three-servers three_servers.cpp)
target_link_libraries(three-servers PRIVATE raft::core)
add_test(NAME three-servers COMMAND three-servers)

add_executable(one-server one_server.cpp)
target_link_libraries(one-server PRIVATE raft::server)
add_test(NAME one-server COMMAND one-server)

add_executable(forgetful-counter forgetful_counter.cpp)
target_link_libraries(forgetful-counter PRIVATE raft::testing)
add_test(NAME forgetful-counter COMMAND forgetful-counter)

if(NOT RAFT_SOURCE) # the stage is installed, too; from its sources it takes minutes to build
  target_link_libraries(forgetful-counter PRIVATE raft::replay)
  target_compile_definitions(forgetful-counter PRIVATE WITH_REPLAY)

  add_executable(one-store one_store.cpp)
  target_link_libraries(one-store PRIVATE raft::store)
  add_test(NAME one-store COMMAND one-store)

  add_executable(on-the-stage on_the_stage.cpp)
  target_link_libraries(on-the-stage PRIVATE raft::tools)
  add_test(NAME on-the-stage COMMAND on-the-stage)
endif()
