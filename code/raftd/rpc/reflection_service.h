#pragma once
/// @file
/// Tells a tool such as grpcurl which calls there are and what their messages look like. gRPC has
/// such a service of its own, but that one holds a thread for each open stream, and anybody may
/// open streams without saying who they are.

#include <reflection.grpc.pb.h>

namespace raft::service {

namespace reflection = grpc::reflection::v1alpha;

class ReflectionService final : public reflection::ServerReflection::CallbackService {
 public:
  using Call = grpc::ServerBidiReactor<reflection::ServerReflectionRequest,
                                       reflection::ServerReflectionResponse>;

 private:
  Call* ServerReflectionInfo(grpc::CallbackServerContext* context) override;
};

}  // namespace raft::service
