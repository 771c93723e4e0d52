# Data and programs from earlier releases must keep working (README.md). Nothing here is built by
# default: build `compat-programs`, then run `ctest -R '^compat\.'`.
directory_areas(compat)

add_custom_target(compat-programs)
set_target_properties(compat-programs PROPERTIES AREAS compat)
# The tests run the programs and install the libraries.
add_dependencies(compat-programs
  raft-program raft-core raft-server raft-store raft-simulation raft-bugs raft-tools)
foreach(optional raftd raft-net)
  if(TARGET ${optional})
    add_dependencies(compat-programs ${optional})
  endif()
endforeach()

# ---- stored data, scenarios, commands and header paths

add_raftd_test(compat.formats formats.py)
# Its ports are fixed, and another test could occupy one before this test reserves it.
set_tests_properties(compat.formats PROPERTIES RUN_SERIAL ON TIMEOUT 600)

foreach(name commands scenarios traces tutor)
  add_test(NAME compat.${name} COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
  set_tests_properties(compat.${name} PROPERTIES
    ENVIRONMENT "RAFT_PROGRAM=$<TARGET_FILE:raft-program>")
endforeach()

add_node_test("" compat.pages ${CMAKE_CURRENT_SOURCE_DIR}/pages.test.mjs)

add_test(NAME compat.headers COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/headers_test.py -v)
set_tests_properties(compat.headers PROPERTIES ENVIRONMENT
  "CMAKE=${CMAKE_COMMAND};RAFT_BUILD=${PROJECT_BINARY_DIR};CXX=${CMAKE_CXX_COMPILER}")

foreach(release aea6053c 80886f32)
  add_test(NAME compat.${release}-sources
    COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/plain_sources_test.py ${release} -v)
endforeach()

# ---- programs

include(CheckLinkerFlag)
check_linker_flag(CXX -fuse-ld=gold RAFT_LINKS_WITH_GOLD) # faster than the default linker
if(RAFT_LINKS_WITH_GOLD)
  add_link_options(-fuse-ld=gold)
endif()

# frozen_program(TARGET SOURCE...). Frozen sources cannot be fixed, so their warnings are off.
function(frozen_program target)
  add_executable(${target} EXCLUDE_FROM_ALL ${ARGN})
  target_compile_options(${target} PRIVATE -O0 -w)
  set_target_properties(${target} PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR} UNITY_BUILD OFF)
endfunction()

function(compat_program name) # compat_program(NAME SOURCE...)
  frozen_program(compat-${name} ${ARGN})
  add_dependencies(compat-programs compat-${name})
endfunction()

# compat_test(NAME LIBRARIES SOURCE...): a program that must exit with 0.
function(compat_test name libraries)
  compat_program(${name} ${ARGN})
  target_link_libraries(compat-${name} PRIVATE ${libraries})
  add_test(NAME compat.${name} COMMAND compat-${name})
endfunction()

# Each program links the target names of its own release.
compat_test(7a99c81-library "raft-library;raft-zoo;raft-campaign" programs/library_7a99c81.cpp)
raft_glob(demos 7a99c81/demos/*.cpp)
compat_test(7a99c81-demos raft-cli programs/demos_7a99c81.cpp ${demos})

compat_test(8a6770fb-templates raft::bugs programs/templates_8a6770fb.cpp)
compat_test(8a6770fb-three-servers raft::core 8a6770fb/programs/three_servers.cpp)
compat_test(8a6770fb-simulator raft::tools 8a6770fb/programs/on_the_stage.cpp)
compat_program(8a6770fb-one-server 8a6770fb/programs/one_server.cpp)
target_link_libraries(compat-8a6770fb-one-server PRIVATE raft::server)
add_test(NAME compat.8a6770fb-one-server
  COMMAND sh -c "rm -rf member-1 && \"$0\" member-1" $<TARGET_FILE:compat-8a6770fb-one-server>)

if(TARGET raft-net)
  compat_program(5fd52e7f-counter 5fd52e7f/programs/counter.cpp)
  compat_program(5fd52e7f-replica programs/replica_5fd52e7f.cpp)
  compat_test(4a6eadc0-net "" programs/net_4a6eadc0.cpp)
  set(net_programs 5fd52e7f-counter 5fd52e7f-replica 4a6eadc0-net)
  foreach(name ${net_programs})
    target_link_libraries(compat-${name} PRIVATE raft::net)
  endforeach()
  add_test(NAME compat.5fd52e7f-replica COMMAND ${PYTHON} -B
    ${CMAKE_CURRENT_SOURCE_DIR}/replica_directory_test.py $<TARGET_FILE:compat-5fd52e7f-replica>
    $<TARGET_FILE:key-list>)
  add_dependencies(compat-programs key-list)
  set_tests_properties(compat.5fd52e7f-replica PROPERTIES RUN_SERIAL ON)
endif()

# These include "raft/...", as users of the installed package do.
set(include ${CMAKE_CURRENT_BINARY_DIR}/include)
file(MAKE_DIRECTORY ${include})
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/code ${include}/raft SYMBOLIC)
foreach(name 8a6770fb-three-servers 8a6770fb-simulator 8a6770fb-one-server ${net_programs})
  target_include_directories(compat-${name} PRIVATE ${include})
endforeach()

# ---- rolling upgrades from earlier releases, which are built from Git

if(TARGET raftd)
  add_custom_target(upgrade-programs)
  set(releases 5fd52e7f 94f2edb6 aea6053c 80886f32 7d229af9 0fa40405 8da6f341)
  set(ages early early middle middle recent recent latest)
  foreach(release age IN ZIP_LISTS releases ages)
    set(old ${CMAKE_BINARY_DIR}/releases/${release})
    add_custom_command(OUTPUT ${old}/bin/raftd ${old}/bin/replica
      COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/upgrade/build_release.sh ${release} ${old}
      COMMAND ${CMAKE_COMMAND} -E touch ${old}/bin/raftd ${old}/bin/replica
      DEPENDS programs/replica_5fd52e7f.cpp
      USES_TERMINAL # one at a time, so that a release finds the objects of the others in ccache
      COMMENT "Building release ${release}"
      VERBATIM)
    add_custom_target(upgrade-${release} DEPENDS ${old}/bin/raftd)
    set_target_properties(upgrade-${release} PROPERTIES AREAS upgrade-${age})
    add_dependencies(upgrade-${release} raftd raft-program compat-5fd52e7f-replica)
    add_dependencies(upgrade-programs upgrade-${release})
    add_raftd_test(upgrade.${release}-raftd upgrade/raftd_test.py ${old}/bin/raftd
      AREAS upgrade-${age})
    add_area_test(NAME upgrade.${release}-replica COMMAND ${PYTHON} -B
      ${CMAKE_CURRENT_SOURCE_DIR}/upgrade/replica_test.py $<TARGET_FILE:compat-5fd52e7f-replica>
      ${old}/bin/replica AREAS upgrade-${age})
  endforeach()
endif()

# ---- readers' C++, against today's exercise tests

# compat_exercise(MY FOLDER): the exercise's tests, with the reader's copy of that folder.
macro(compat_exercise my folder)
  string(REGEX REPLACE "^0*([0-9]+)-[^/]*/0*([0-9]+)-.*" "exercise-\\1-\\2" name ${folder})
  compat_test(${name} "exercise-frame;exercise-trials"
    ${PROJECT_SOURCE_DIR}/exercises/${folder}/test.cpp)
  target_include_directories(compat-${name} BEFORE PRIVATE ${my}/${folder})
  if(NOT precompiled)
    set(precompiled compat-${name})
    target_precompile_headers(compat-${name} PRIVATE ${PROJECT_SOURCE_DIR}/exercises/tutor/frame.h)
  else()
    target_precompile_headers(compat-${name} REUSE_FROM ${precompiled})
  endif()
endmacro()

set(my ${CMAKE_CURRENT_SOURCE_DIR}/7a99c81/my)
raft_glob(solutions RELATIVE ${my} ${my}/[0-9]*/*/*.h)
foreach(solution ${solutions})
  cmake_path(GET solution PARENT_PATH folder)
  compat_exercise(${my} ${folder})
endforeach()

foreach(release 94f2edb6 aea6053c 80886f32)
  foreach(archive my plain)
    file(ARCHIVE_EXTRACT INPUT ${CMAKE_CURRENT_SOURCE_DIR}/${release}/${archive}.tar.xz
      DESTINATION ${CMAKE_CURRENT_BINARY_DIR}/${release})
  endforeach()
endforeach()
# The exercises that extend the plain program. Each folder has a copy of the whole version.
set(solved_cluster 06-cluster/04-transactions)
set(solved_storage 07-storage/08-save-the-commit-index)
set(solved_compaction 08-compaction/07-retain-a-tail)
set(solved_clients 09-clients/05-lease-reads)
set(solved_availability 10-availability/07-transfer-before-leaving)
set(solved_testing 14-testing/03-leader-completeness)
foreach(version cluster storage compaction clients availability testing)
  compat_exercise(${CMAKE_CURRENT_BINARY_DIR}/94f2edb6/my ${solved_${version}})
endforeach()
# One exercise for each version that had none in 94f2edb6.
foreach(folder
    11-store/06-renew-without-the-log 12-security/07-revoke-a-server
    13-performance/05-batch-the-reads)
  compat_exercise(${CMAKE_CURRENT_BINARY_DIR}/aea6053c/my ${folder})
endforeach()

# All of a release's solutions take too long for every commit, so they are not in compat-programs.
# The later archives have C++ only for the exercises that their release added or changed.
foreach(release 7d229af9 4a6eadc0)
  file(ARCHIVE_EXTRACT INPUT ${CMAKE_CURRENT_SOURCE_DIR}/${release}/my.tar.xz
    DESTINATION ${CMAKE_CURRENT_BINARY_DIR}/${release})
endforeach()
foreach(release 80886f32 7d229af9 4a6eadc0)
  set(saved ${CMAKE_CURRENT_BINARY_DIR}/${release}/my)
  raft_glob(folders RELATIVE ${saved} ${saved}/[0-9]*/*/*.h)
  list(TRANSFORM folders REPLACE "/[^/]*$" "")
  list(REMOVE_DUPLICATES folders)
  foreach(folder ${folders})
    string(REGEX REPLACE "^0*([0-9]+)-[^/]*/0*([0-9]+)-.*" "\\1-\\2" number ${folder})
    set(target saved-solution-${number})
    if(TARGET ${target})
      string(APPEND target -${release})
    endif()
    frozen_program(${target} ${PROJECT_SOURCE_DIR}/exercises/${folder}/test.cpp)
    target_include_directories(${target} BEFORE PRIVATE ${saved}/${folder})
    target_link_libraries(${target} PRIVATE exercise-frame exercise-trials)
    target_precompile_headers(${target} REUSE_FROM ${precompiled})
    set_target_properties(${target} PROPERTIES AREAS saved-solutions)
    add_area_test(NAME compat.${target} COMMAND ${target} AREAS saved-solutions)
  endforeach()
endforeach()

set_property(TARGET raft-check-4-19 raft-check-8-11 raft-check-10-10
  APPEND PROPERTY AREAS saved-solutions)
add_area_test(NAME compat.reproductions
  COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/reproductions_test.py -v AREAS saved-solutions)

function(compat_own_raft name folder)
  compat_program(${name} ${PROJECT_SOURCE_DIR}/exercises/own-raft/battery/main.cpp)
  target_include_directories(compat-${name} BEFORE PRIVATE ${folder} ${CMAKE_CURRENT_SOURCE_DIR})
  target_link_libraries(compat-${name} PRIVATE own-raft-battery)
endfunction()

# The starter does nothing, so it must run to a verdict and fail the first level.
compat_own_raft(own-raft-starter ${my}/own-raft)
add_test(NAME compat.own-raft-starter COMMAND compat-own-raft-starter --level 1)
set_tests_properties(compat.own-raft-starter PROPERTIES
  PASS_REGULAR_EXPRESSION "\"passed\":false[^\n]*\"runs\":")

# A reader's Raft that implements elections, which is enough for the first three levels.
file(CONFIGURE OUTPUT election/own_raft.h CONTENT [[
#include "7a99c81/election_only.h"
namespace raft { using OwnRaft = ElectionOnly; }
]])
compat_own_raft(own-raft-election ${CMAKE_CURRENT_BINARY_DIR}/election)
foreach(level 1 2 3)
  add_test(NAME compat.own-raft-level-${level} COMMAND compat-own-raft-election --level ${level})
endforeach()

# ---- the plain programs of 94f2edb6, aea6053c and 80886f32

# Much of the time for each of these programs would go into the standard headers.
function(compile_as_plain target)
  set_target_properties(${target} PROPERTIES CXX_STANDARD 20 UNITY_BUILD OFF)
  target_compile_options(${target} PRIVATE -O0 -w)
  if(target STREQUAL "compat-plain-headers")
    target_precompile_headers(${target} PRIVATE <algorithm> <charconv> <deque> <map> <optional>
      <random> <set> <string> <variant> <vector>)
  else()
    target_precompile_headers(${target} REUSE_FROM compat-plain-headers)
  endif()
endfunction()
file(CONFIGURE OUTPUT empty.cpp CONTENT "")
add_library(compat-plain-headers OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
compile_as_plain(compat-plain-headers)

# compat_plain_interface(VERSION DEFINITION...): it only has to compile.
function(compat_plain_interface version)
  set(target compat-plain-interface-${version})
  add_library(${target} OBJECT EXCLUDE_FROM_ALL
    programs/plain_94f2edb6.cpp programs/plain_aea6053c.cpp programs/plain_80886f32.cpp
    programs/plain_4a6eadc0.cpp)
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR}/code/plain/${version})
  target_compile_definitions(${target} PRIVATE ${ARGN})
  compile_as_plain(${target})
  add_dependencies(compat-programs ${target})
endfunction()

set(versions election replication safety membership cluster storage compaction clients availability
  store performance)
set(chapters 2 3 4 5 6 7 8 9 10 11 13)
foreach(version chapter IN ZIP_LISTS versions chapters)
  compat_plain_interface(${version} CHAPTER=${chapter})
endforeach()
compat_plain_interface(testing CHAPTER=4 TESTING)

function(compat_plain_program release name source)
  compat_program(${release}-${name} ${CMAKE_CURRENT_BINARY_DIR}/${release}/${source})
  compile_as_plain(compat-${release}-${name})
endfunction()

function(compat_plain_test release)
  add_test(NAME compat.${release}-plain COMMAND ${PYTHON} -B
    ${CMAKE_CURRENT_SOURCE_DIR}/plain_test.py ${release} ${CMAKE_CURRENT_BINARY_DIR})
  set_tests_properties(compat.${release}-plain PROPERTIES
    ENVIRONMENT RAFT_PROGRAMS=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
endfunction()

if(TARGET plain-server-cluster) # tests/plain builds today's programs only with g++
  foreach(version cluster storage compaction clients availability store performance)
    # Where there is a saved solution, it is the old server, which saves compiling both.
    set(folder plain/${version})
    if(DEFINED solved_${version})
      set(folder my/${solved_${version}})
    endif()
    compat_plain_program(94f2edb6 server-${version} ${folder}/server.cpp)
    add_dependencies(compat-programs plain-server-${version})
  endforeach()
  compat_plain_program(94f2edb6 client my/${solved_availability}/client.cpp)
  add_dependencies(compat-programs plain-client-clients)
  compat_plain_test(94f2edb6)
endif()

if(TARGET plain-server-security) # which also needs OpenSSL
  compat_plain_interface(security CHAPTER=11 SECURITY)
  compat_plain_program(aea6053c server-store plain/store/server.cpp)
  compat_plain_program(aea6053c client plain/clients/client.cpp)
  foreach(program server client)
    compat_plain_program(aea6053c ${program}-security plain/security/${program}.cpp)
    target_link_libraries(compat-aea6053c-${program}-security PRIVATE ssl crypto)
  endforeach()
  add_dependencies(compat-programs plain-server-security plain-client-security plain-server-final)
  compat_plain_test(aea6053c)

  compat_plain_program(80886f32 server-final plain/final/server.cpp)
  compat_plain_program(80886f32 client-security plain/security/client.cpp)
  foreach(program server-final client-security)
    target_link_libraries(compat-80886f32-${program} PRIVATE ssl crypto)
  endforeach()
  compat_plain_test(80886f32)
endif()
