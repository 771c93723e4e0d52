#pragma once
/// @file
/// Who asks. A member finds out at the door, from what the client shows; what it has found stands
/// in front of the request from then on, in the log too, so that whoever executes it can judge.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <variant>

namespace raft::security {

/// Counts the changes of users and roles. It is 1 at the start.
using RolesRevision = std::uint64_t;

/// Somebody who has not said who he is.
struct Nobody {
  static auto parts(auto&) { return std::tie(); }
  friend bool operator==(const Nobody&, const Nobody&) = default;
};

/// A user, as he was known when he was recognised.
struct Recognised {
  std::string user = {};
  RolesRevision revision = 0;

  static auto parts(auto& self) { return std::tie(self.user, self.revision); }
  friend bool operator==(const Recognised&, const Recognised&) = default;
};

/// No client: a member does its duty, and ends a lease whose time has passed, say.
struct TheCluster {
  static auto parts(auto&) { return std::tie(); }
  friend bool operator==(const TheCluster&, const TheCluster&) = default;
};

using Caller = std::variant<Nobody, Recognised, TheCluster>;

/// What is asked, with who asks in front of it. `request` is any text.
std::string signed_by(const Caller& caller, std::string_view request);

/// Back again. `request` refers to the bytes that it was taken from.
struct Signed {
  Caller caller = {};
  std::string_view request = {};
};
/// Takes any bytes. Those that do not say who asks are asked by nobody, and ask for nothing.
Signed signed_in(std::string_view bytes);

/// Names a proposal, so that the member that made it can recognize it in the log.
struct ProposalId {
  std::uint64_t origin = 0;   ///< a random number for one run of one member
  std::uint64_t request = 0;  ///< unique within that run

  static auto parts(auto& self) { return std::tie(self.origin, self.request); }
};

/// The start of a command with an ID; append the encoded request to it. signed_in() skips the ID.
///
///     command := [0xff origin:u64 request:u64] caller request
std::string command_prefix(const ProposalId& id, const Caller& caller);
/// Accepts any bytes. Commands that release 8a6770fb wrote have no ID.
std::optional<ProposalId> proposal_id_of(std::string_view command);

}  // namespace raft::security
