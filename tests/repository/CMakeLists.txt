# The house around the code: the include graph, the style, the chapters' parts, `learn`, and the
# book's own directives. They need Python, PyYAML, cmark-gfm and the packages of the book.

function(house_test name script)
  add_area_test(NAME house.${name}
    COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN}
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
endfunction()

house_test(include_graph include_graph.py ${PROJECT_SOURCE_DIR})
house_test(build_layers build_layers_test.py ${PROJECT_BINARY_DIR} Layers)
if(TARGET playground)
  house_test(playground_layer build_layers_test.py ${PROJECT_BINARY_DIR} Playground)
endif()
house_test(standard_headers standard_headers.py ${PROJECT_SOURCE_DIR})
house_test(style style.py ${PROJECT_SOURCE_DIR} AREAS default pages)
house_test(named_encodings named_encodings.py ${PROJECT_SOURCE_DIR})
house_test(chapters chapters.py ${PROJECT_SOURCE_DIR} AREAS default pages)
house_test(checks_themselves house_test.py AREAS authoring)
house_test(learn learn_test.py -v AREAS tooling)
house_test(learn_environment learn_environment_test.py -v AREAS tooling)
house_test(learn_database learn_database_test.py -v AREAS plain-short)
house_test(quick_start learn_database_test.py -v -k steps_on_the_front_page)
house_test(apt learn_test.py -v -k test_apt_installs)
house_test(first_waits learn_test.py -v -k test_while_waiting)
house_test(optional_packages optional_packages_test.py)
house_test(workflows workflows_test.py)
house_test(readers_work readers_work_test.py)
house_test(container container_test.py -v)
house_test(odd_folder odd_folder_test.py -v AREAS tooling)
house_test(clangd clangd_test.py AREAS tooling)
set_tests_properties(house.clangd PROPERTIES SKIP_RETURN_CODE 77)
house_test(tiers ../runner/tiers_test.py)
if(RAFT_TESTS_MAY_CALL_LEARN AND TARGET raftd)
  house_test(labels ../runner/labels_test.py)
endif()
house_test(changes ../runner/changes_test.py)
house_test(test_runner ../runner/run_tests_test.py AREAS unit)
house_test(book_directives book_directives_test.py AREAS authoring)
house_test(pictures pictures_test.py AREAS authoring)
house_test(figures figures_test.py $<TARGET_FILE:raft-record> AREAS authoring)
house_test(guided guided_test.py $<TARGET_FILE:raft-record> AREAS authoring)
house_test(run_sphinx run_sphinx_test.py AREAS authoring)
house_test(clauses clauses.py ${PROJECT_SOURCE_DIR} AREAS default pages)
house_test(book_shows_every_line book_coverage.py ${PROJECT_SOURCE_DIR} AREAS default pages)
house_test(plain_source plain_source_test.py AREAS authoring)
house_test(reference reference_test.py AREAS default pages)
house_test(search search_test.py)
house_test(plain_versions plain_versions.py)

house_test(github_markdown github_markdown_test.py AREAS authoring)
house_test(typing_steps typing_steps_test.py)
house_test(repository_pages repository_pages_test.py AREAS default pages)
house_test(refresh refresh_test.py $<TARGET_FILE:raft-program> AREAS authoring)

# The listings, outputs and pictures that the pages store are those of today's code.
house_test(book_is_fresh ../../docs/_refresh/refresh.py --check --raft $<TARGET_FILE:raft-program>)

# Spelling, where codespell is installed: words that are nearly always typing errors.
find_program(CODESPELL codespell)
set(reason "")
if(NOT CODESPELL)
  set(reason "codespell is not installed")
endif()
add_test_unless("${reason}" house.spelling
  ${CODESPELL} --skip=*.svg --ignore-words ${CMAKE_CURRENT_SOURCE_DIR}/words.txt
  README.md chapters docs exercises diagrams learn code/learn AREAS default pages)
set_tests_properties(house.spelling PROPERTIES WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
