# How to compile for WebAssembly with Debian's clang 22 and wasi-libc.
set(CMAKE_SYSTEM_NAME WASI)
set(CMAKE_SYSTEM_PROCESSOR wasm32)
set(CMAKE_CXX_COMPILER clang++-22)
set(CMAKE_CXX_COMPILER_TARGET wasm32-wasi)
set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)
# Clang prefers the name wasm32-wasip1, but Debian's packages have only this one.
set(CMAKE_CXX_FLAGS_INIT "-Wno-deprecated -Wdeprecated-declarations")
