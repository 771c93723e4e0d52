# `cmake --install build` installs the libraries, so that another project finds them with
# find_package(raft), and the program (docs/library.md).
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
set(PACKAGE ${CMAKE_INSTALL_LIBDIR}/cmake/raft)

set(INSTALLED_COMPONENTS "")
foreach(name core server store net simulation bugs tools)
  if(NOT TARGET raft-${name})
    continue()
  endif()
  list(APPEND INSTALLED_COMPONENTS ${name})
  get_target_property(folders raft-${name} RAFT_FOLDERS)
  foreach(folder ${folders})
    install(CODE "include([==[${CMAKE_CURRENT_LIST_DIR}/stage_headers.cmake]==])
      raft_stage_headers(${folder} [==[${PROJECT_BINARY_DIR}/package/include/raft]==])"
      COMPONENT library)
    install(DIRECTORY ${PROJECT_BINARY_DIR}/package/include/raft/${folder}
      DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/raft COMPONENT library)
  endforeach()
  install(TARGETS raft-${name} EXPORT raft-${name}
    ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT library)
  install(EXPORT raft-${name} NAMESPACE raft:: DESTINATION ${PACKAGE} COMPONENT library)
endforeach()

write_basic_package_version_file(${PROJECT_BINARY_DIR}/package/raft-config-version.cmake
  COMPATIBILITY SameMajorVersion)
configure_file(cmake/raft-config.cmake.in ${PROJECT_BINARY_DIR}/package/raft-config.cmake @ONLY)
install(FILES ${PROJECT_BINARY_DIR}/package/raft-config.cmake
  ${PROJECT_BINARY_DIR}/package/raft-config-version.cmake
  DESTINATION ${PACKAGE} COMPONENT library)
