# The libraries from outside: a project of its own (outside/) finds them installed, or takes this one
# in as a folder, and leads three servers.
set(PREFIX ${CMAKE_CURRENT_BINARY_DIR}/prefix)
add_test(NAME package.install COMMAND sh -c "rm -rf '${PREFIX}' &&
  '${CMAKE_COMMAND}' --install '${PROJECT_BINARY_DIR}' --component library --prefix '${PREFIX}'")
set_tests_properties(package.install PROPERTIES FIXTURES_SETUP installed-package)

function(outside name)
  add_test(NAME package.${name} COMMAND ${CMAKE_CTEST_COMMAND}
    --build-and-test ${CMAKE_CURRENT_SOURCE_DIR}/outside ${CMAKE_CURRENT_BINARY_DIR}/${name}
    --build-generator Ninja
    --build-options -DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER} ${ARGN}
      -DCMAKE_CXX_COMPILER_LAUNCHER=$<$<BOOL:${CCACHE}>:${CCACHE}>
    --test-command ${CMAKE_CTEST_COMMAND} --output-on-failure --no-tests=error)
endfunction()
outside(found -DCMAKE_PREFIX_PATH=${PREFIX})
set_tests_properties(package.found PROPERTIES FIXTURES_REQUIRED installed-package)
outside(taken_in -DRAFT_SOURCE=${PROJECT_SOURCE_DIR})
