include_guard(GLOBAL) # Ninja rejects a duplicate dependency

cmake_path(SET versions_file NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../../chapter_versions.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${versions_file})

# Sets `result` to the folders of code/plain/ for the chapters from `first` to `last`.
function(chapter_versions first last result)
  set(versions "")
  foreach(chapter RANGE ${first} ${last})
    file(STRINGS ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../../chapter_versions.txt line REGEX "^${chapter} ")
    if(NOT line MATCHES "^${chapter} ([a-z]+)$")
      message(FATAL_ERROR "code/chapter_versions.txt needs one line '${chapter} FOLDER'.")
    endif()
    list(APPEND versions ${CMAKE_MATCH_1})
  endforeach()
  set(${result} ${versions} PARENT_SCOPE)
endfunction()
