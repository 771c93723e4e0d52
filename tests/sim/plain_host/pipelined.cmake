# Lets a target include "pipelined_raft.h": the final plain Raft with the diff that solves own-Raft
# level 10, in namespace plain_pipelined. The book shows the same diff. Hunks are located by their
# text, so the line numbers in the diff don't matter.
function(include_pipelined_plain_raft target)
  set(source ${PROJECT_SOURCE_DIR}/code/plain/membership/raft.h)
  set(diff ${PROJECT_SOURCE_DIR}/exercises/own-raft/pipelining.diff)
  # code/sim/plain_host/switchable.cmake lists the source already, and Ninja rejects a duplicate.
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${diff})
  file(READ ${source} text)
  file(READ ${diff} rest)

  while(rest MATCHES "\n@@[^\n]*((\n[-+ ][^\n]*)+)(.*)")
    set(hunk "${CMAKE_MATCH_1}")
    set(rest "${CMAKE_MATCH_3}")
    string(REGEX REPLACE "\n[+][^\n]*" "" before "${hunk}")
    string(REGEX REPLACE "\n[- ]" "\n" before "${before}")
    string(REGEX REPLACE "\n-[^\n]*" "" after "${hunk}")
    string(REGEX REPLACE "\n[+ ]" "\n" after "${after}")
    string(FIND "${text}" "${before}" position)
    if(position EQUAL -1)
      message(FATAL_ERROR "Update ${diff}: ${source} no longer contains these lines:${before}")
    endif()
    string(REPLACE "${before}" "${after}" text "${text}")
  endwhile()

  string(REPLACE "namespace plain {" "namespace plain_pipelined {" text "${text}")
  # Writing the same text again would recompile it.
  set(header ${CMAKE_CURRENT_BINARY_DIR}/generated/pipelined_raft.h)
  file(WRITE ${header}.new "${text}")
  file(COPY_FILE ${header}.new ${header} ONLY_IF_DIFFERENT)
  target_include_directories(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated)
endfunction()
