#pragma once
/// @file
/// The context of the requests on a long-lived stream.

#include <string>
#include <utility>
#include <variant>

#include "raftd/rpc/backend.h"

namespace raft::service {

/// The status for member::WatchSink::on_unavailable, after which etcd's clients open a new stream.
inline grpc::Status resumable_status(store::Error error) {
  grpc::Status status = status_of(error);
  if (status.error_code() == grpc::StatusCode::UNAVAILABLE) return status;
  return {grpc::StatusCode::UNAVAILABLE, status.error_message() + "; log in and resume"};
}

/// A stream's deadline does not apply to each request, and its token may expire between two.
class StreamContext {
 public:
  StreamContext(Backend& backend, const ClientCall& call)
      : tokens_(backend.runtime().tokens()),
        token_(Backend::token_of(call)),
        context_(backend.context_of(call)) {
    context_.timeout.reset();
  }

  /// The context for the next request. Thread-safe.
  member::RequestContext next() const {
    member::RequestContext context = context_;
    if (std::holds_alternative<member::SignedToken>(context.credentials)) {
      context.credentials = tokens_.credentials_for(token_);
    }
    return context;
  }
  /// Returns the `hasleader` flag, and removes it from the requests. Call it before next().
  bool take_require_leader() { return std::exchange(context_.require_leader, false); }

 private:
  Tokens& tokens_;
  std::string token_;
  member::RequestContext context_;
};

}  // namespace raft::service
