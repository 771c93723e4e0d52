# logs.wasm, a part of the project in code/web/playground/module. It has the simulator's options, but
# none of its code.
raft_glob(LOG_ANALYSIS CONFIGURE_DEPENDS ${CODE}/analysis/log_analysis/*.cpp)
add_executable(logs ${LOG_ANALYSIS} ${CMAKE_CURRENT_LIST_DIR}/exports.cpp wasi.cpp)
set_target_properties(logs PROPERTIES SUFFIX .wasm UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
set_source_files_properties(${CMAKE_CURRENT_LIST_DIR}/exports.cpp PROPERTIES
  SKIP_UNITY_BUILD_INCLUSION ON)
foreach(property COMPILE_DEFINITIONS COMPILE_OPTIONS LINK_OPTIONS)
  get_target_property(values simulator INTERFACE_${property})
  set_property(TARGET logs PROPERTY ${property} ${values})
endforeach()
target_include_directories(logs PRIVATE ${CODE})
target_include_directories(logs SYSTEM PRIVATE ${HEADERS})
# Optimizing for size would make the searches several times slower.
set_source_files_properties(${CODE}/analysis/log_analysis/search.cpp
  ${CODE}/analysis/log_analysis/delay_search.cpp PROPERTIES COMPILE_OPTIONS -O2)
