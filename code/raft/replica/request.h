#pragma once
/// @file
/// What an application asks of a replica.

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "raft/net/replica_types.h"

namespace raft::net {

struct Request {
  enum class Kind : std::uint8_t {
    propose,
    add_member,
    remove_member,
    read,
    transfer_to,    ///< `member` must lead
    transfer_from,  ///< `member` must not lead; 0 until the first attempt names the leader
  };

  Kind kind = Kind::propose;
  ReplicaId member = 0;
  std::string bytes = {};  ///< the command, the address or the query
  std::string request_id = {};
  std::optional<std::uint32_t> timeout_ms = {};
  std::uint32_t id_lifetime_ms = 0;  ///< set by the replica that accepts the call
  /// The request has an ID, and its attempt is sent again. So the leader may perform it again.
  bool is_repeat = false;
};

inline bool is_change(const Request& request) {
  return request.kind == Request::Kind::add_member || request.kind == Request::Kind::remove_member;
}

inline bool is_transfer(const Request& request) {
  return request.kind == Request::Kind::transfer_to || request.kind == Request::Kind::transfer_from;
}

/// Whether a transfer has the result that it asks for.
inline bool is_done(const Request& transfer, ReplicaId leader) {
  if (transfer.kind == Request::Kind::transfer_to) return leader == transfer.member;
  return transfer.member != 0 && leader != transfer.member;
}

inline std::optional<std::uint32_t> timeout_of(const CallOptions& options) {
  using std::chrono::milliseconds;
  if (!options.timeout) return std::nullopt;
  const auto timeout = std::clamp<milliseconds>(*options.timeout, {}, std::chrono::hours(24));
  return static_cast<std::uint32_t>(timeout.count());
}

inline Request make_proposal(CallOptions options, std::string command) {
  const auto timeout_ms = timeout_of(options);
  return {.kind = Request::Kind::propose,
          .bytes = std::move(command),
          .request_id = std::move(options.request_id),
          .timeout_ms = timeout_ms};
}

inline Request make_read(const CallOptions& options, std::string query) {
  return {
      .kind = Request::Kind::read, .bytes = std::move(query), .timeout_ms = timeout_of(options)};
}

inline Request make_transfer(std::optional<ReplicaId> target) {
  return {target ? Request::Kind::transfer_to : Request::Kind::transfer_from, target.value_or(0)};
}

}  // namespace raft::net
