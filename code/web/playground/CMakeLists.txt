# The playground: the stage as a WebAssembly module, and the page around it, in one file that works
# without a server. It needs a few packages more than the rest (`./learn play` installs them);
# without them everything else is built as ever. One build of it is enough, whatever else is compiled
# in several ways.
option(RAFT_PLAYGROUND "Make the playground, where it can be made" ON)
if(NOT RAFT_PLAYGROUND)
  return()
endif()
set(PLAYGROUND ${CMAKE_BINARY_DIR}/playground CACHE INTERNAL "Where the playground is made")
find_program(WASM_CLANG clang++-22)
find_program(WASM_LINKER wasm-ld-22)
find_program(ESBUILD esbuild)
find_path(WASM_LIBC wasi/api.h PATHS /usr/include/wasm32-wasi NO_DEFAULT_PATH)
find_path(WASM_LIBCXX vector PATHS /usr/lib/llvm-22/include/wasm32-wasi/c++/v1 NO_DEFAULT_PATH)
find_library(WASM_RUNTIME libclang_rt.builtins-wasm32.a PATHS /usr/lib/llvm-22/lib/clang/22/lib/wasi
  NO_DEFAULT_PATH)
# Only the zig of ./learn's own environment is known to work.
find_program(WASM_ZIG zig NO_SYSTEM_ENVIRONMENT_PATH NO_CMAKE_SYSTEM_PATH)
find_path(FMT_HEADERS fmt/core.h)
find_path(JSON_HEADERS nlohmann/json.hpp)
set(WASM_OPTIONS -DFMT_HEADERS=${FMT_HEADERS} -DJSON_HEADERS=${JSON_HEADERS})
if(WASM_CLANG AND WASM_LINKER AND WASM_LIBC AND WASM_LIBCXX AND WASM_RUNTIME)
  set(WASM_TOOLCHAIN ${CMAKE_CURRENT_SOURCE_DIR}/module/wasi.cmake)
elseif(WASM_ZIG)
  set(WASM_TOOLCHAIN ${CMAKE_CURRENT_SOURCE_DIR}/module/zig.cmake)
  list(APPEND WASM_OPTIONS -DZIG=${WASM_ZIG})
endif()
if(NOT (WASM_TOOLCHAIN AND FMT_HEADERS AND JSON_HEADERS AND ESBUILD AND PYTHON))
  message(STATUS "No playground: Python, esbuild or a compiler for WebAssembly is missing "
    "(./learn play installs them)")
  return()
endif()

# The module is compiled by a project of its own: one CMake project compiles for one machine.
cmake_host_system_information(RESULT PROCESSORS QUERY NUMBER_OF_LOGICAL_CORES)
set(CONFIGURE_MODULE ${CMAKE_COMMAND} -G ${CMAKE_GENERATOR} -S ${CMAKE_CURRENT_SOURCE_DIR}/module
  -DCMAKE_TOOLCHAIN_FILE=${WASM_TOOLCHAIN} ${WASM_OPTIONS} -DCMAKE_BUILD_TYPE=)
# ./learn limits the number of compilers with this variable.
set(BUILD_MODULE sh -c "exec \"$@\" --parallel \"\${CMAKE_BUILD_PARALLEL_LEVEL:-${PROCESSORS}}\"" sh
  ${CMAKE_COMMAND} --build)
raft_glob(MODULE_SOURCES RECURSE CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/code/*.h
  ${PROJECT_SOURCE_DIR}/code/*.cpp)
function(wasm_module directory publish) # makes DIRECTORY/raft.wasm
  # CMake rejects a build directory whose sources have moved.
  if(EXISTS ${directory}/CMakeCache.txt)
    load_cache(${directory} READ_WITH_PREFIX module_ CMAKE_HOME_DIRECTORY)
    if(NOT module_CMAKE_HOME_DIRECTORY STREQUAL "${CMAKE_CURRENT_SOURCE_DIR}/module")
      file(REMOVE_RECURSE ${directory})
    endif()
  endif()
  add_custom_command(
    OUTPUT ${directory}/raft.wasm
    COMMAND ${CONFIGURE_MODULE} -B ${directory} -DRAFT_PUBLISH=${publish}
    COMMAND ${BUILD_MODULE} ${directory} --target raft
    COMMAND ${CMAKE_COMMAND} -E touch ${directory}/raft.wasm
    DEPENDS ${MODULE_SOURCES} module/CMakeLists.txt ${WASM_TOOLCHAIN}
    COMMENT "Compiling the simulator to WebAssembly"
    VERBATIM)
endfunction()
wasm_module(${CMAKE_BINARY_DIR}/wasm OFF)
wasm_module(${CMAKE_BINARY_DIR}/wasm-published ON)
# ./learn builds in that directory while Sphinx runs (code/tools/learn/book.sh).
add_custom_target(configure-wasm
  COMMAND ${CONFIGURE_MODULE} -B ${CMAKE_BINARY_DIR}/wasm -DRAFT_PUBLISH=OFF
  VERBATIM)

raft_glob(SCRIPTS CONFIGURE_DEPENDS *.js *.css ../drawing/*.js ../drawing/*.css ../player/*.js
  ../step_panel/* ../exercise/*.js)
raft_glob(SCENARIOS CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/diagrams/*/*.raft
  ${PROJECT_SOURCE_DIR}/tests/sim/bugs/*.raft ${PROJECT_SOURCE_DIR}/exercises/*/*/exercise.toml
  ${PROJECT_SOURCE_DIR}/tests/sim/golden/trials/*)
function(playground_page directory publish) # makes DIRECTORY/playground.html and DIRECTORY/embed/
  set(bundle ${directory}/bundle)
  if(publish)
    set(module ${CMAKE_BINARY_DIR}/wasm-published/raft.wasm)
  else()
    set(module ${CMAKE_BINARY_DIR}/wasm/raft.wasm)
  endif()
  add_custom_command(
    OUTPUT ${bundle}/page.js ${bundle}/page.css ${bundle}/letters.js
    COMMAND ${ESBUILD} page.js page=playground.css letters=../drawing/letters.js
      --bundle --minify --format=iife
      --target=es2022 --charset=utf8 --loader:.woff2=binary --log-level=warning --outdir=${bundle}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
    DEPENDS ${SCRIPTS}
    COMMENT "Bundling the playground"
    VERBATIM)
  add_custom_command(
    OUTPUT ${directory}/playground.html
    COMMAND ${PYTHON} -B assemble.py --root ${PROJECT_SOURCE_DIR} --module ${module}
      --bundle ${bundle} --output ${directory}
      $<$<BOOL:${publish}>:--publish>
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
    DEPENDS ${module} ${bundle}/page.js ${bundle}/page.css assemble.py page.html embeds.html
      challenges.py challenges.json ${PROJECT_SOURCE_DIR}/exercises/tutor/exercise.py
      ${PROJECT_SOURCE_DIR}/exercises/tutor/migration.py presets.json ${SCENARIOS}
    COMMENT "Assembling the playground"
    COMMAND_EXPAND_LISTS VERBATIM)
endfunction()

# The site's playground has its own directory, so building it leaves the local one up to date.
playground_page(${CMAKE_BINARY_DIR}/site-playground ON)
add_custom_target(playground-published
  DEPENDS ${CMAKE_BINARY_DIR}/site-playground/playground.html)

option(RAFT_PUBLISH "Make the playground as small as possible, for a public site; slow" OFF)
playground_page(${PLAYGROUND} ${RAFT_PUBLISH})
add_custom_target(playground ALL DEPENDS ${PLAYGROUND}/playground.html)
if(RAFT_PUBLISH)
  add_dependencies(playground playground-published) # one target owns the command
endif()

include(../logs/page.cmake)

# The editor of the own-Raft page. The local book and the site have the same one.
# CodeMirror and Acorn come from Debian's packages, or else from npm.
set(NPM_PACKAGES ${PROJECT_SOURCE_DIR}/build/tools/editor/node_modules)
if(EXISTS /usr/share/javascript/codemirror AND EXISTS /usr/share/nodejs/acorn-walk)
  set(EDITOR_LIBRARIES /usr/share/javascript:/usr/share/nodejs)
  set(EDITOR_LICENSES /usr/share/doc/libjs-codemirror/copyright /usr/share/doc/node-acorn/copyright)
elseif(EXISTS ${NPM_PACKAGES}/codemirror/LICENSE AND EXISTS ${NPM_PACKAGES}/acorn-walk/LICENSE)
  set(EDITOR_LIBRARIES ${NPM_PACKAGES})
  set(EDITOR_LICENSES ${NPM_PACKAGES}/codemirror/LICENSE ${NPM_PACKAGES}/acorn/LICENSE
    ${NPM_PACKAGES}/acorn-walk/LICENSE)
else()
  message(STATUS "No editor on the own-Raft page: CodeMirror or Acorn is missing "
    "(./learn book installs them)")
  return()
endif()
set(OWN_RAFT ${PROJECT_SOURCE_DIR}/exercises/own-raft)
raft_glob(GRADER_SOURCES CONFIGURE_DEPENDS ${OWN_RAFT}/battery/* ${OWN_RAFT}/browser/*.cpp)
add_custom_command(
  OUTPUT ${CMAKE_BINARY_DIR}/wasm/grader.wasm
  COMMAND ${BUILD_MODULE} ${CMAKE_BINARY_DIR}/wasm --target grader
  COMMAND ${CMAKE_COMMAND} -E touch ${CMAKE_BINARY_DIR}/wasm/grader.wasm
  DEPENDS ${CMAKE_BINARY_DIR}/wasm/raft.wasm ${GRADER_SOURCES}
  COMMENT "Compiling the own-Raft grader to WebAssembly"
  VERBATIM)
set(EDITOR ${CMAKE_BINARY_DIR}/own-raft-editor)
raft_glob(EDITOR_SOURCES CONFIGURE_DEPENDS ${OWN_RAFT}/browser/*.js ${OWN_RAFT}/browser/*.css
  ${OWN_RAFT}/levels/*/*.raft ${OWN_RAFT}/levels/*/*.toml ../player/player.*)
add_custom_command(
  OUTPUT ${EDITOR}/raft-grader.js
  COMMAND ${CMAKE_COMMAND} -E env NODE_PATH=${EDITOR_LIBRARIES}
    ${PYTHON} assemble.py --module ${CMAKE_BINARY_DIR}/wasm/grader.wasm --output ${EDITOR}
    --licenses ${EDITOR_LICENSES}
  WORKING_DIRECTORY ${OWN_RAFT}/browser
  DEPENDS ${CMAKE_BINARY_DIR}/wasm/grader.wasm ${OWN_RAFT}/browser/assemble.py ${EDITOR_SOURCES}
    ${SCRIPTS}
  COMMENT "Bundling the editor of the own-Raft page"
  VERBATIM)
add_custom_target(own-raft-editor DEPENDS ${EDITOR}/raft-grader.js)
add_dependencies(own-raft-editor playground log-checker) # two builds cannot share build/wasm
