#pragma once
/// @file
/// Whole servers that ask who would vote for them, and stand when a reader says so.

#include <optional>
#include <string>

#include "raft/core/server_set.h"

/// When a server stands for election. Who would vote for it is empty while it does not ask.
struct AsksFirst {
  /// The election timer of `me` has run out. Does it stand now?
  bool (*timed_out)(std::optional<raft::ServerSet>& willing, raft::ServerId me,
                    raft::ServerSet voters) = nullptr;
  /// `from` has answered. Does the server that asked stand now?
  bool (*answered)(std::optional<raft::ServerSet>& willing, raft::ServerId from, bool yes,
                   raft::ServerSet voters) = nullptr;
};

/// What goes wrong when such servers play this scenario; "" if nothing does.
/// @param scenario  its file, from the top folder
std::string trouble_with_pre_votes(const AsksFirst& rule, const std::string& scenario);
