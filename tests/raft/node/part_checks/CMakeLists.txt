# Parts with one slip each. The compiler must refuse every one, and say why in our words.
directory_areas(long)
function(slip name sentence)
  add_test(NAME node.part_checks.${name}
    COMMAND ${CMAKE_CXX_COMPILER} -std=c++23 -fsyntax-only -I ${PROJECT_SOURCE_DIR}/code
            ${CMAKE_CURRENT_SOURCE_DIR}/${name}.cpp)
  set_tests_properties(node.part_checks.${name} PROPERTIES PASS_REGULAR_EXPRESSION "${sentence}")
endfunction()

set(NO_ON "declares that it hears an event, and lacks a public")
set(NO_ALLOWS "declares that it may object to a question, and lacks a public")
slip(allows_without_const "${NO_ALLOWS}")
slip(allows_that_is_private "${NO_ALLOWS}")
slip(allows_without_an_answer "${NO_ALLOWS}")
slip(allows_of_another_question "${NO_ALLOWS}")
slip(allows_that_is_not_declared "`allows` for a question that it does not declare")
slip(on_that_is_not_declared "`on` for an event that it does not declare")
slip(on_of_another_event "${NO_ON}")
slip(on_of_some_messages "${NO_ON}")
slip(out_of_order "listed without, or before, a part that it builds on")
slip(tells_while_saving "discards qualifiers|no matching member function")
slip(sends_while_saving "discards qualifiers|no matching member function")
slip(nobody_hears "no part of this node hears this event")
slip(sends_what_nobody_speaks "no part of this node speaks this message")

# And the one without a slip compiles, so it is the slip that they refuse.
add_test(NAME node.part_checks.right
  COMMAND ${CMAKE_CXX_COMPILER} -std=c++23 -fsyntax-only -I ${PROJECT_SOURCE_DIR}/code
          ${CMAKE_CURRENT_SOURCE_DIR}/right.cpp)
