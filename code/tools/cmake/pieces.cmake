# Makes targets and small programs from the pieces that layers.cmake lists.

function(piece name) # piece(NAME SOURCE...) sets NAME_SOURCES
  set(sources "")
  foreach(source ${ARGN})
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    list(APPEND sources ${source})
  endforeach()
  set(${name}_SOURCES ${sources} PARENT_SCOPE)
  set(RAFT_PIECE_SOURCES ${RAFT_PIECE_SOURCES} ${sources} PARENT_SCOPE)
endfunction()

function(require_pieces) # require_pieces(FOLDER...)
  list(TRANSFORM ARGN APPEND /*.cpp OUTPUT_VARIABLE patterns)
  raft_glob(unlisted CONFIGURE_DEPENDS ${patterns})
  list(REMOVE_ITEM unlisted ${RAFT_PIECE_SOURCES})
  list(FILTER unlisted EXCLUDE REGEX "/[.][^/]*$") # an editor's lock file
  foreach(source ${unlisted})
    message(SEND_ERROR "${source} is in no layer. Add it to a piece in code/tools/cmake/layers.cmake.")
  endforeach()
endfunction()

set(FORMAT_LIBRARIES fmt::fmt nlohmann_json::nlohmann_json)

# piece_library(NAME OPTIMIZATION LIBRARY...) compiles a piece of a library as raft-NAME, which a
# small program can link without waiting for the rest (cli/CMakeLists.txt).
function(piece_library name level)
  add_library(raft-${name} OBJECT EXCLUDE_FROM_ALL ${${name}_SOURCES})
  target_include_directories(raft-${name} PUBLIC ${PROJECT_SOURCE_DIR}/code)
  target_link_libraries(raft-${name} PRIVATE ${ARGN})
  position_independent(raft-${name})
  optimise(${level} raft-${name})
endfunction()

# Each piece is compiled once, as one file, and linked into every program that needs it.
function(cli_piece name) # cli_piece(NAME SOURCE...)
  add_library(raft-${name} OBJECT EXCLUDE_FROM_ALL ${ARGN})
  target_include_directories(raft-${name} PUBLIC ${PROJECT_SOURCE_DIR}/code)
  target_link_libraries(raft-${name} PUBLIC fmt::fmt)
  optimise(-O1 raft-${name})
endfunction()

function(small_program name) # small_program(NAME SOURCES SOURCE... LINKS TARGET...)
  cmake_parse_arguments(PARSE_ARGV 1 "" "" "" "SOURCES;LINKS")
  add_executable(${name} ${_SOURCES})
  target_link_libraries(${name} PRIVATE ${_LINKS})
  optimise(-O1 ${name})
endfunction()
