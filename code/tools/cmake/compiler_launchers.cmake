# Warnings are recorded, and the test build.warnings fails on them.
set(CMAKE_CXX_COMPILER_LAUNCHER sh ${PROJECT_SOURCE_DIR}/tests/repository/warnings/record-warnings.sh)
find_program(CCACHE ccache)
if(CCACHE)
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE})
endif()
