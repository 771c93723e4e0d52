# The published site: the scripts that assemble it, and the result in a browser.
add_test(NAME site.scripts COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/publish_test.py)
if(RAFT_PLAYGROUND)
  add_node_test("" site.browser ${CMAKE_CURRENT_SOURCE_DIR}/site.test.mjs AREAS site)
  set_tests_properties(site.browser PROPERTIES
    ENVIRONMENT "RAFT_BUILD=${CMAKE_BINARY_DIR}" TIMEOUT 3600)
  add_node_test("" site.volumes ${CMAKE_CURRENT_SOURCE_DIR}/volumes.test.mjs AREAS site)
  set_tests_properties(site.volumes PROPERTIES ENVIRONMENT "RAFT_BUILD=${CMAKE_BINARY_DIR}")
  add_node_test("" site.own_raft ${PROJECT_SOURCE_DIR}/tests/web/browser/own_raft.test.mjs AREAS site)
  set_tests_properties(site.own_raft PROPERTIES TIMEOUT 3600 ENVIRONMENT
    "RAFT=$<TARGET_FILE:raft-program>;RAFT_SITE=${CMAKE_BINARY_DIR}/site")
  add_node_test("" site.logs ${PROJECT_SOURCE_DIR}/tests/web/browser/logs.test.mjs AREAS site)
  set_tests_properties(site.logs PROPERTIES ENVIRONMENT
    "RAFT=$<TARGET_FILE:raft-program>;RAFT_SITE=${CMAKE_BINARY_DIR}/site")
  # Link-time optimization and wasm-opt must not change a single trace.
  add_node_test("" site.module ${PROJECT_SOURCE_DIR}/tests/web/playground/equality.test.mjs AREAS site)
  set_tests_properties(site.module PROPERTIES TIMEOUT 3600 ENVIRONMENT
    "RAFT_BUILD=${CMAKE_BINARY_DIR};RAFT_MODULE=${CMAKE_BINARY_DIR}/wasm-published/raft.wasm")
endif()
