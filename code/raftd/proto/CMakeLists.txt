# What protoc makes of the messages stays in the build directory. It is not ours to warn of, and
# nobody waits for it who does not make raftd.
set(GENERATED ${CMAKE_CURRENT_BINARY_DIR}/generated)
file(MAKE_DIRECTORY ${GENERATED})
raft_glob(PROTOCOLS CONFIGURE_DEPENDS *.proto)
add_library(raft-protocol STATIC ${PROTOCOLS})
protobuf_generate(TARGET raft-protocol LANGUAGE cpp PROTOC_OUT_DIR ${GENERATED})
protobuf_generate(TARGET raft-protocol LANGUAGE grpc PROTOC_OUT_DIR ${GENERATED}
  GENERATE_EXTENSIONS .grpc.pb.h .grpc.pb.cc
  PLUGIN "protoc-gen-grpc=$<TARGET_FILE:gRPC::grpc_cpp_plugin>")
target_include_directories(raft-protocol SYSTEM PUBLIC ${GENERATED})
target_compile_options(raft-protocol PRIVATE -w)
target_link_libraries(raft-protocol PUBLIC gRPC::grpc++ protobuf::libprotobuf)
optimise(-O1 raft-protocol)
# The files of the messages all have the same names for their tables; those of the services do not.
list(TRANSFORM PROTOCOLS REPLACE ".*/(.*)[.]proto" "${GENERATED}/\\1.pb.cc" OUTPUT_VARIABLE MESSAGES)
compile_alone(${MESSAGES})
