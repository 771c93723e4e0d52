# Writes build/clangd/compile_commands.json, which .clangd selects. CMake's own database lists only
# the generated files of a unity build, so clangd would guess each file's flags from its name, and
# give code/raftd/store/ those of code/plain/store/. This one lists every source, and the headers beside it.

include(${CMAKE_CURRENT_LIST_DIR}/targets_below.cmake)

# The target's C++ sources in the repository, except for the plain programs, which need no flags.
function(own_sources result target)
  get_target_property(directory ${target} SOURCE_DIR)
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "[.]cpp$")
  set(own "")
  foreach(source ${sources})
    cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${directory} NORMALIZE)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
    if(source MATCHES "^(chapters|code|exercises|tests)/" AND NOT source MATCHES "^code/plain/")
      list(APPEND own ${source})
    endif()
  endforeach()
  set(${result} ${own} PARENT_SCOPE)
endfunction()

# A response file, because generator expressions cannot escape text for JSON.
function(write_flags target file) # the remaining arguments are its sources
  set(includes "$<REMOVE_DUPLICATES:$<TARGET_PROPERTY:${target},INCLUDE_DIRECTORIES>>")
  set(definitions "$<TARGET_PROPERTY:${target},COMPILE_DEFINITIONS>")
  foreach(source ${ARGN})
    get_property(more SOURCE ${PROJECT_SOURCE_DIR}/${source} TARGET_DIRECTORY ${target}
      PROPERTY COMPILE_DEFINITIONS)
    list(APPEND definitions ${more})
  endforeach()
  file(GENERATE OUTPUT ${file} CONTENT "-xc++ -std=c++${CMAKE_CXX_STANDARD}
$<$<BOOL:${includes}>:\"-I$<JOIN:${includes},\"\n\"-I>\">
$<$<BOOL:${definitions}>:'-D$<JOIN:${definitions},'\n'-D>'>
\"-I${PROJECT_SOURCE_DIR}/code\" \"-I${PROJECT_SOURCE_DIR}/tests\"
")
endfunction()

function(write_clangd_database)
  set(output ${PROJECT_BINARY_DIR}/clangd)
  targets_below(targets ${PROJECT_SOURCE_DIR})
  # These include the reader's solutions, which may not exist yet.
  list(FILTER targets EXCLUDE REGEX "^(exercise-[0-9]+-[0-9]+|own-raft)(-sanitized)?$")
  set(entries "")
  foreach(target ${targets})
    own_sources(sources ${target})
    get_target_property(exported ${target} EXPORT_COMPILE_COMMANDS)
    if(NOT sources OR NOT exported)
      continue()
    endif()
    write_flags(${target} ${output}/${target}.flags ${sources})
    foreach(source ${sources})
      cmake_path(GET source PARENT_PATH folder)
      set(headers "")
      if(NOT listed_${folder})
        set(listed_${folder} ON)
        raft_glob(headers RELATIVE ${PROJECT_SOURCE_DIR}
          ${folder}/*.h ${folder}/starter/*.h ${folder}/solution/*.h)
      endif()
      foreach(file ${source} ${headers})
        if(NOT listed_${file}) # by an earlier target
          set(listed_${file} ON)
          list(APPEND entries "{\"directory\": \"${PROJECT_SOURCE_DIR}\", \"file\": \"${file}\",
 \"arguments\": [\"${CMAKE_CXX_COMPILER}\", \"@${output}/${target}.flags\", \"${file}\"]}")
        endif()
      endforeach()
    endforeach()
  endforeach()
  list(JOIN entries ",\n" entries)
  file(GENERATE OUTPUT ${output}/compile_commands.json CONTENT "[${entries}]\n")
endfunction()

if(NOT CMAKE_CROSSCOMPILING AND NOT RAFT_MULTI_CONFIG)
  write_clangd_database()
endif()
