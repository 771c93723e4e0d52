#pragma once

#include <cstdint>
#include <optional>

#include "raft/core/vocabulary.h"

enum class Role { follower, candidate, leader };
enum class Then { handle, refuse, ignore };

struct Server {
  std::uint64_t term = 0;
  std::optional<raft::ServerId> voted_for = {};
  Role role = Role::follower;
};

/// Updates `server` for an incoming message with this `term`. Returns whether to handle the
/// message, reject it with the server's own term, or ignore it.
inline Then term_rule(Server& server, std::uint64_t term, bool is_request) {
  if (term > server.term) server.term = term;
  return Then::handle;
}
