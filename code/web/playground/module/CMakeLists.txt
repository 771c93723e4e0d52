# The stage as a WebAssembly module. This is a project of its own, because one CMake project compiles
# for one machine; the house's project runs it (code/web/playground/CMakeLists.txt).
cmake_minimum_required(VERSION 4.4)
project(raft-module LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and scanning would read every file twice
option(RAFT_PUBLISH "Make the smallest module, which takes much longer to link" OFF)
set(CODE ${CMAKE_CURRENT_SOURCE_DIR}/../../..)
include(${CODE}/tools/cmake/glob.cmake)

# Warnings are recorded, and the test build.warnings fails on them.
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_CXX_COMPILER_LAUNCHER sh ${CODE}/../tests/repository/warnings/record-warnings.sh)
find_program(CCACHE ccache)
if(CCACHE)
  # What it needs for a precompiled header, which holds whole paths and so fits no other folder.
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=
    CCACHE_SLOPPINESS=pch_defines,time_macros ${CCACHE})
endif()

# The caller names the folders that contain fmt's and nlohmann-json's headers. The links hide the
# other headers in those folders, which are not for WebAssembly.
set(HEADERS ${CMAKE_BINARY_DIR}/headers)
file(MAKE_DIRECTORY ${HEADERS})
file(CREATE_LINK ${FMT_HEADERS}/fmt ${HEADERS}/fmt SYMBOLIC)
file(CREATE_LINK ${JSON_HEADERS}/nlohmann ${HEADERS}/nlohmann SYMBOLIC)

# The module runs only copies of the library's Raft, so it needs no source of raft/node.
set(FOLDERS raft/core raft/background
  raft/storage raft/server raft/clients analysis/text analysis/linearizability analysis/trace
  analysis/rendering analysis/invariants sim/background sim/simulation sim/plain_host sim/library_host
  sim/scenario sim/bugs sim/tutor web/playground web/playground/module)
list(TRANSFORM FOLDERS REPLACE "(.+)" "${CODE}/\\1/*.cpp" OUTPUT_VARIABLE PATTERNS)
raft_glob(SOURCES CONFIGURE_DEPENDS RELATIVE ${CODE} ${PATTERNS})
# The page draws by itself: it needs what pictures are made of, but none of the program's pictures.
# It has no files either, and checks no counters or transactions.
set(UNUSED
  analysis/linearizability/client_history.cpp analysis/linearizability/counter_model.cpp
  analysis/linearizability/edn.cpp analysis/linearizability/history_failed_writes.cpp
  analysis/linearizability/history_file.cpp analysis/linearizability/history_lines.cpp
  analysis/linearizability/jepsen_history.cpp analysis/linearizability/model_explanation.cpp
  analysis/linearizability/model_partitions.cpp analysis/linearizability/model_search.cpp
  analysis/linearizability/txn_checker.cpp analysis/linearizability/txn_decoder.cpp
  analysis/linearizability/txn_model.cpp analysis/linearizability/txn_operation.cpp
  analysis/linearizability/txn_shrink.cpp analysis/linearizability/window_svg.cpp
  analysis/linearizability/window_timeline.cpp analysis/rendering/perfetto.cpp
  analysis/rendering/shiviz.cpp analysis/rendering/svg.cpp analysis/rendering/svg_labels.cpp
  analysis/rendering/svg_layout.cpp analysis/rendering/svg_pills.cpp
  analysis/rendering/svg_strips.cpp analysis/rendering/svg_style.cpp
  analysis/rendering/terminal.cpp analysis/rendering/terminal_legend.cpp
  analysis/rendering/text_width.cpp
  raft/storage/file_disk.cpp raft/storage/file_disk_system.cpp
  analysis/trace/merge.cpp)
list(REMOVE_ITEM SOURCES ${UNUSED})

# Small rather than fast: it is sent to every reader, and a run takes milliseconds either way.
# Indexes have 64 bits and addresses 32 here; a log that is in memory is not longer than memory.
list(FILTER SOURCES EXCLUDE REGEX "/face[.]cpp$")
# In a shared unit, a using-directive in bugs/ would make names in later files ambiguous.
raft_glob(BUGS RELATIVE ${CODE} ${CODE}/sim/bugs/*.cpp)
list(REMOVE_ITEM SOURCES ${BUGS})
list(APPEND SOURCES ${BUGS})
list(TRANSFORM SOURCES PREPEND ${CODE}/)
add_library(simulator OBJECT ${SOURCES})
# Each group of files is compiled as one, so that they share their template instantiations.
set_target_properties(simulator PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
function(unity_group name) # unity_group(NAME REGEX); a later group takes files from an earlier one
  set(files ${SOURCES})
  list(FILTER files INCLUDE REGEX "/[.][.]/[.][.]/[a-z]+/(${ARGN})")
  set_source_files_properties(${files} PROPERTIES UNITY_GROUP ${name})
endfunction()
unity_group(stage "invariants|simulation|library_host|bugs")
unity_group(plain "plain_host")
unity_group(text "text|trace|rendering|scenario|tutor|playground")
unity_group(base "core|background|clients|storage|server|linearizability|simulation/liveness_demand")
target_include_directories(simulator PUBLIC ${CODE})
include(${CODE}/sim/library_host/switchable_library.cmake)
add_switchable_library_raft(simulator)
include_switchable_plain_raft(simulator)
include(${CODE}/sim/bugs/planted.cmake)
add_planted_bugs(simulator)
target_include_directories(simulator SYSTEM PUBLIC ${HEADERS})
target_compile_options(simulator PUBLIC -Oz -fno-exceptions -fno-rtti -fno-threadsafe-statics
  -fvisibility=hidden -Wall -Wextra -Wpedantic -Wconversion
  -Wno-shorten-64-to-32)
# The headers are the same for all, and took longer to read than most files take to compile.
target_precompile_headers(simulator PRIVATE <fmt/format.h> <fmt/ranges.h> <nlohmann/json.hpp>
  <sim/simulation/stage.h>)
target_compile_options(simulator PUBLIC "SHELL:-Xclang -fno-pch-timestamp")
# Nothing here prints a fraction, and the C++ locale is a third of the module if fmt may ask for it.
target_compile_definitions(simulator PUBLIC FMT_HEADER_ONLY FMT_STATIC_THOUSANDS_SEPARATOR=','
  FMT_USE_LOCALE=0 FMT_USE_FLOAT=0 FMT_USE_DOUBLE=0 FMT_USE_LONG_DOUBLE=0 JSON_NOEXCEPTION)
# A reactor is a library: it has no main. The stack is first in memory, so that an overflow is a trap
# and not a broken heap.
target_link_options(simulator PUBLIC -mexec-model=reactor -Wl,--strip-all -Wl,--gc-sections
  -Wl,-z,stack-size=1048576)
if(NOT ZIG) # zig rejects these options, and always puts the stack first
  target_link_options(simulator PUBLIC -Wl,-O2 -Wl,--compress-relocations -Wl,--stack-first)
endif()
if(RAFT_PUBLISH)
  # Link-time optimization merges equal functions, and drops virtual functions that the page never
  # calls, such as the model checker's fingerprints. With -Oz, clang then runs wasm-opt if binaryen
  # is installed, which the site's size limit relies on.
  target_compile_options(simulator PUBLIC -flto -fwhole-program-vtables -fvirtual-function-elimination)
  target_link_options(simulator PUBLIC -Oz -flto -Wl,-mllvm,-enable-merge-functions)
endif()
# Assertions store file names. Absolute ones would publish the path of the checkout.
cmake_path(SET ROOT NORMALIZE ${CODE}/..)
target_compile_options(simulator PUBLIC -ffile-prefix-map=${ROOT}= -ffile-prefix-map=${CMAKE_BINARY_DIR}/=)

function(add_module name) # add_module(NAME SOURCE...) makes NAME.wasm
  add_executable(${name} ${ARGN})
  target_link_libraries(${name} PRIVATE simulator)
  if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(${name} REUSE_FROM simulator)
  endif()
  set_target_properties(${name} PROPERTIES SUFFIX .wasm)
endfunction()
add_module(raft face.cpp)

# The grader of the own-Raft page is a second module, which that page loads on the first run. The
# site uses this build of it too, which saves a second link-time optimization.
if(NOT RAFT_PUBLISH)
  include(${CODE}/web/logs/module.cmake) # likewise, the module of docs/logs.md
  set(OWN_RAFT ${ROOT}exercises/own-raft)
  raft_glob(FUZZER CONFIGURE_DEPENDS ${CODE}/sim/campaign/*.cpp)
  raft_glob(BATTERY CONFIGURE_DEPENDS ${OWN_RAFT}/battery/*.cpp ${OWN_RAFT}/browser/*.cpp)
  # These need threads, files or a command line.
  list(FILTER FUZZER EXCLUDE REGEX "/campaign[.]cpp$")
  list(FILTER BATTERY EXCLUDE REGEX "/(compiled_program|level|main|program)[.]cpp$")
  add_module(grader ${FUZZER} ${BATTERY} ${CODE}/web/player/player_page.cpp)
  target_include_directories(grader PRIVATE ${OWN_RAFT}/battery)
  set_target_properties(grader PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
  set_source_files_properties(${FUZZER} PROPERTIES UNITY_GROUP fuzzer)
  list(FILTER BATTERY EXCLUDE REGEX "/browser/[^/]*$")
  set_source_files_properties(${BATTERY} PROPERTIES UNITY_GROUP battery)
endif()
