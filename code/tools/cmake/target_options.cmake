# For files whose own names, or `using namespace`, must not be seen by others.
function(compile_alone)
  set_source_files_properties(${ARGN} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

# g++ first collects its garbage at twice this size, in kB. With the default of 128 MB, it spends
# a tenth of its time scanning template instantiations that are still in use.
function(collect_garbage_less_often)
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=500000>)
endfunction()

# optimise(LEVEL TARGET...): less than a release's -O3, where compiling takes longer than running.
# Of a function in a header the linker keeps the first copy, however slow: so -Og is for tests alone.
function(optimise level)
  foreach(target ${ARGN})
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:${level}>)
  endforeach()
endfunction()
