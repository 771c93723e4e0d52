#pragma once
/// @file
/// What all gRPC services share: the member, and the way from a call to a request and back.

#include <grpcpp/server_context.h>
#include <grpcpp/support/server_callback.h>
#include <rpc.pb.h>

#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <type_traits>
#include <utility>

#include "raft/transport/event_loop.h"
#include "raftd/listener/client_call.h"
#include "raftd/listener/fair_shares.h"
#include "raftd/member/member.h"
#include "raftd/rpc/translation.h"
#include "raftd/rpc/write_scheduler.h"
#include "raftd/runtime/runtime.h"

namespace raft::service {

using CallContext = grpc::CallbackServerContext;
using Unary = grpc::ServerUnaryReactor;
/// Ends an open-ended call at shutdown. It runs at once if that step has already passed.
using StopCallback = std::optional<std::stop_callback<std::function<void()>>>;

/// Must outlive all calls. Thread-safe unless noted.
class Backend {
 public:
  /// Receives a successful response on the loop's thread, and returns the call's status.
  using Responder = std::move_only_function<grpc::Status(const member::Response&)>;

  /// @param certificate_users  whether a client certificate's common name counts as a user
  /// @param insecure           see member::ClientConnection
  Backend(Runtime& runtime, bool certificate_users, bool insecure);

  Runtime& runtime() { return runtime_; }
  /// The call's token, or an empty string.
  static std::string token_of(const CallContext& call);
  /// The call's credentials, connection, deadline and `hasleader` flag.
  member::RequestContext context_of(const ClientCall& call);

  /// Submits a unary call's request. `callback` runs on the loop's thread, and must finish the
  /// call.
  void submit(const ClientCall& call, member::Request request, member::Callback callback);
  /// Submits the request, and finishes the call with the error or with `respond`'s status.
  Unary* serve(ClientCall& call, member::Request request, Responder respond);
  /// The same for a protobuf response. It sets the header after `fill(result, member, response)`,
  /// which may return a status.
  template <class Response, class Fill>
  Unary* serve(ClientCall& call, member::Request request, Response* response, Fill fill);
  /// The same for a response that has only a header.
  template <class Response>
  Unary* serve(ClientCall& call, member::Request request, Response* response) {
    return serve(call, std::move(request), response, [](const auto&...) {});
  }

  /// Runs the task on a thread for encoding large responses.
  void encode_in_background(net::EventLoop::Task task) { encoder_.post(std::move(task)); }
  WriteScheduler& writes() { return writes_; }
  /// Limits each connection's range reads. Only for the loop's thread.
  FairShares& shares() { return shares_; }

  /// Makes lock and campaign calls leave their queues instead of waiting. Not for the loop's
  /// thread.
  void stop_waiters();
  /// Ends all requests and streams with UNAVAILABLE. Not for the loop's thread.
  void stop_serving();
  /// Those two functions signal these tokens, on the loop's thread.
  std::stop_token waiters_stop_token() const { return waiters_stop_.get_token(); }
  std::stop_token streams_stop_token() const { return streams_stop_.get_token(); }

 private:
  Runtime& runtime_;
  bool certificate_users_;
  bool insecure_;
  std::stop_source waiters_stop_;
  std::stop_source streams_stop_;
  FairShares shares_;
  net::EventLoop encoder_;
  WriteScheduler writes_;
};

void set_header(const member::Header& header, etcdserverpb::ResponseHeader& message);

/// Finishes the call at once.
Unary* reject(CallContext& call, const grpc::Status& status);
inline Unary* reject(CallContext& call, store::Error error) {
  return reject(call, status_of(error));
}

template <class Response, class Fill>
Unary* Backend::serve(ClientCall& call, member::Request request, Response* response, Fill fill) {
  return serve(
      call, std::move(request), [this, &call, response, fill](const member::Response& done) {
        grpc::Status status;
        if constexpr (std::is_void_v<decltype(fill(*done.result, runtime_.member(), *response))>) {
          fill(*done.result, runtime_.member(), *response);
        } else {
          status = fill(*done.result, runtime_.member(), *response);
        }
        set_header(done.header, *response->mutable_header());
        if (status.ok()) call.count_sent(response->ByteSizeLong());
        return status;
      });
}

/// A `fill` for Backend::serve() that translates the store's response.
inline constexpr auto fill_from_store = [](const member::Result& result, const member::Member&,
                                           auto& response) {
  translate(std::get<store::Response>(result), response);
};

}  // namespace raft::service
