# The three Debian packages. cpack.cmake.in sets the lower-case variables and includes this file.
# Debian's libraft-dev is another project, so the names here say "raft-book".

# The dependencies are those of this system, so the version names its release, as in 0.4+deb12.
cmake_host_system_information(RESULT os QUERY DISTRIB_INFO)
string(REGEX REPLACE "^debian$" deb release "${os_ID}")
if(os_VERSION_ID)
  string(APPEND release ${os_VERSION_ID})
else()
  string(APPEND release .${os_VERSION_CODENAME}) # testing and unstable have no number
endif()
string(REGEX REPLACE "[^A-Za-z0-9.]" "" CPACK_RAFT_RELEASE "${release}")
set(CPACK_PACKAGE_VERSION ${version}+${CPACK_RAFT_RELEASE})

set(CPACK_RAFT_MAINTAINER_NAME "$ENV{DEBFULLNAME}")
set(CPACK_RAFT_MAINTAINER_EMAIL "$ENV{DEBEMAIL}")
if(CPACK_RAFT_MAINTAINER_EMAIL MATCHES "^(.*[^ ]) +<(.+)>$") # Debian's tools accept this form too
  set(CPACK_RAFT_MAINTAINER_EMAIL "${CMAKE_MATCH_2}")
  if(CPACK_RAFT_MAINTAINER_NAME STREQUAL "")
    set(CPACK_RAFT_MAINTAINER_NAME "${CMAKE_MATCH_1}")
  endif()
endif()
if(CPACK_RAFT_MAINTAINER_NAME STREQUAL "")
  set(CPACK_RAFT_MAINTAINER_NAME "Unnamed packager")
endif()
set(CPACK_DEBIAN_PACKAGE_MAINTAINER "${CPACK_RAFT_MAINTAINER_NAME}")
if(NOT CPACK_RAFT_MAINTAINER_EMAIL STREQUAL "")
  string(APPEND CPACK_DEBIAN_PACKAGE_MAINTAINER " <${CPACK_RAFT_MAINTAINER_EMAIL}>")
endif()
if(CPACK_DEBIAN_PACKAGE_MAINTAINER MATCHES "[\r\n]")
  message(FATAL_ERROR "DEBFULLNAME or DEBEMAIL contains a line break. Remove it.")
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_PACKAGE_FILE_NAME ${kind})
set(CPACK_PACKAGE_DIRECTORY "${build}/code/tools/packaging")
set(CPACK_OUTPUT_FILE_PREFIX "${CPACK_RAFT_SOURCE_DIR}/build/packages")
set(CPACK_PRE_BUILD_SCRIPTS "${CMAKE_CURRENT_LIST_DIR}/finish_staging.cmake")

if(kind STREQUAL "programs")
  set(CPACK_PACKAGE_NAME raft-book)
  set(CPACK_INSTALL_CMAKE_PROJECTS "${build};raft-book;program;/")
  set(CPACK_STRIP_FILES ON)
  set(CPACK_RAFT_RUNTIME_OF "${compiler}")
  set(CPACK_RAFT_LINKS_READLINE ON)
  set(CPACK_RAFT_CONTAINS_FONTS ON) # in the HTML player
  set(CPACK_RAFT_CONTAINS_CODE_OF libcli11-dev libfmt-dev nlohmann-json3-dev)
  set(CPACK_DEBIAN_PACKAGE_SECTION education)
  set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
  set(CPACK_DEBIAN_PACKAGE_DEPENDS "python3 (>= 3.11)")
  set(CPACK_DEBIAN_PACKAGE_SUGGESTS "raft-book-doc, etcd-client, bash-completion")
  set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Raft simulator, exercises and etcd-compatible server")
  set(CPACK_PACKAGE_DESCRIPTION "\
The programs of a book about the Raft consensus algorithm. raft runs the
book's demos and scenarios in a deterministic simulator, and checks the
exercises that need no compiler. raftd is a replicated key-value server with
etcd's API. Its systemd unit is installed, but not enabled or started.")
elseif(kind STREQUAL "library")
  set(CPACK_PACKAGE_NAME libraft-book-dev)
  set(CPACK_INSTALL_CMAKE_PROJECTS "${build};raft-book;library;/")
  set(CPACK_RAFT_CONTAINS_CODE_OF libfmt-dev nlohmann-json3-dev)
  set(CPACK_DEBIAN_PACKAGE_SECTION libdevel)
  # dpkg-shlibdeps does not read static libraries. Debian has no package of the compiler that they
  # need, so only the description names it.
  set(CPACK_DEBIAN_PACKAGE_DEPENDS "libfmt-dev, libssl-dev, nlohmann-json3-dev")
  set(CPACK_DEBIAN_PACKAGE_SUGGESTS raft-book-doc)
  set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "C++23 library for the Raft consensus algorithm")
  set(CPACK_PACKAGE_DESCRIPTION "\
Headers, static libraries and CMake files for replicating a state machine
with Raft, and for testing it in a deterministic simulator. A CMake project
uses them with find_package(raft). It needs g++ 16 and CMake 4.4 or newer,
which you must install yourself.")
else()
  set(CPACK_PACKAGE_NAME raft-book-doc)
  # CPack does not apply the prefix to a directory that it copies.
  set(CPACK_PACKAGING_INSTALL_PREFIX /)
  set(CPACK_INSTALLED_DIRECTORIES "${build}/site;usr/share/doc/raft-book/html")
  set(CPACK_RAFT_CONTAINS_FONTS ON)
  set(CPACK_RAFT_CONTAINS_CODE_OF
    # The theme.
    sphinx-common furo python3-sphinx-copybutton libjs-jquery libjs-underscore node-normalize.css
    # The WebAssembly modules.
    wasi-libc libc++-22-dev-wasm32 libfmt-dev nlohmann-json3-dev
    # The search.
    libjs-lunr
    # The editor on the own-Raft page.
    libjs-codemirror node-acorn)
  set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE all)
  set(CPACK_DEBIAN_PACKAGE_SECTION doc)
  set(CPACK_DEBIAN_PACKAGE_SUGGESTS "raft-book, www-browser")
  set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "book about the Raft consensus algorithm")
  set(CPACK_PACKAGE_DESCRIPTION "\
The book teaches Raft by building it in C++. This package contains it as
HTML with a playground, and as PDF and EPUB files with a companion volume
of exercises and manuals. To read it, open
/usr/share/doc/raft-book/html/index.html in a browser.")
endif()
