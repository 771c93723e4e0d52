raft_tests(playground raft-playground AREAS unit)

add_subdirectory(drawing)
add_subdirectory(figure)
add_subdirectory(playground)
add_subdirectory(exercise)
add_subdirectory(browser)
