# Data that earlier releases stored must open whole (README.md). Nothing here is built by default.

tests_use(raft-program raftd)

include(CheckLinkerFlag)
check_linker_flag(CXX -fuse-ld=gold RAFT_LINKS_WITH_GOLD) # faster than the default linker
if(RAFT_LINKS_WITH_GOLD)
  add_link_options(-fuse-ld=gold)
endif()

# stored_data_program(TARGET AREA SOURCE). Saved sources cannot be fixed, so warnings are off.
function(stored_data_program target area source)
  add_executable(${target} EXCLUDE_FROM_ALL ${source})
  target_compile_options(${target} PRIVATE -O0 -w)
  set_target_properties(${target} PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR} UNITY_BUILD OFF AREAS ${area})
endfunction()

# ---- directories, backups, traces, links and progress

add_raftd_test(stored-data.formats formats.py)
# Its ports are fixed, and another test could occupy one before this test reserves it.
set_tests_properties(stored-data.formats PROPERTIES RUN_SERIAL ON TIMEOUT 600)

foreach(name traces tutor)
  add_test(NAME stored-data.${name}
    COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
  set_tests_properties(stored-data.${name} PROPERTIES
    ENVIRONMENT "RAFT_PROGRAM=$<TARGET_FILE:raft-program>")
endforeach()

add_node_test("" stored-data.pages ${CMAKE_CURRENT_SOURCE_DIR}/pages.test.mjs)

if(TARGET raft-net)
  stored_data_program(counting-replica quick replica.cpp)
  target_link_libraries(counting-replica PRIVATE raft::net)

  tests_use(key-list)
  add_test(NAME stored-data.replica COMMAND ${PYTHON} -B
    ${CMAKE_CURRENT_SOURCE_DIR}/replica_directory_test.py $<TARGET_FILE:counting-replica>
    $<TARGET_FILE:key-list> $<TARGET_FILE:raft-program>)
  set_tests_properties(stored-data.replica PROPERTIES RUN_SERIAL ON)
endif()

# plain_files_test(CLASS VERSION...): a class of plain_test.py, if tests/plain builds its servers.
function(plain_files_test class)
  list(TRANSFORM ARGN PREPEND plain-server- OUTPUT_VARIABLE servers)
  list(GET servers 0 first)
  if(TARGET ${first})
    tests_use(${servers})
    add_test(NAME stored-data.plain-${class}
      COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/plain_test.py ${class})
    set_tests_properties(stored-data.plain-${class} PROPERTIES
      ENVIRONMENT RAFT_PROGRAMS=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  endif()
endfunction()
plain_files_test(WithoutTls cluster storage compaction clients availability store performance)
plain_files_test(WithTls security final)

# ---- readers' C++, against today's exercise tests

function(unpack_my release)
  file(ARCHIVE_EXTRACT INPUT ${CMAKE_CURRENT_SOURCE_DIR}/${release}/my.tar.xz
    DESTINATION ${CMAKE_CURRENT_BINARY_DIR}/${release})
endfunction()

# All of them take too long for every commit. The solutions in C++ of 8da6f341 are the same files as
# those of 80886f32 and 7d229af9.
set(releases 7a99c81 94f2edb6 aea6053c 80886f32 7d229af9 4a6eadc0 8c49f260)
set(areas quick quick long long long long long)
foreach(release area IN ZIP_LISTS releases areas)
  unpack_my(${release})
  set(my ${CMAKE_CURRENT_BINARY_DIR}/${release}/my)
  raft_glob(folders RELATIVE ${my} ${my}/[0-9]*/*/*.h)
  list(TRANSFORM folders REPLACE "/[^/]*$" "")
  list(REMOVE_DUPLICATES folders)
  foreach(folder ${folders})
    if(NOT EXISTS ${PROJECT_SOURCE_DIR}/exercises/${folder}/test.cpp)
      continue() # retired, as tutor_test.py checks
    endif()
    string(REGEX REPLACE "^0*([0-9]+)-[^/]*/0*([0-9]+)-.*" "\\1-\\2" number ${folder})
    set(target saved-solution-${number}-${release})
    stored_data_program(${target} ${area} ${PROJECT_SOURCE_DIR}/exercises/${folder}/test.cpp)
    target_include_directories(${target} BEFORE PRIVATE ${my}/${folder})
    target_link_libraries(${target} PRIVATE exercise-frame exercise-trials)
    if(NOT precompiled)
      set(precompiled ${target})
      target_precompile_headers(${target} PRIVATE ${PROJECT_SOURCE_DIR}/exercises/tutor/frame.h)
    else()
      target_precompile_headers(${target} REUSE_FROM ${precompiled})
    endif()
    add_area_test(NAME stored-data.${target} COMMAND ${target} AREAS ${area})
  endforeach()
endforeach()

tests_use(raft-check-4-19 raft-check-8-11 raft-check-10-10 AREAS long)
add_area_test(NAME stored-data.reproductions
  COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/reproductions_test.py -v AREAS long)

unpack_my(8da6f341)
foreach(release 7a99c81 8da6f341)
  set(target saved-own-raft-${release})
  stored_data_program(${target} quick
    ${PROJECT_SOURCE_DIR}/exercises/own-raft/battery/main.cpp)
  target_include_directories(${target} BEFORE PRIVATE
    ${CMAKE_CURRENT_BINARY_DIR}/${release}/my/own-raft)
  target_link_libraries(${target} PRIVATE own-raft-battery)
endforeach()
# The starter does nothing, so it must run to a verdict and fail the first level.
add_test(NAME stored-data.own-raft-starter COMMAND saved-own-raft-7a99c81 --level 1)
set_tests_properties(stored-data.own-raft-starter PROPERTIES
  PASS_REGULAR_EXPRESSION "\"passed\":false[^\n]*\"runs\":")
# This one implements elections, which is enough for the first three levels.
foreach(level 1 2 3)
  add_test(NAME stored-data.own-raft-level-${level}
    COMMAND saved-own-raft-8da6f341 --level ${level})
endforeach()

# ---- rolling upgrades from the last release, which is built from Git

if(TARGET raftd)
  set(release 8c49f260)
  set(old ${CMAKE_BINARY_DIR}/releases/${release})
  set(old_programs ${old}/bin/raftd ${old}/bin/counting-replica ${old}/bin/key-list)
  add_custom_command(OUTPUT ${old_programs}
    COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/upgrade/build_release.sh ${release} ${old}
    COMMAND ${CMAKE_COMMAND} -E touch ${old_programs}
    USES_TERMINAL
    COMMENT "Building release ${release}"
    VERBATIM)
  add_custom_target(upgrade-programs DEPENDS ${old}/bin/raftd)
  set_target_properties(upgrade-programs PROPERTIES AREAS long)
  add_dependencies(upgrade-programs raftd raft-program counting-replica key-list)
  add_raftd_test(upgrade.raftd upgrade/raftd_test.py ${old}/bin/raftd AREAS long)
  add_area_test(NAME upgrade.replica COMMAND ${PYTHON} -B
    ${CMAKE_CURRENT_SOURCE_DIR}/upgrade/replica_test.py $<TARGET_FILE:counting-replica>
    $<TARGET_FILE:key-list> ${old}/bin AREAS long)
endif()
