# `cmake --install build` installs the libraries, so that another project finds them with
# find_package(raft), and the program (docs/library.md).
include(CMakePackageConfigHelpers)
set(PACKAGE ${CMAKE_INSTALL_LIBDIR}/cmake/raft)

# Each header keeps its path below code/. The library's go in include/raft/. The other wings have
# names that anyone could use, so they go in include/raft-book/, which only their own targets add to
# the include path.
function(install_headers target)
  get_target_property(wing ${target} SOURCE_DIR)
  get_target_property(folders ${target} RAFT_FOLDERS)
  set(root ${CMAKE_INSTALL_INCLUDEDIR})
  if(NOT wing MATCHES "/raft$")
    string(APPEND root /${PROJECT_NAME})
  endif()
  target_include_directories(${target} INTERFACE $<INSTALL_INTERFACE:${root}>)
  foreach(folder ${folders})
    cmake_path(ABSOLUTE_PATH folder BASE_DIRECTORY ${wing} NORMALIZE)
    raft_glob(headers CONFIGURE_DEPENDS ${folder}/*.h)
    cmake_path(RELATIVE_PATH folder BASE_DIRECTORY ${PROJECT_SOURCE_DIR}/code)
    install(FILES ${headers} DESTINATION ${root}/${folder} COMPONENT library)
  endforeach()
endfunction()

set(INSTALLED_COMPONENTS "")
# These are installed only if they have been built.
set(OPTIONAL_COMPONENTS replica testing replay)
foreach(name core server store replica net testing simulation bugs tools replay)
  if(NOT TARGET raft-${name})
    continue()
  endif()
  list(APPEND INSTALLED_COMPONENTS ${name})
  install_headers(raft-${name})
  set(optional "")
  if(name IN_LIST OPTIONAL_COMPONENTS)
    set(optional OPTIONAL)
  endif()
  install(TARGETS raft-${name} EXPORT raft-${name}
    ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT library ${optional})
  install(EXPORT raft-${name} NAMESPACE raft:: DESTINATION ${PACKAGE} COMPONENT library)
endforeach()
# raft::testing needs these, also where raft::net cannot be built.
install(FILES raft/net/replica_types.h raft/net/state_machine.h raft/net/tls.h
  DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/raft/net COMPONENT library)

write_basic_package_version_file(${PROJECT_BINARY_DIR}/package/raft-config-version.cmake
  COMPATIBILITY SameMajorVersion)
configure_file(${CMAKE_CURRENT_LIST_DIR}/raft-config.cmake.in
  ${PROJECT_BINARY_DIR}/package/raft-config.cmake @ONLY)
install(FILES ${PROJECT_BINARY_DIR}/package/raft-config.cmake
  ${PROJECT_BINARY_DIR}/package/raft-config-version.cmake
  DESTINATION ${PACKAGE} COMPONENT library)
