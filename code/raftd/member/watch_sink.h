#pragma once
/// @file
/// The receiving end of a watch stream.

#include <functional>
#include <vector>

#include "raftd/member/request.h"
#include "raftd/store/watches.h"

namespace raft::member {

/// These functions are called from Member::deliver(). They may call the member, and must not block.
struct WatchSink {
  /// Receives the next responses. No more follow until Member::acknowledge_watch(), so a slow
  /// client costs no memory. Each response has its own revision, which replaces the header's.
  std::function<void(const Header&, std::vector<store::WatchResponse>)> on_responses = {};
  /// If set, it is called once when the member has had no leader for three election timeouts,
  /// unless it is starting or stopping. The client should then try another member (etcd's
  /// `hasleader`).
  std::function<void()> on_leader_lost = {};
  /// A watch could not be created for a temporary reason, or the client must log in again
  /// (`user_empty`, `invalid_auth_token`). End the whole stream as unavailable, so that the client
  /// resumes its watches on a new one. If this is not set, the watches are canceled, which etcd's
  /// clients treat as final.
  std::function<void(store::Error)> on_unavailable = {};
};

}  // namespace raft::member
