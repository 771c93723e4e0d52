# The libraries of the wings.

# Users link the archives into shared libraries too. Without the option, the compiler would stop
# inlining calls within a file, in case another library replaces the function.
function(position_independent target)
  set_target_properties(${target} PROPERTIES POSITION_INDEPENDENT_CODE ON)
  target_compile_options(${target} PRIVATE $<$<PLATFORM_ID:Linux>:-fno-semantic-interposition>)
endfunction()

# raft_library(NAME FOLDERS FOLDER... [PIECES PIECE...]): raft::NAME has the sources of these
# folders. It takes the objects of the pieces (pieces.cmake) instead of compiling their sources again.
function(raft_library name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "FOLDERS;PIECES")
  list(TRANSFORM arg_FOLDERS APPEND /*.cpp OUTPUT_VARIABLE patterns)
  raft_glob(sources CONFIGURE_DEPENDS ${patterns})
  foreach(piece ${arg_PIECES})
    list(REMOVE_ITEM sources ${${piece}_SOURCES})
    list(APPEND sources $<TARGET_OBJECTS:raft-${piece}>)
  endforeach()
  add_library(raft-${name} STATIC ${sources})
  add_library(raft::${name} ALIAS raft-${name})
  set_target_properties(raft-${name} PROPERTIES EXPORT_NAME ${name} RAFT_FOLDERS "${arg_FOLDERS}")
  if(NOT PROJECT_IS_TOP_LEVEL) # another project builds only what it links
    set_target_properties(raft-${name} PROPERTIES EXCLUDE_FROM_ALL ON)
  endif()
  target_compile_features(raft-${name} PUBLIC cxx_std_23)
  position_independent(raft-${name})
  target_include_directories(raft-${name} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/code>)
endfunction()

# Under the sanitizers, a file compiles in a third of the time without optimization. The long tests
# spend their time in these targets, so the presets optimize them anyway.
function(optimise_for_long_tests)
  foreach(target ${ARGN})
    target_compile_options(${target} PRIVATE ${RAFT_LIBRARY_OPTIONS})
  endforeach()
endfunction()
