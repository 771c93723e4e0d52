# Puts tests in the areas of tiers.toml, as CTest labels. A program names the areas that build it in
# its property AREAS. A test or program with no area in this preset goes to the preset's catch-all.
include(GoogleTest)
find_program(PYTHON python3 REQUIRED)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/tiers.toml)
execute_process(
  COMMAND ${PYTHON} -B ${CMAKE_CURRENT_LIST_DIR}/cmake_variables.py ${PROJECT_BINARY_DIR}
  OUTPUT_VARIABLE commands COMMAND_ERROR_IS_FATAL ANY)
cmake_language(EVAL CODE "${commands}")

function(areas_in_preset result name) # areas_in_preset(RESULT TEST_OR_TARGET AREA...)
  set(areas "")
  foreach(area ${ARGN})
    if(area IN_LIST RAFT_PRESET_AREAS)
      list(APPEND areas ${area})
    elseif(NOT area IN_LIST RAFT_AREAS)
      list(JOIN RAFT_AREAS " " known)
      message(FATAL_ERROR "${name} cannot be in the area '${area}'. Add that area to "
        "tests/repository/runner/tiers.toml, or use one of these: ${known}")
    endif()
  endforeach()
  if(NOT areas AND NOT name MATCHES "${RAFT_OMITTED}")
    set(areas ${RAFT_CATCH_ALL})
  endif()
  set(${result} "${areas}" PARENT_SCOPE)
endfunction()

# Like add_test(NAME ... COMMAND ...), with the keyword AREAS.
function(add_area_test)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "NAME;WORKING_DIRECTORY" "COMMAND;AREAS")
  add_test(NAME ${arg_NAME} COMMAND ${arg_COMMAND} WORKING_DIRECTORY "${arg_WORKING_DIRECTORY}")
  label_test(${arg_NAME} ${arg_AREAS})
endfunction()

function(label_test name) # label_test(NAME AREA...), for a test that is already registered
  set_property(DIRECTORY APPEND PROPERTY AREAS_OF_${name} ${ARGN})
endfunction()

function(directory_areas) # directory_areas(AREA...), for this directory's tests that name none
  set_property(DIRECTORY PROPERTY AREAS ${ARGN})
endfunction()

# Only ctest can label the tests of another directory, or those that it finds in a built program.
function(run_in_ctest command)
  set_property(GLOBAL APPEND_STRING PROPERTY RAFT_CTEST_COMMANDS "${command}\n")
endfunction()

# Registers each case of a GoogleTest program, in the program's areas.
function(discover_area_tests target prefix)
  get_property(areas TARGET ${target} PROPERTY AREAS)
  areas_in_preset(areas ${target} ${areas})
  run_in_ctest("set_tests_properties(${target}_NOT_BUILT PROPERTIES LABELS [[${areas}]])")
  list(TRANSFORM areas PREPEND "LABELS;") # discovery would split a list, and ctest adds these up
  gtest_discover_tests(${target} TEST_PREFIX ${prefix} DISCOVERY_TIMEOUT 30 PROPERTIES ${areas})
endfunction()

# Adds the discovered cases whose names match to one more area.
function(label_cases target regex area)
  if(area IN_LIST RAFT_PRESET_AREAS)
    set_property(TARGET ${target} APPEND PROPERTY AREAS ${area})
    set(script ${CMAKE_CURRENT_BINARY_DIR}/${target}-${area}.cmake)
    file(WRITE ${script} "set(cases \${${target}_TESTS})
      list(FILTER cases INCLUDE REGEX [[${regex}]])
      set_tests_properties(\${cases} PROPERTIES LABELS ${area})\n")
    set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${script})
  endif()
endfunction()
