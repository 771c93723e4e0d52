# Runs at install time (package.cmake).
include(${CMAKE_CURRENT_LIST_DIR}/glob.cmake)

# Copies the headers of code/FOLDER into DESTINATION/FOLDER. Beside other people's headers, a name
# such as "core/log.h" could be anybody's, so the copies include "raft/core/log.h", as users do.
function(raft_stage_headers folder destination)
  cmake_path(GET CMAKE_CURRENT_FUNCTION_LIST_DIR PARENT_PATH code)
  raft_glob(headers RELATIVE "${code}" "${code}/${folder}/*.h")
  file(REMOVE_RECURSE "${destination}/${folder}") # an earlier build may have left deleted headers
  foreach(header IN LISTS headers)
    file(READ "${code}/${header}" text)
    string(REPLACE [[#include "]] [[#include "raft/]] text "${text}")
    file(WRITE "${destination}/${header}" "${text}")
  endforeach()
endfunction()
