#pragma once
/// @file
/// etcd's interface in JSON. A request becomes the call of gRPC that it stands for
/// (http/http_paths.h), made to this very process without a socket between; so what answers it
/// is what answers every other client. The JSON is protobuf's own mapping, as etcd's gateway has
/// it: bytes in base64, numbers of 64 bits as text, names as in proto/, what is unset left out.

#include <grpcpp/channel.h>

#include <memory>
#include <string>

#include "raftd/http/http_listener.h"
#include "raftd/http/http_paths.h"

namespace raft::service {

/// For use from any thread.
class JsonGateway {
 public:
  /// @param channel  to where the calls are answered
  explicit JsonGateway(std::shared_ptr<grpc::Channel> channel);
  /// Every call must have released its `HttpAnswer` by now.
  ~JsonGateway();

  /// Makes the call. If it answers once, so is the client; if it goes on, each answer is a line.
  void call(const CallDescription& call, const HttpRequest& request,
            std::shared_ptr<HttpAnswer> answer) const;

 private:
  class Call;
  struct Shared;

  std::unique_ptr<Shared> shared_;
};

/// Tells a client what went wrong, as etcd's gateway does.
void give_error(const grpc::Status& error, HttpAnswer& answer);

}  // namespace raft::service
