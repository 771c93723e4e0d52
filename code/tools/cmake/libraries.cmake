# The libraries of code/CMakeLists.txt.

# Users link the archives into shared libraries too. Without the option, the compiler would stop
# inlining calls within a file, in case another library replaces the function.
function(position_independent target)
  set_target_properties(${target} PROPERTIES POSITION_INDEPENDENT_CODE ON)
  target_compile_options(${target} PRIVATE $<$<PLATFORM_ID:Linux>:-fno-semantic-interposition>)
endfunction()

function(raft_library name) # raft_library(NAME FOLDER...): raft::NAME is made of these folders
  list(TRANSFORM ARGN APPEND /*.cpp OUTPUT_VARIABLE patterns)
  raft_glob(sources CONFIGURE_DEPENDS ${patterns})
  add_library(raft-${name} STATIC ${sources})
  add_library(raft::${name} ALIAS raft-${name})
  set_target_properties(raft-${name} PROPERTIES EXPORT_NAME ${name} RAFT_FOLDERS "${ARGN}")
  target_compile_features(raft-${name} PUBLIC cxx_std_23)
  position_independent(raft-${name})
  target_include_directories(raft-${name} PUBLIC
    $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}> $<INSTALL_INTERFACE:include>)
endfunction()
