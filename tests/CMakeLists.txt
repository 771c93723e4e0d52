include(GoogleTest)

# A sanitizer makes the start of a program so slow that a test program is started once for all of its
# tests, but for those whose tests are long and better run side by side.
option(RAFT_WHOLE_TEST_PROGRAMS "Run each test program as one test" OFF)
set(TESTS_THAT_ARE_LONG bugs campaign explorer linearizability storage)

# What nearly every test includes is read once.
file(CONFIGURE OUTPUT precompiled.cpp CONTENT "")
add_library(test-headers OBJECT ${CMAKE_CURRENT_BINARY_DIR}/precompiled.cpp)
target_link_libraries(test-headers PRIVATE raft-simulation GTest::gmock)
target_precompile_headers(test-headers PRIVATE <gmock/gmock.h> <gtest/gtest.h> <fmt/format.h>
  <chrono> <expected> <filesystem> <fstream> <ranges> <span>
  ${PROJECT_SOURCE_DIR}/code/membership/raft.h)
optimise(-Og test-headers)

function(test_program name library) # test_program(NAME LIBRARY SOURCE...)
  add_executable(${name} ${ARGN})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR}/tests)
  target_compile_definitions(${name} PRIVATE RAFT_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
  target_precompile_headers(${name} REUSE_FROM test-headers)
  target_link_libraries(${name} PRIVATE ${library} fmt::fmt GTest::gmock GTest::gtest_main)
  optimise(-Og ${name})
endfunction()

# tests/ mirrors code/: each folder's *_test.cpp make one test program.
function(raft_tests folder library)
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*_test.cpp)
  if(NOT sources)
    return()
  endif()
  test_program(${folder}-tests ${library} ${sources})
  if(folder IN_LIST TESTS_THAT_ARE_LONG)
    optimise(-O1 ${folder}-tests)
  endif()
  if(RAFT_WHOLE_TEST_PROGRAMS AND NOT folder IN_LIST TESTS_THAT_ARE_LONG)
    add_test(NAME ${folder}.all COMMAND ${folder}-tests --gtest_brief=1)
  else()
    gtest_discover_tests(${folder}-tests TEST_PREFIX "${folder}." DISCOVERY_TIMEOUT 30)
  endif()
endfunction()

foreach(library raft-core raft-server raft-store raft-simulation raft-bugs raft-tools
    raft-playground raft-tutor)
  get_target_property(folders ${library} RAFT_FOLDERS)
  foreach(folder ${folders})
    raft_tests(${folder} ${library})
  endforeach()
endforeach()
raft_tests(cli raft-cli)
if(TARGET raft-service)
  raft_tests(service raft-service)
endif()
# The parts are moved by hand, and checked by the stage's invariants.
foreach(folder node election replication safety membership clients availability)
  target_link_libraries(${folder}-tests PRIVATE raft-simulation)
endforeach()
# Bugs are looked for with the tools.
target_link_libraries(bugs-tests PRIVATE raft-tools)
target_link_libraries(explorer-tests PRIVATE raft-bugs)

# Tests that are no C++: what people see, what files say, what things cost.
add_subdirectory(node/part_checks)
add_subdirectory(server/killed)
add_subdirectory(service)
add_subdirectory(processes)
add_subdirectory(trace)
add_subdirectory(cli)
add_subdirectory(golden)
add_subdirectory(house)
add_subdirectory(bench)
add_subdirectory(fuzz)
add_subdirectory(coverage)
add_subdirectory(mutation)
add_subdirectory(drawing)
add_subdirectory(figure)
add_subdirectory(playground)
add_subdirectory(tutor)
add_subdirectory(browser)
add_subdirectory(exercises)
add_subdirectory(headers)
add_subdirectory(package)
add_subdirectory(warnings)
add_subdirectory(compat)
