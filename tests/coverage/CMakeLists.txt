# What the tests run is measured in the coverage build, by ./learn coverage. Here that is tested: what
# counts, the table that is made of it, and which tests run again.
directory_areas(authoring)
foreach(part cover table run)
  add_test(NAME coverage.${part}
    COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${part}_test.py)
endforeach()
