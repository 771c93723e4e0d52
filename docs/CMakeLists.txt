# The book: `cmake --build --preset release --target book` makes build/book/html.
find_program(SPHINX sphinx-build HINTS /usr/bin) # the one that belongs to PYTHON
find_program(DOXYGEN doxygen)
if(NOT SPHINX OR NOT DOXYGEN)
  message(STATUS "No book: Sphinx or Doxygen is missing (./learn doctor says how to get them)")
  return()
endif()

set(BOOK ${CMAKE_BINARY_DIR}/book)
raft_glob(HEADERS CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/code/*/*/*.h)
add_custom_command(
  OUTPUT ${BOOK}/doxygen/xml/index.xml
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${BOOK}/doxygen
  COMMAND ${CMAKE_COMMAND} -E make_directory ${BOOK}
  COMMAND ${CMAKE_COMMAND} -E env RAFT_BOOK=${BOOK} ${DOXYGEN} docs/Doxyfile
  DEPENDS Doxyfile ${HEADERS}
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  COMMENT "Reading the headers' documentation"
  VERBATIM)

raft_glob(PLAIN_INPUTS CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/code/plain/*/*.h
  ${PROJECT_SOURCE_DIR}/code/plain/*/*.cpp reference/plain/*.dox
  _ext/plain_*.py ${PROJECT_SOURCE_DIR}/code/chapter_versions.txt)
add_custom_command(
  OUTPUT ${BOOK}/plain/done
  COMMAND ${PYTHON} -B docs/_ext/plain_doxygen.py ${DOXYGEN} ${BOOK}/plain
  COMMAND ${CMAKE_COMMAND} -E touch ${BOOK}/plain/done
  DEPENDS Doxyfile _ext/doxygen_repair.py _ext/reference_xml.py ${PLAIN_INPUTS}
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  COMMENT "Reading the plain program's comments"
  VERBATIM)

# A target of its own, so that Doxygen does not wait for raft-record.
add_custom_target(book-doxygen DEPENDS ${BOOK}/doxygen/xml/index.xml ${BOOK}/plain/done)

# The pages only refer to the playground and the editor, so Sphinx need not wait for WebAssembly.
set(LIVE_OPTIONS -D playground=$<TARGET_EXISTS:playground>
  -D own_raft_editor=$<TARGET_EXISTS:own-raft-editor>)

# Adds the files of the playground, the log checker and the editor to the pages in HTML.
function(complete_html target html playground_target playground)
  if(TARGET ${playground_target})
    add_dependencies(${target} ${playground_target})
    add_custom_command(TARGET ${target} POST_BUILD
      COMMAND ${CMAKE_COMMAND} -E make_directory ${html}/_static/playground
      COMMAND ${CMAKE_COMMAND} -E copy playground.html embed/raft-playground.js
              embed/raft-playground.css split/raft-module.js split/raft-props.js
              ${html}/_static/playground
      WORKING_DIRECTORY ${playground}
      VERBATIM)
  else()
    add_custom_command(TARGET ${target} POST_BUILD
      COMMAND ${CMAKE_COMMAND} -E echo "The playground is not built, so the book shows recorded runs."
      VERBATIM)
  endif()
  if(TARGET log-checker)
    add_dependencies(${target} log-checker)
    add_custom_command(TARGET ${target} POST_BUILD
      COMMAND ${CMAKE_COMMAND} -E copy_directory ${CMAKE_BINARY_DIR}/log-checker
              ${html}/_static/log-checker
      VERBATIM)
  endif()
  if(TARGET own-raft-editor)
    add_dependencies(${target} own-raft-editor)
    add_custom_command(TARGET ${target} POST_BUILD
      COMMAND ${CMAKE_COMMAND} -E copy_directory ${CMAKE_BINARY_DIR}/own-raft-editor
              ${html}/_static/own-raft
      VERBATIM)
  endif()
endfunction()

function(check_links target html)
  add_custom_command(TARGET ${target} POST_BUILD
    COMMAND ${PYTHON} tests/book/links.py ${html}
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    VERBATIM)
endfunction()

# No -j: parallel Sphinx copies its environment between processes, and each has its own caches.
add_custom_target(book-text
  COMMAND ${CMAKE_COMMAND} -E env RAFT_BUILD=${CMAKE_BINARY_DIR}
          sh docs/run-sphinx.sh ${SPHINX} ${BOOK}/doctrees -b html ${LIVE_OPTIONS} . ${BOOK}/html
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  COMMENT "Making the book"
  VERBATIM)
add_dependencies(book-text book-doxygen raft-record) # the scenarios in it are run while it is made
# A reader builds `book-text` and then `book-live`. `book` does both, and checks the links.
foreach(target book book-live)
  add_custom_target(${target})
  complete_html(${target} ${BOOK}/html playground ${CMAKE_BINARY_DIR}/playground)
endforeach()
add_dependencies(book book-text)
check_links(book ${BOOK}/html)

# The EPUB and the PDF have two volumes each. The second volume reuses the first one's doctrees.
set(RUN_SPHINX ${CMAKE_COMMAND} -E env RAFT_BUILD=${CMAKE_BINARY_DIR}
  sh docs/run-sphinx.sh ${SPHINX})
foreach(volume book companion)
  list(APPEND WRITE_EPUBS
    COMMAND ${RUN_SPHINX} ${BOOK}/epub-doctrees -j 2 -t for_epub -b epub -D volume=${volume}
            . ${BOOK}/epub/${volume}
    COMMAND ${PYTHON} docs/_ext/epub_finish.py ${BOOK}/epub/${volume}/Abookthatruns.epub
            ${BOOK}/${volume}.epub)
  list(APPEND WRITE_SINGLE_PAGES
    COMMAND ${RUN_SPHINX} ${BOOK}/pdf-doctrees -j 2 -t for_pdf -b singlehtml -D volume=${volume}
            . ${BOOK}/single)
endforeach()

# The same as an e-book: `cmake --build --preset release --target book-epub`.
add_custom_target(book-epub
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${BOOK}/epub # Sphinx would pack stale files too
  ${WRITE_EPUBS}
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  COMMENT "Making the e-book"
  VERBATIM)

# The same to be printed: one page per volume, which a browser prints. `./learn book pdf` does both.
add_custom_target(book-single
  ${WRITE_SINGLE_PAGES}
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  COMMENT "Making each volume as one page"
  VERBATIM)
add_dependencies(book-epub raft-record)
add_dependencies(book-single raft-record)
add_custom_target(book-pdf
  COMMAND ${PYTHON} -B docs/_publish/print_pdf.py ${BOOK}/single
          docs/epub.html ${BOOK}/book.pdf docs/companion.html ${BOOK}/companion.pdf
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  COMMENT "Printing the book to PDF"
  VERBATIM)
add_dependencies(book-pdf book-single)

# The publishable site, build/site. Its HTML has its own Sphinx cache, so the local book stays up to
# date, and is written to an empty folder, because Sphinx never deletes files. assemble_site.py adds
# the address.
if(TARGET playground-published)
  add_custom_target(book-site-html
    COMMAND ${CMAKE_COMMAND} -E rm -rf ${BOOK}/site-html
    COMMAND ${CMAKE_COMMAND} -E env --unset=RAFT_BOOK_ADDRESS RAFT_BUILD=${CMAKE_BINARY_DIR}
            sh docs/run-sphinx.sh ${SPHINX} ${BOOK}/site-doctrees -b html
            ${LIVE_OPTIONS} . ${BOOK}/site-html
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    COMMENT "Making the site's HTML"
    VERBATIM)
  add_dependencies(book-site-html book-doxygen raft-record)
  complete_html(book-site-html ${BOOK}/site-html playground-published
    ${CMAKE_BINARY_DIR}/site-playground)
  check_links(book-site-html ${BOOK}/site-html)
  add_custom_target(book-site
    COMMAND ${PYTHON} -B docs/_publish/assemble_site.py ${BOOK} ${CMAKE_BINARY_DIR}/site
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    COMMENT "Assembling the site"
    VERBATIM)
  add_dependencies(book-site book-site-html book-pdf book-epub)
endif()
