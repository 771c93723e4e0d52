#pragma once
/// @file
/// The messages that members exchange besides Raft's own. Any of them may be lost, delayed,
/// reordered or duplicated.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <variant>
#include <vector>

#include "raftd/member/member_change.h"
#include "raftd/security/caller.h"
#include "raftd/store/error.h"
#include "raftd/store/key_value.h"

namespace raft::member {

/// Asks the leader to append a command. The sender learns the result by applying it.
struct ProposeCommand {
  std::string command = {};

  static auto parts(auto& self) { return std::tie(self.command); }
};
/// Asks the leader for a lease's remaining time.
struct QueryLease {
  store::LeaseId lease = 0;
  bool renew = false;
  security::Caller caller = {};

  static auto parts(auto& self) { return std::tie(self.lease, self.renew, self.caller); }
};
/// Asks the leader to change the membership, unless the configuration has changed since the sender
/// validated the request.
struct ChangeMembers {
  MemberChange change = {};
  std::uint64_t configuration_index = 0;

  static auto parts(auto& self) { return std::tie(self.change, self.configuration_index); }
};
using LeaderOperation = std::variant<ProposeCommand, QueryLease, ChangeMembers>;

/// One attempt to have the leader of `term` perform an operation. Any other member ignores it.
struct LeaderRequest {
  security::ProposalId id = {};
  std::uint64_t attempt = 0;
  std::uint64_t term = 0;
  std::uint64_t timeout_ms = 0;      ///< what is left of the request's deadline
  std::uint64_t oldest_pending = 0;  ///< the sender has finished all requests before this one
  LeaderOperation operation = {};

  static auto parts(auto& self) {
    return std::tie(self.id, self.attempt, self.term, self.timeout_ms, self.oldest_pending,
                    self.operation);
  }
};
/// The result of a QueryLease, or the reason why the leader rejected an attempt.
struct LeaderReply {
  security::ProposalId id = {};
  std::uint64_t attempt = 0;
  std::optional<store::Error> error = {};
  std::int64_t ttl = 0;  ///< in seconds

  static auto parts(auto& self) { return std::tie(self.id, self.attempt, self.error, self.ttl); }
};

struct Ping {
  std::uint64_t round = 0;

  static auto parts(auto& self) { return std::tie(self.round); }
};
struct Pong {
  std::uint64_t round = 0;

  static auto parts(auto& self) { return std::tie(self.round); }
};

/// Tells the leader which simple tokens clients have used.
struct TokensUsed {
  std::vector<std::string> hashes = {};

  static auto parts(auto& self) { return std::tie(self.hashes); }
};

/// The hash of the leader's keys, for the corruption check.
struct LeaderHash {
  std::uint64_t hash = 0;
  store::Revision revision = 0;
  store::Revision compacted = 0;

  static auto parts(auto& self) { return std::tie(self.hash, self.revision, self.compacted); }
};

/// A member without a leader asks whether it has been removed.
struct MembershipQuery {
  std::uint64_t slot = 0;  ///< the sender's ServerId

  static auto parts(auto& self) { return std::tie(self.slot); }
};
/// The reply to a MembershipQuery. Its receiver may be missing from the sender's address book.
struct MembershipNews {
  bool removed = false;
  std::string roster = {};  ///< the current members, encoded as in core/roster.h

  static auto parts(auto& self) { return std::tie(self.removed, self.roster); }
};

/// New alternatives go at the end, because the index is the message's type on the wire.
using PeerMessage = std::variant<LeaderRequest, LeaderReply, Ping, Pong, TokensUsed, LeaderHash,
                                 MembershipQuery, MembershipNews>;

/// Appends the message's bytes to `out`.
void encode_peer_message(const PeerMessage& message, std::string& out);
/// Accepts any bytes, and returns nothing if they are not exactly one message.
std::optional<PeerMessage> decode_peer_message(std::string_view bytes);

}  // namespace raft::member
