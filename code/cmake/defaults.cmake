# Without a preset, build as the preset `release` does.
get_property(RAFT_MULTI_CONFIG GLOBAL PROPERTY GENERATOR_IS_MULTI_CONFIG)
if(NOT CMAKE_BUILD_TYPE AND NOT RAFT_MULTI_CONFIG)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, Debug, or None for no flags" FORCE)
endif()
option(CMAKE_UNITY_BUILD "Compile each directory as one translation unit" ON)
option(BUILD_TESTING "Build the tests, if GoogleTest is installed" ON)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
