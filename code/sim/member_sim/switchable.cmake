# cmake -DSOURCE=FILE -DCOPY=FILE -P switchable.cmake
#
# Copies a source of the member, and puts each statement that follows a line "// rule: NAME" under a
# run-time switch (bugs.h). The line numbers stay the same.
file(READ ${SOURCE} text)
string(REGEX REPLACE "// rule: ([a-z-]+)\n( *)([^\n]*;)\n"
  "\n\\2if (::raft::member_sim::rule_enabled(\"\\1\")) { \\3 }\n" text "${text}")
if(text MATCHES "// rule: ")
  message(FATAL_ERROR "${SOURCE}: a rule must be followed by one whole statement on one line")
endif()
file(WRITE ${COPY} "#include \"sim/member_sim/bugs.h\"\n#line 1 \"${SOURCE}\"\n${text}")
