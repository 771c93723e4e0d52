# Most builds compile all files of a target, or of a folder, as one (CMakePresets.json): what takes
# long is to read the same headers again, and to make the same functions of their templates. A file's
# own names are then seen in the next. The preset `debug` compiles every file by itself, so that a
# change of one file is quick, and warns of shadowed names.
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)
if(CMAKE_UNITY_BUILD)
  add_compile_options(-Wno-shadow)
endif()
