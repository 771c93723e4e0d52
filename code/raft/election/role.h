#pragma once
/// @file
/// The three roles of a server, and the state that each one has.

#include <optional>
#include <tuple>
#include <variant>

#include "raft/core/server_set.h"
#include "raft/core/vocabulary.h"

namespace raft {

/// A server that obeys. It learns who leads from the leader's first message.
struct Follower {
  std::optional<ServerId> leader;

  auto fields() const { return std::tie(leader); }
  friend bool operator==(const Follower&, const Follower&) = default;
};

/// A server that asks to lead, and who answered what.
struct Candidate {
  ServerSet granted;
  ServerSet refused;

  auto fields() const { return std::tie(granted, refused); }
  friend bool operator==(const Candidate&, const Candidate&) = default;
};

/// The server that leads the current term.
struct Leader {
  auto fields() const { return std::tuple<>(); }
  friend bool operator==(const Leader&, const Leader&) = default;
};

using Role = std::variant<Follower, Candidate, Leader>;

}  // namespace raft
