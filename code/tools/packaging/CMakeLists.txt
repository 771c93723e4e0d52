# Installs what the programs need outside a checkout, and configures CPack.

# `raft` finds this directory relative to itself (cli/files/installation.h).
set(DATA_DIR ${CMAKE_INSTALL_DATADIR}/${PROJECT_NAME})
find_program(RAFT_PACKAGING_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH)
find_program(RAFT_PACKAGING_PYTHON python3)
configure_file(install.cmake.in install.cmake @ONLY)
install(SCRIPT ${CMAKE_CURRENT_BINARY_DIR}/install.cmake COMPONENT program)

# archive.py installs this component, which has no other program and no manual pages.
install(TARGETS raft-program RUNTIME COMPONENT archive EXCLUDE_FROM_ALL)
install(SCRIPT ${CMAKE_CURRENT_BINARY_DIR}/install.cmake COMPONENT archive EXCLUDE_FROM_ALL)

# `cpack --config BUILD/code/tools/packaging/NAME.cmake` packs what is already built into build/packages/.
# Publish only binaries from the preset `debian`, because others contain the checkout's path.
# Each package has a file of its own, so that one can be made without building the others.
foreach(PACKAGE_KIND programs library book)
  configure_file(cpack.cmake.in ${PACKAGE_KIND}.cmake @ONLY)
endforeach()
