# The files of docs/logs.md, in build/log-checker. code/web/playground/CMakeLists.txt includes this
# where it has found a compiler for WebAssembly. The local book and the site have the same files.
raft_glob(CHECKER_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/../../analysis/log_analysis/*.h
  ${CMAKE_CURRENT_LIST_DIR}/../../analysis/log_analysis/*.cpp ${CMAKE_CURRENT_LIST_DIR}/*.cpp)
add_custom_command(
  OUTPUT ${CMAKE_BINARY_DIR}/wasm/logs.wasm
  COMMAND ${BUILD_MODULE} ${CMAKE_BINARY_DIR}/wasm --target logs
  COMMAND ${CMAKE_COMMAND} -E touch ${CMAKE_BINARY_DIR}/wasm/logs.wasm
  DEPENDS ${CMAKE_BINARY_DIR}/wasm/raft.wasm ${CHECKER_SOURCES}
  COMMENT "Compiling the log checker to WebAssembly"
  VERBATIM)
raft_glob(CHECKER_SCRIPTS CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/*.js
  ${CMAKE_CURRENT_LIST_DIR}/*.css)
add_custom_command(
  OUTPUT ${CMAKE_BINARY_DIR}/log-checker/log-checker.js
  COMMAND ${PYTHON} -B assemble.py --esbuild ${ESBUILD} --module ${CMAKE_BINARY_DIR}/wasm/logs.wasm
    --output ${CMAKE_BINARY_DIR}/log-checker
  WORKING_DIRECTORY ${CMAKE_CURRENT_LIST_DIR}
  DEPENDS ${CMAKE_BINARY_DIR}/wasm/logs.wasm ${CMAKE_CURRENT_LIST_DIR}/assemble.py
    ${CHECKER_SCRIPTS} ${SCRIPTS}
  COMMENT "Bundling the log checker"
  VERBATIM)
add_custom_target(log-checker DEPENDS ${CMAKE_BINARY_DIR}/log-checker/log-checker.js)
add_dependencies(log-checker playground) # two builds cannot share build/wasm at once
