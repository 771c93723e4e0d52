# Adds an earlier release's own test replicas to its CMake project, without the rest of its tests
# (build_release.sh).
add_executable(counting-replica ${PROJECT_SOURCE_DIR}/tests/stored_data/replica.cpp)
add_executable(key-list ${PROJECT_SOURCE_DIR}/tests/raft/net/key_list.cpp)
target_link_libraries(counting-replica PRIVATE raft-net)
target_link_libraries(key-list PRIVATE raft-net)
set_target_properties(counting-replica key-list PROPERTIES
  CXX_STANDARD 23 CXX_SCAN_FOR_MODULES OFF RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
