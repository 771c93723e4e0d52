# file(GLOB) reads the whole path as a pattern, so it finds nothing below a folder such as
# "CS 451 [fall]". Use raft_glob() instead.
include_guard(GLOBAL)

function(raft_escape_glob result path) # sets RESULT to a pattern that matches only PATH
  string(REGEX REPLACE "([][*?])" "[\\1]" pattern "${path}")
  set(${result} "${pattern}" PARENT_SCOPE)
endfunction()

# raft_glob(RESULT [RECURSE] [CONFIGURE_DEPENDS] [RELATIVE DIRECTORY] PATTERN...) is like
# file(GLOB), but takes the path of the checkout or of the build directory literally.
function(raft_glob result)
  cmake_parse_arguments(PARSE_ARGV 1 arg "RECURSE;CONFIGURE_DEPENDS" RELATIVE "")
  cmake_path(SET checkout NORMALIZE "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../../..")
  set(arguments "")
  if(arg_CONFIGURE_DEPENDS)
    list(APPEND arguments CONFIGURE_DEPENDS)
  endif()
  if(arg_RELATIVE)
    list(APPEND arguments RELATIVE "${arg_RELATIVE}")
  endif()
  foreach(pattern IN LISTS arg_UNPARSED_ARGUMENTS)
    cmake_path(ABSOLUTE_PATH pattern NORMALIZE) # ".." matches nothing after an escaped folder
    set(base "${checkout}")
    cmake_path(IS_PREFIX base "${pattern}" in_checkout)
    if(NOT in_checkout)
      set(base "${CMAKE_BINARY_DIR}/")
    endif()
    cmake_path(RELATIVE_PATH pattern BASE_DIRECTORY "${base}")
    raft_escape_glob(base "${base}")
    list(APPEND arguments "${base}${pattern}")
  endforeach()
  if(arg_RECURSE)
    file(GLOB_RECURSE files ${arguments})
  else()
    file(GLOB files ${arguments})
  endif()
  set(${result} "${files}" PARENT_SCOPE)
endfunction()
