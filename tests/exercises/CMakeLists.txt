# The exercises are proved, each by itself: its starter fails as it says, its solution passes. So is
# the tutor.

tests_use(raft-program raft-check-sheet raft-check-scenario)

function(exercise_test name script)
  add_area_test(NAME exercises.${name}
    COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN}
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(exercises.${name} PROPERTIES
    ENVIRONMENT "RAFT_PROGRAM=$<TARGET_FILE:raft-program>")
endfunction()

exercise_test(pages proof.py --pages AREAS default book)
exercise_test(impossible-logs impossible_logs_test.py -v AREAS default)
exercise_test(answers-on-paper paper_answers_test.py -v AREAS long)
exercise_test(migration migration_test.py -v AREAS default)
exercise_test(scenario-patterns scenario_patterns_test.py -v AREAS default)
exercise_test(tutor tutor_test.py -v AREAS long)
exercise_test(overlapping-commands overlapping_commands_test.py -v AREAS long)
exercise_test(own-program own_program_test.py -v AREAS long)
exercise_test(library-copy library_copy_test.py -v AREAS long)
exercise_test(watch watch_test.py -v AREAS long)
exercise_test(own-command own_command_test.py -v AREAS long)
exercise_test(python-raft python_raft_test.py AREAS long)
exercise_test(python-raft-long python_raft_test.py --long AREAS long)
exercise_test(answers-text answers_test.py text AREAS long)
exercise_test(answers-old-sheets answer_sheets_test.py -v AREAS long)
if(RAFT_PROVES_EXERCISES_IN_CPP)
  exercise_test(answers-code answers_test.py code --programs ${CMAKE_BINARY_DIR}/exercises
    AREAS long)
  exercise_test(replays replays_test.py -v AREAS long)
  set_tests_properties(exercises.replays PROPERTIES RESOURCE_LOCK build-folder)
  exercise_test(crashes crashes_test.py -v AREAS long)
  exercise_test(own-raft own_raft_tutor_test.py AREAS long)
endif()
tests_use(raft-check-4-19 AREAS default) # for reproduction-quick
if(RAFT_TESTS_MAY_CALL_LEARN)
  exercise_test(reproduction-quick reproduction_test.py Tutor AREAS default)
  exercise_test(reproduction reproduction_test.py Answers Statements Verify AREAS long)
  set_tests_properties(exercises.reproduction-quick exercises.reproduction
    PROPERTIES RESOURCE_LOCK "raft-mine;build-folder")
endif()

raft_glob(facts CONFIGURE_DEPENDS
  ${PROJECT_SOURCE_DIR}/exercises/[0-9][0-9]-*/[0-9][0-9]-*/exercise.toml)
foreach(fact ${facts})
  cmake_path(GET fact PARENT_PATH folder)
  cmake_path(RELATIVE_PATH folder BASE_DIRECTORY ${PROJECT_SOURCE_DIR}/exercises OUTPUT_VARIABLE name)
  string(REGEX REPLACE "^0*([0-9]+)-[^/]*/0*([0-9]+)-.*" "\\1.\\2" number ${name})
  string(REPLACE "." "-" test ${number})
  if(NOT EXISTS ${folder}/test.cpp AND NOT TARGET raft-check-${test})
    exercise_test(${test} proof.py ${number} AREAS default)
  elseif(RAFT_PROVES_EXERCISES_IN_CPP)
    exercise_areas(${test} solution_area starter_area)
    exercise_test(${test}-solution proof.py ${number} --solution AREAS ${solution_area})
    exercise_test(${test}-starter proof.py ${number} --starter AREAS ${starter_area})
    # The tutor calls the build, and two builds must not run in one folder at a time.
    set_tests_properties(exercises.${test}-solution exercises.${test}-starter
      PROPERTIES RESOURCE_LOCK build-folder)
  endif()
endforeach()

if(RAFT_PROVES_EXERCISES_IN_CPP)
  add_area_test(NAME exercises.1-3-sanitized COMMAND exercise-1-3-solution-sanitized
    AREAS long)
endif()

# The battery for a reader's own Raft, with nodes that are known.
test_program(own-raft-tests switchable-raft own_raft_test.cpp readers.cpp
  step_checker_test.cpp)
# A reader's Raft has a Message of its own, and sees nothing of the book's.
compile_alone(readers.cpp step_checker_test.cpp)
set_source_files_properties(readers.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
target_include_directories(own-raft-tests PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}
  ${PROJECT_SOURCE_DIR}/exercises/own-raft)
discover_area_tests(own-raft-tests own-raft.)
test_program(own-raft-step-tests switchable-raft availability_steps_test.cpp client_steps_test.cpp
  snapshot_steps_test.cpp step_reports_test.cpp)
add_test(NAME own-raft.steps COMMAND own-raft-step-tests --gtest_brief=1)
test_program(own-raft-saved-tests switchable-raft saved_scenario_test.cpp)
add_test(NAME own-raft.saved-scenarios COMMAND own-raft-saved-tests --gtest_brief=1)

# The disks and the store in which a reader's functions run, with functions that are wrong.
raft_glob(trials CONFIGURE_DEPENDS *_trials_test.cpp)
test_program(exercise-frame-tests exercise-trials ${trials} plain_sheets_test.cpp
  two_turnstiles_test.cpp)
compile_alone(guard_trials_test.cpp plain_sheets_test.cpp)
discover_area_tests(exercise-frame-tests exercises.)

test_program(box-office-sheet-tests "exercise-box-office;raft-testing" box_office_sheets_test.cpp)
discover_area_tests(box-office-sheet-tests exercises.)

missing_program(reason curl openssl)
if(NOT TARGET box-office)
  set(reason "box-office is not built (./learn doctor lists the packages it needs)")
endif()
tests_use(box-office AREAS long)
add_test_unless("${reason}" exercises.night-shift
  ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/night_shift_test.py $<TARGET_FILE:box-office> -v
  AREAS long)

add_subdirectory(grading)
add_subdirectory(own_raft_pipe)
add_subdirectory(own_raft_variations)
add_subdirectory(own_raft_mutants)
