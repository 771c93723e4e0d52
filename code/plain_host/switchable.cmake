# Copies each version of the plain Raft into a namespace of its own, and puts each line that is
# marked "// rule: NAME" under a run-time switch. Skipping such a line equals deleting it, and this
# way each version is compiled once instead of once for each rule.
function(make_switchable_plain_raft version directory)
  cmake_path(SET source NORMALIZE ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../plain/${version}/raft.h)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
  file(READ ${source} text)

  string(REGEX MATCHALL "// rule: [a-z-]+" marks "${text}")
  set(names "")
  set(number 0)
  foreach(mark IN LISTS marks)
    string(REGEX REPLACE "\n( *)([^\n]*;) +${mark}\n"
      "\n\\1if (::raft::plain_host::rule_enabled(${number})) { \\2 }\n" text "${text}")
    string(REPLACE "// rule: " "" name "${mark}")
    string(APPEND names "\"${name}\", ")
    math(EXPR number "${number} + 1")
  endforeach()
  if(text MATCHES "// rule: ")
    message(FATAL_ERROR "${source}: a line marked as a rule must be one whole statement")
  endif()

  string(REPLACE "namespace plain {"
    "namespace plain_${version} {\ninline constexpr const char* rule_names[] = {${names}};"
    text "${text}")
  string(REPLACE "#pragma once" "#pragma once\n#include \"plain_host/rule_switch.h\"" text "${text}")
  # Writing the same text again would recompile it.
  file(WRITE ${directory}/${version}.h.new "${text}")
  file(COPY_FILE ${directory}/${version}.h.new ${directory}/${version}.h ONLY_IF_DIFFERENT)
endfunction()

# Lets a target include "plain_host/switchable/VERSION.h".
function(include_switchable_plain_raft target)
  set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
  foreach(version election replication safety membership)
    make_switchable_plain_raft(${version} ${generated}/plain_host/switchable)
  endforeach()
  target_include_directories(${target} PRIVATE ${generated})
endfunction()
