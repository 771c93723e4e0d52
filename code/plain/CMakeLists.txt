# Readers compile each program with one g++ command, and need no CMake. These targets put the
# programs that have no sockets in front of the linter. tests/plain/ builds the others.
include(../tools/cmake/chapter_versions.cmake)
chapter_versions(2 5 versions)
foreach(version ${versions} paxos testing)
  add_executable(plain-${version} EXCLUDE_FROM_ALL ${version}/main.cpp)
endforeach()
