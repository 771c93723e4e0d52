# The mutants of the reference solution, all in one program. Finding them takes clang's syntax tree.
find_program(CLANG_22 clang++-22)
if(NOT CLANG_22)
  add_test_unless("clang++-22 is not installed" own-raft.mutants AREAS long)
  return()
endif()

set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
add_custom_command(OUTPUT ${generated}/one_class.h ${generated}/mutants.json
  COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/generate.py ${generated}
  DEPENDS generate.py bugs.toml ../one_class.h mutants.py schemata.py
  VERBATIM)
add_executable(own-raft-mutants main.cpp mutated_server.cpp ${generated}/one_class.h)
set_target_properties(own-raft-mutants PROPERTIES AREAS long
  RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
compile_alone(main.cpp mutated_server.cpp)
# The linter runs before the header is generated, and finds the original instead.
target_include_directories(own-raft-mutants PRIVATE ${generated} . ..)
set_source_files_properties(mutated_server.cpp PROPERTIES COMPILE_OPTIONS "-w;-Wno-narrowing")
target_compile_definitions(own-raft-mutants PRIVATE
  RAFT_SOURCE_DIR="${PROJECT_SOURCE_DIR}" RAFT_MAX_MUTANTS=2000)
target_link_libraries(own-raft-mutants PRIVATE own-raft-levels)
optimise(-O1 own-raft-mutants)

add_area_test(NAME own-raft.mutants
  COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/grade_mutants.py
    --program $<TARGET_FILE:own-raft-mutants> --sample 50 --verify 5 --jobs 1
    --seed 19 AREAS long) # a sample without the late levels' survivors, which take seconds each
