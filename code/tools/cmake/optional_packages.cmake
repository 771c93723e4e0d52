# Keeps a half-installed or removed package from stopping the targets that do not use it.

# find_library() and its relatives never check a cached path again.
function(forget_removed_paths)
  get_directory_property(names CACHE_VARIABLES)
  list(FILTER names EXCLUDE REGEX "^(CMAKE|CPACK|RAFT)_") # settings, which may name future files
  foreach(name ${names})
    get_property(type CACHE ${name} PROPERTY TYPE)
    if(type MATCHES "PATH$" AND IS_ABSOLUTE "${${name}}" AND NOT EXISTS "${${name}}")
      message(STATUS "Searching for ${name} again: ${${name}} does not exist")
      unset(${name} CACHE)
    endif()
  endforeach()
endfunction()
forget_removed_paths()

# A package's CMake file stops with a fatal error if any file of the package is missing, even under
# find_package(QUIET). Debian's gRPC does so without protobuf-compiler-grpc. CMake cannot catch
# errors, and a trial run would slow down every configuration, so this empties the list of targets
# to check. The build tool or the compiler names a missing file when a target needs it.
function(skip_import_check variable access targets)
  if(NOT access STREQUAL "MODIFIED_ACCESS")
    return()
  endif()
  foreach(target ${targets})
    get_property(directories TARGET ${target} PROPERTY INTERFACE_INCLUDE_DIRECTORIES)
    foreach(directory ${directories})
      if(IS_ABSOLUTE "${directory}" AND NOT EXISTS "${directory}") # also a fatal error
        list(REMOVE_ITEM directories "${directory}")
        set_property(TARGET ${target} PROPERTY INTERFACE_INCLUDE_DIRECTORIES ${directories})
      endif()
    endforeach()
  endforeach()
  set(${variable} "" PARENT_SCOPE)
endfunction()
variable_watch(_cmake_import_check_targets skip_import_check)
variable_watch(_IMPORT_CHECK_TARGETS skip_import_check) # in packages built with an older CMake

# find_missing_import(RESULT TARGET...): sets RESULT to the first target or file that is missing
# among these imported targets and their dependencies, or to "".
function(find_missing_import result)
  set(pending ${ARGN})
  while(pending)
    list(POP_FRONT pending target)
    if(NOT TARGET ${target})
      set(${result} ${target} PARENT_SCOPE)
      return()
    endif()
    get_property(type TARGET ${target} PROPERTY TYPE)
    if(NOT type STREQUAL "INTERFACE_LIBRARY")
      get_property(file TARGET ${target} PROPERTY LOCATION)
      if(NOT EXISTS "${file}")
        string(REGEX REPLACE "-NOTFOUND$" "" file "${file}")
        set(${result} "${file}" PARENT_SCOPE)
        return()
      endif()
    endif()
    get_property(links TARGET ${target} PROPERTY INTERFACE_LINK_LIBRARIES)
    list(TRANSFORM links REPLACE "^[$]<LINK_ONLY:(.*)>$" "\\1")
    list(FILTER links INCLUDE REGEX "^[^$>]+::[^$>]+$")
    list(APPEND visited_imports ${target})
    list(APPEND pending ${links})
    list(REMOVE_ITEM pending ${visited_imports})
  endwhile()
  set(${result} "" PARENT_SCOPE)
endfunction()
