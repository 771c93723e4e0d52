#pragma once
/// @file
/// What a client can take of this process, who speaks gRPC; of one who speaks HTTP see
/// raftd/http/http_listener.h. Where etcd has such a limit, there is an option of the same name.

#include <chrono>
#include <cstdint>

namespace raft::service {

struct ClientLimits {
  /// HTTP/2's limit on the calls of one connection; more wait in the client. By default, admission
  /// control rejects calls before this many are open, so that clients get an error and do not hang.
  std::uint32_t streams = 20'000;
  // Whether somebody is still there is found out by a ping.
  std::chrono::milliseconds between_pings =
      std::chrono::hours(2);                                      ///< of a client who says nothing
  std::chrono::milliseconds patience = std::chrono::seconds(20);  ///< until he has answered it
  /// A client that pings more often is hung up on.
  std::chrono::milliseconds between_his_pings = std::chrono::seconds(1);
  // Those that follow have no option.
  std::chrono::milliseconds greeting = std::chrono::seconds(10);  ///< to agree on keys and begin
  std::chrono::milliseconds idle = std::chrono::minutes(10);      ///< without a call under way
  std::uint32_t header_bytes = 8 << 10;
};

}  // namespace raft::service
