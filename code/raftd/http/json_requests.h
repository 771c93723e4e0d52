#pragma once
/// @file
/// Parses the body of an HTTP request into the protobuf requests of a gRPC call.

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>
#include <grpcpp/support/status.h>

#include <cstddef>
#include <expected>
#include <memory>
#include <string_view>
#include <vector>

namespace raft::service {

/// The most objects, arrays and scalars in one body. Each costs far more memory than its text.
inline constexpr std::size_t max_json_values = 100'000;

/// An empty message of a type that is compiled into this program.
std::unique_ptr<google::protobuf::Message> new_message(const google::protobuf::Descriptor& type);

/// Returns at least one request: a body without JSON stands for an empty one. If `method` takes a
/// stream, the body may contain several objects in a row. Unknown fields are ignored. Malformed
/// JSON, an unknown enum name and more than `max_json_values` values give INVALID_ARGUMENT.
std::expected<std::vector<std::unique_ptr<google::protobuf::Message>>, grpc::Status>
parse_json_requests(std::string_view body, const google::protobuf::MethodDescriptor& method);

}  // namespace raft::service
