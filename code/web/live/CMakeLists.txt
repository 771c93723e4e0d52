# The page of a running member as one string in raftd, as the player is one in raft.
set(LIVE_SOURCE ${CMAKE_CURRENT_BINARY_DIR}/live_page.cpp)
raft_glob(LIVE_PARTS CONFIGURE_DEPENDS *.js *.css *.html ../drawing/*.js ../drawing/*.css
  ../player/*.js ../player/*.css)
set(bundle ${CMAKE_CURRENT_BINARY_DIR}/bundle)
if(ESBUILD)
  add_custom_command(
    OUTPUT ${LIVE_SOURCE}
    COMMAND ${ESBUILD} live.js live.css --bundle --minify --format=iife --target=es2022
            --charset=utf8 --log-level=warning --outdir=${bundle}
    COMMAND ${CMAKE_COMMAND} -DTEMPLATE=${CMAKE_CURRENT_SOURCE_DIR}/live.html -DBUNDLE=${bundle}/live
            -DNAME=live_page -DOUTPUT=${LIVE_SOURCE}
            -P ${PROJECT_SOURCE_DIR}/code/web/player/embed.cmake
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
    DEPENDS ${LIVE_PARTS} ../player/embed.cmake
    COMMENT "Bundling the live page"
    VERBATIM)
else()
  file(GENERATE OUTPUT ${LIVE_SOURCE} CONTENT
"#include <string_view>
namespace raft {
std::string_view live_page();
std::string_view live_page() { return {}; }
}  // namespace raft
")
endif()
add_library(raft-live STATIC ${LIVE_SOURCE})
