# Adds the test's replica to the CMake project of an earlier release (build_release.sh).
add_executable(replica ${CMAKE_CURRENT_LIST_DIR}/../replica.cpp)
target_link_libraries(replica PRIVATE raft-net)
set_target_properties(replica PROPERTIES
  CXX_STANDARD 23 RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

# The program includes "raft/...", as users of the installed package do.
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/include)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/code ${CMAKE_BINARY_DIR}/include/raft SYMBOLIC)
target_include_directories(replica PRIVATE ${CMAKE_BINARY_DIR}/include)
