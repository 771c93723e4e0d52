# The warnings and other options for every file of a top-level build.
add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wconversion)
# Debian's Abseil, which gRPC uses, includes <ciso646>, and that has a #warning in libstdc++.
add_compile_options(-Wno-cpp)
option(RAFT_WERROR "Stop the build at the first compiler warning" OFF)
if(RAFT_WERROR)
  add_compile_options(-Werror)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # With less optimisation, or with sanitizers, g++ takes an empty std::optional for a bug.
  add_compile_options(-Wno-maybe-uninitialized)
  collect_garbage_less_often()
endif()

if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
  # Every such processor since 2008 counts bits in one instruction; ServerSet relies on it for its speed.
  add_compile_options(-mpopcnt)
endif()

option(RAFT_RELATIVE_PATHS "Keep the checkout's path out of the binaries, to publish them" OFF)
if(RAFT_RELATIVE_PATHS OR ZIG_TARGET)
  # Assertions store file names. Absolute ones would publish the path of the packager's checkout.
  add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}/=)
endif()
