# raft-mine and raft-run-mine are raft and raft-run with a reader's code linked in, and
# raft-compare-mine has it with one test of ./learn verify. raft-library-mine is raft with a copy
# of the library's Raft. code/tools/learn/mine.sh writes the sources in build/mine/sources, and
# builds one of the four.
set(READERS_SOURCES ${CMAKE_BINARY_DIR}/mine/sources)

function(readers_library name source) # readers_library(NAME SOURCE PRECOMPILED_HEADER...)
  set_source_files_properties(${READERS_SOURCES}/${source} PROPERTIES GENERATED ON)
  add_library(${name} STATIC EXCLUDE_FROM_ALL ${READERS_SOURCES}/${source})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR}/code
    $<TARGET_PROPERTY:fmt::fmt,INTERFACE_INCLUDE_DIRECTORIES>)
  include_switchable_plain_raft(${name})
  target_compile_definitions(${name} PRIVATE _GLIBCXX_ASSERTIONS
    _LIBCPP_HARDENING_MODE=_LIBCPP_HARDENING_MODE_FAST)
  # These replace the project's warnings, and the launcher that records them.
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF EXPORT_COMPILE_COMMANDS OFF
    COMPILE_OPTIONS "-O0;-g1;-gdwarf-4;-UNDEBUG;-Werror=return-type" CXX_COMPILER_LAUNCHER "")
  target_precompile_headers(${name} PRIVATE ${ARGN})
  if(CCACHE) # so that changing between two folders compiles neither again
    set_target_properties(${name} PROPERTIES CXX_COMPILER_LAUNCHER
      "env;CCACHE_DEPEND=1;CCACHE_SLOPPINESS=pch_defines,time_macros;${CCACHE}")
  endif()
endfunction()

readers_library(raft-readers-code version.cpp mine/version.h <random>)
readers_library(raft-readers-test test.cpp mine/compare/test_run.h mine/compare/tested.h
  mine/compare/watched_call.h <iostream> <random>)
target_compile_options(raft-readers-test PRIVATE "SHELL:-iquote \"${READERS_SOURCES}\"")
readers_library(raft-readers-node node.cpp mine/library_node.h)
target_compile_options(raft-readers-node PRIVATE -O1) # the fuzzer spends most of its time here

# Compares one step with the book's program, and finds the responsible lines.
cli_piece(mine-comparison mine/agreeing_steps.cpp mine/book_code.cpp mine/changed_lines.cpp
  mine/counterpart.cpp mine/database_comparison.cpp mine/decisive_condition.cpp
  mine/difference_groups.cpp mine/explanation.cpp mine/extra_action.cpp mine/function_diff.cpp
  mine/group_description.cpp mine/leader_comparison.cpp mine/line_list.cpp
  mine/message_comparison.cpp mine/missing_action.cpp
  mine/program_source.cpp mine/responsible_lines.cpp mine/server_copy.cpp mine/server_state.cpp
  mine/source_statements.cpp mine/statement_log.cpp mine/step_comparison.cpp
  mine/trial_process.cpp mine/variable_comparison.cpp)
cli_piece(mine-startup mine/book_state.cpp mine/compared_run.cpp mine/crash_report.cpp
  mine/first_difference.cpp mine/startup.cpp mine/watchdog.cpp
  ${PROJECT_SOURCE_DIR}/exercises/tutor/crash_handler.cpp)
cli_piece(mine-library mine/library_version.cpp)
cli_piece(compare-main mine/compare/book_program.cpp mine/compare/guarded_run.cpp
  mine/compare/main.cpp mine/compare/test_report.cpp mine/compare/tested.cpp
  mine/compare/unfinished_step.cpp mine/compare/watched_call.cpp ${NO_LIBRARY})
foreach(piece raft-mine-comparison raft-mine-startup raft-mine-library raft-compare-main)
  include_switchable_plain_raft(${piece})
endforeach()

function(mine_program name original) # mine_program(NAME ORIGINAL_TARGET LIBRARY...)
  add_executable(${name} EXCLUDE_FROM_ALL $<TARGET_OBJECTS:${original}>)
  get_target_property(libraries ${original} LINK_LIBRARIES)
  target_link_libraries(${name} PRIVATE ${libraries} raft-mine-startup raft-mine-comparison
    ${ARGN})
endfunction()
# The linker keeps the first copy of an inline function, so the unoptimized code comes late.
mine_program(raft-mine raft-program raft-tools raft-simulation raft-readers-code raft-simulation)
mine_program(raft-library-mine raft-program raft-mine-library raft-tools raft-simulation
  raft-readers-node raft-simulation)
mine_program(raft-run-mine raft-run raft-readers-code raft-core)

set(COMPARE_PIECES ${SIMULATOR} raft-simulated-disk raft-console raft-player raft-mine-comparison)
add_custom_target(raft-compare) # ./learn builds this before the reader's code
add_dependencies(raft-compare raft-compare-main ${COMPARE_PIECES})
add_executable(raft-compare-mine EXCLUDE_FROM_ALL $<TARGET_OBJECTS:raft-compare-main>)
target_link_libraries(raft-compare-mine PRIVATE ${COMPARE_PIECES} raft-readers-test raft-core)
