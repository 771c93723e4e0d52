# Debian's C++ runtime is older than the compiler's, so the programs get a private copy of the newer
# one. -static-libstdc++ would put two runtimes into raftd, which shares exceptions and streams with
# Debian's gRPC, Protobuf and yaml-cpp. This way, those libraries use the copy too.
include("${CMAKE_CURRENT_LIST_DIR}/../cmake/glob.cmake")

function(bundle_runtime compiler usr)
  set(directory "${usr}/lib/raft-book")
  file(MAKE_DIRECTORY "${directory}")
  foreach(name libstdc++.so.6 libgcc_s.so.1)
    execute_process(COMMAND "${compiler}" -print-file-name=${name} OUTPUT_VARIABLE library
      OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
    execute_process(COMMAND strip --strip-unneeded -o "${directory}/${name}" "${library}"
      COMMAND_ERROR_IS_FATAL ANY)
    file(CHMOD "${directory}/${name}" PERMISSIONS OWNER_READ OWNER_WRITE)
  endforeach()
  # This also removes the compiler's own directory, which some compilers add to every program.
  raft_escape_glob(escaped_bin "${usr}/bin")
  file(GLOB programs "${escaped_bin}/*")
  execute_process(COMMAND patchelf --set-rpath [[$ORIGIN/../lib/raft-book]] ${programs}
    COMMAND_ERROR_IS_FATAL ANY)
endfunction()
