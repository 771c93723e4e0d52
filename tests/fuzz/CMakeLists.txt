# Fuzz targets: any bytes for the scenario parser, any message for a node, any bytes on a disk, from
# the network and from whoever writes options, tokens, requests or traces. Part of the build with the sanitizers (CMakePresets.json), whose libraries count
# what they run, so that the fuzzer sees where it gets. tests/fuzz/run.sh builds and runs them.
option(RAFT_FUZZ "Build the fuzz targets (needs clang)" OFF)
if(NOT RAFT_FUZZ)
  # Never built. It gives clangd and clang-tidy the include path for this folder.
  add_library(fuzz-flags OBJECT EXCLUDE_FROM_ALL fuzz_parser.cpp)
  target_link_libraries(fuzz-flags PRIVATE raft::simulation)
  return()
endif()

function(fuzz library) # fuzz(LIBRARY TARGET...)
  foreach(target ${ARGN})
    add_executable(fuzz-${target} fuzz_${target}.cpp)
    target_link_options(fuzz-${target} PRIVATE -fsanitize=fuzzer)
    target_link_libraries(fuzz-${target} PRIVATE ${library})
  endforeach()
endfunction()
fuzz(raft::simulation parser gate recovery snapshot datagram trace history)
# What the service reads. Without its packages there is no service, and nothing to try.
if(TARGET raft-input)
  fuzz(raft-input http http2 identity members names options peer)
  if(JOSE AND JANSSON)
    fuzz(raft-input token)
  endif()
endif()
# Of the service this one needs the messages and their translation. The rest would take minutes.
if(TARGET raft-protocol)
  fuzz(raft-store request)
  target_sources(fuzz-request PRIVATE ${PROJECT_SOURCE_DIR}/code/raftd/rpc/translation.cpp)
  target_link_libraries(fuzz-request PRIVATE raft-protocol)
endif()
get_property(FUZZERS DIRECTORY PROPERTY BUILDSYSTEM_TARGETS)
add_custom_target(fuzzers)
add_dependencies(fuzzers ${FUZZERS})

add_test(NAME fuzz.five_seconds COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run.sh 5)
set_tests_properties(fuzz.five_seconds PROPERTIES RUN_SERIAL ON) # it builds, and uses two cores
