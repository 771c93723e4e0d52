# The pages in a real browser. Without chromium, node or `npm ci` the tests say so, and are skipped.
include(${PROJECT_SOURCE_DIR}/tests/runner/optional_tests.cmake)
set(reason "")
if(NOT ESBUILD)
  set(reason "raft was built without the HTML player, because esbuild is not installed")
endif()
file(GLOB BROWSER_TESTS CONFIGURE_DEPENDS *.test.mjs)
foreach(file ${BROWSER_TESTS})
  cmake_path(GET file STEM name)
  string(REGEX REPLACE "^browser[.]smoke$" smoke.pages test browser.${name})
  add_node_test("${reason}" ${test} ${file})
  set_tests_properties(${test} PROPERTIES
    ENVIRONMENT "RAFT=$<TARGET_FILE:raft-program>;RAFTD=$<$<TARGET_EXISTS:raftd>:$<TARGET_FILE:raftd>>")
endforeach()
