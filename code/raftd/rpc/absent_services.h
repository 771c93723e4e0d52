#pragma once
/// @file
/// What clients of etcd may ask for and this member does not have. They are told so in a sentence.

#include <grpcpp/generic/async_generic_service.h>

#include <string>

namespace raft::service {

/// Hears all calls that no other service does.
class AbsentServices final : public grpc::CallbackGenericService {
 private:
  // Ends the call before anything was read.
  class Refusal final : public grpc::ServerGenericBidiReactor {
   public:
    explicit Refusal(const grpc::Status& why) { Finish(why); }

   private:
    void OnDone() override { delete this; }
  };

  grpc::ServerGenericBidiReactor* CreateReactor(
      grpc::GenericCallbackServerContext* context) override {
    return new Refusal(
        {grpc::StatusCode::UNIMPLEMENTED, "raftd does not implement " + context->method()});
  }
};

}  // namespace raft::service
