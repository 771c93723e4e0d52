# A CMake toolchain file that cross-compiles `raft` with zig, which brings its own C and C++
# libraries. The Linux programs are static, and the macOS program needs only the system's library.
#
#   cmake -B DIRECTORY -G Ninja --toolchain code/tools/packaging/zig.cmake -DZIG_TARGET=aarch64-macos
#
#   ZIG_TARGET  x86_64-linux-musl, aarch64-linux-musl or aarch64-macos
#   ZIG         the zig program (default: zig on PATH)
#
# zig compiles its libraries at the first link. It keeps them in DIRECTORY, unless the environment
# variable ZIG_GLOBAL_CACHE_DIR names another place.

if(NOT ZIG_TARGET MATCHES "^(x86_64-linux-musl|aarch64-linux-musl|aarch64-macos)$")
  message(FATAL_ERROR "ZIG_TARGET is '${ZIG_TARGET}'. "
    "Set it to x86_64-linux-musl, aarch64-linux-musl or aarch64-macos.")
endif()
find_program(ZIG zig REQUIRED)
if(NOT ZIG_DIRECTORY) # CMake's trial builds share the one of the real build
  set(ZIG_DIRECTORY "${CMAKE_BINARY_DIR}/zig")
endif()
set(CMAKE_TRY_COMPILE_PLATFORM_VARIABLES ZIG ZIG_TARGET ZIG_DIRECTORY
  ZIG_fmt_HEADERS ZIG_nlohmann_json_HEADERS ZIG_CLI11_HEADERS)

string(REGEX MATCH "^[^-]+" CMAKE_SYSTEM_PROCESSOR ${ZIG_TARGET})
# Traces must be equal on every processor. By default, char is unsigned on Linux arm64, and arm64
# fuses a multiplication and an addition into one operation that rounds differently.
set(CMAKE_CXX_FLAGS_INIT "-fsigned-char -ffp-contract=off")
# zig defines this macro, which hides std::unexpected behind the old function of that name.
string(APPEND CMAKE_CXX_FLAGS_INIT " -U_LIBCPP_ENABLE_CXX17_REMOVED_UNEXPECTED_FUNCTIONS")
set(CMAKE_LINK_DEPENDS_USE_LINKER OFF) # zig's linker has no --dependency-file
if(ZIG_TARGET MATCHES macos)
  set(CMAKE_SYSTEM_NAME Darwin)
  set(CMAKE_INSTALL_NAME_TOOL false) # CMake requires one, but only shared libraries use it
  set(CMAKE_EXE_LINKER_FLAGS_INIT "-Wl,-dead_strip")
else()
  set(CMAKE_SYSTEM_NAME Linux)
  # musl gives a thread 128 kB of stack unless the program asks for more. glibc gives it 8 MB.
  set(CMAKE_EXE_LINKER_FLAGS_INIT "-static -Wl,-z,stack-size=8388608")
endif()

# CMake and ccache expect each tool to be one program.
function(zig_tool variable name)
  execute_process(COMMAND "${ZIG}" version OUTPUT_VARIABLE version OUTPUT_STRIP_TRAILING_WHITESPACE
    COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE ' [['\'']] program "${ZIG}")
  list(JOIN ARGN " " options)
  set(script "${ZIG_DIRECTORY}/${name}")
  file(CONFIGURE OUTPUT "${script}" @ONLY CONTENT [[
#!/bin/sh
# zig @version@. This line tells ccache about an upgrade.
export ZIG_GLOBAL_CACHE_DIR="${ZIG_GLOBAL_CACHE_DIR:-${0%/*}/cache}"
export ZIG_LOCAL_CACHE_DIR="${0%/*}/cache"
exec '@program@' @name@ @options@ "$@"
]])
  file(CHMOD "${script}" PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
  set(${variable} "${script}" CACHE FILEPATH "zig ${name}")
endfunction()
# Without these options, zig adds UBSan and debug information. They are in the script because zig
# would compile its libraries a second time for a trial build that CMake runs without them.
zig_tool(CMAKE_CXX_COMPILER c++ -target ${ZIG_TARGET} -O2 -s)
zig_tool(CMAKE_AR ar)
zig_tool(CMAKE_RANLIB ranlib)

# Makes find_package(PACKAGE) find the build machine's headers, without its compiled libraries. The
# link keeps the other headers in /usr/include out of the search path.
function(zig_header_only package header)
  find_path(ZIG_${package}_HEADERS ${header} REQUIRED NO_CMAKE_FIND_ROOT_PATH
    PATHS "$ENV{CONDA_PREFIX}/include" /usr/local/include /usr/include)
  cmake_path(GET header PARENT_PATH name)
  set(root "${ZIG_DIRECTORY}/packages")
  file(MAKE_DIRECTORY "${root}/include")
  file(CREATE_LINK "${ZIG_${package}_HEADERS}/${name}" "${root}/include/${name}" SYMBOLIC)
  file(CONFIGURE OUTPUT "${root}/${package}Config.cmake" @ONLY CONTENT [[
if(NOT TARGET @package@::@package@)
  add_library(@package@::@package@ INTERFACE IMPORTED)
  target_include_directories(@package@::@package@ INTERFACE "${CMAKE_CURRENT_LIST_DIR}/include")
  target_compile_definitions(@package@::@package@ INTERFACE @ARGN@)
endif()
]])
  set(${package}_DIR "${root}" CACHE PATH "The headers of ${package}")
endfunction()
zig_header_only(fmt fmt/format.h FMT_HEADER_ONLY)
zig_header_only(nlohmann_json nlohmann/json.hpp)
zig_header_only(CLI11 CLI/CLI.hpp)

# No other library of the build machine suits the target, so optional ones stay unused.
set(CMAKE_FIND_ROOT_PATH "${ZIG_DIRECTORY}/packages")
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
set(CMAKE_DISABLE_FIND_PACKAGE_OpenSSL ON) # it would ask the build machine's pkg-config
