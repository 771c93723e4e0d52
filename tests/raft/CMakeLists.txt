raft_tests(core raft-core AREAS default)
raft_tests(background raft-core)
raft_tests(node raft-core AREAS default)
raft_tests(clients raft-core AREAS default)
raft_tests(storage raft-server AREAS default)
raft_tests(wire raft-server AREAS default)
raft_tests(server raft-server AREAS default)
raft_tests(testing raft-testing)
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  add_area_test(NAME testing.thousand_seeds COMMAND testing-tests --gtest_filter=Fuzz.passes_* AREAS long)
  set_tests_properties(testing.thousand_seeds PROPERTIES ENVIRONMENT RAFT_SEEDS=1000)
  # So slow that a clock would tick in every repetition.
  add_area_test(NAME testing.very_slow_machine AREAS long
    COMMAND testing-tests --gtest_filter=Fuzz.finds_a_random_number_on_a_slow_machine)
  set_tests_properties(testing.very_slow_machine PROPERTIES ENVIRONMENT RAFT_PAUSE_MS=1000)
  tests_use(testing-tests AREAS long)
endif()

if(TARGET raft-net)
  raft_tests(net raft-net AREAS default tsan)
  target_link_libraries(net-tests PRIVATE OpenSSL::Crypto)
  add_executable(key-list net/key_list.cpp)
  target_link_libraries(key-list PRIVATE raft-net)
  set_target_properties(key-list PROPERTIES AREAS long)
  optimise(-Og key-list)
  add_area_test(NAME net.recovery_of_processes AREAS long COMMAND ${PYTHON} -B
    ${CMAKE_CURRENT_SOURCE_DIR}/net/recovery_test.py $<TARGET_FILE:key-list>)
  add_area_test(NAME net.request_ids_under_kills AREAS long COMMAND ${PYTHON} -B
    ${CMAKE_CURRENT_SOURCE_DIR}/net/request_ids_test.py $<TARGET_FILE:key-list>)
  if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    add_area_test(NAME net.io_faults AREAS long COMMAND ${PYTHON} -B
      ${CMAKE_CURRENT_SOURCE_DIR}/net/io_faults_test.py $<TARGET_FILE:key-list>)
  endif()
endif()

add_subdirectory(server/killed)
add_subdirectory(replica_sim)
