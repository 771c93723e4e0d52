add_subdirectory(cli)

# The script verify/run compiles the chapter tests. This target puts them in front of the linter.
find_package(OpenSSL 3 QUIET COMPONENTS SSL)
if(OPENSSL_FOUND)
  add_library(chapter-tests OBJECT EXCLUDE_FROM_ALL verify/all_tests.cpp)
  target_compile_definitions(chapter-tests PRIVATE CHAPTER=13)
  target_include_directories(chapter-tests PRIVATE ${PROJECT_SOURCE_DIR}/code/plain/final)
  target_link_libraries(chapter-tests PRIVATE OpenSSL::SSL)
endif()

add_subdirectory(packaging) # last, because its install step runs the installed programs
