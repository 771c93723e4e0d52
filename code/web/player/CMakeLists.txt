# The player as one string in the program. esbuild joins the modules and the styles; the template
# takes them in; the bytes become a C++ source in the build tree. Without esbuild the string is empty.
find_program(ESBUILD esbuild)
set(PLAYER_SOURCE ${CMAKE_CURRENT_BINARY_DIR}/player_template.cpp)
raft_glob(PLAYER_PARTS CONFIGURE_DEPENDS *.js *.css *.html ../drawing/*.js ../drawing/*.css
  ../step_panel/*)

if(ESBUILD)
  set(bundle ${CMAKE_CURRENT_BINARY_DIR}/bundle)
  add_custom_command(
    OUTPUT ${PLAYER_SOURCE}
    COMMAND ${ESBUILD} player.js player.css --bundle --minify --format=iife --target=es2022
            --charset=utf8 --loader:.woff2=binary --log-level=warning --outdir=${bundle}
    COMMAND ${CMAKE_COMMAND} -DTEMPLATE=${CMAKE_CURRENT_SOURCE_DIR}/player.html -DBUNDLE=${bundle}/player
            -DNAME=player_template -DOUTPUT=${PLAYER_SOURCE} -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
    DEPENDS ${PLAYER_PARTS} embed.cmake
    COMMENT "Bundling the player"
    VERBATIM)
else()
  message(STATUS "esbuild is missing: the program is built without the HTML player")
  file(GENERATE OUTPUT ${PLAYER_SOURCE} CONTENT
"#include <string_view>
namespace raft {
std::string_view player_template();
std::string_view player_template() { return {}; }
}  // namespace raft
")
endif()

add_library(raft-player STATIC EXCLUDE_FROM_ALL ${PLAYER_SOURCE})
target_compile_features(raft-player PRIVATE cxx_std_23)
position_independent(raft-player)
