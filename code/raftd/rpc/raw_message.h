#pragma once
/// @file
/// Parses the requests of methods that work on raw bytes.

#include <google/protobuf/message.h>
#include <grpcpp/support/byte_buffer.h>
#include <grpcpp/support/proto_buffer_reader.h>
#include <grpcpp/support/status.h>

namespace raft::service {

/// Returns false if the bytes are not such a message.
inline bool parse_message(const grpc::ByteBuffer& bytes, google::protobuf::Message& message) {
  // The reader does not change the buffer, and copying one would allocate.
  grpc::ProtoBufferReader reader(const_cast<grpc::ByteBuffer*>(&bytes));
  return reader.status().ok() && message.ParseFromZeroCopyStream(&reader);
}

inline grpc::Status malformed_message() {
  return {grpc::StatusCode::INTERNAL, "grpc: error unmarshalling request"};
}

}  // namespace raft::service
