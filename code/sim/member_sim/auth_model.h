#pragma once
/// @file
/// The model's users, roles and sessions. It shares only the types of requests with
/// code/raftd/security/, so that a bug there does not hide itself.

#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raftd/member/request.h"

namespace raft::member_sim {

/// Why a request is rejected, or nothing if it is allowed.
using Denial = std::optional<store::Error>;

/// What a request requires of its caller, besides being a user.
struct Requirement {
  bool root = false;
  std::string or_user = {};  ///< this user need not be root
  std::string or_role = {};  ///< nor need the users with this role
  std::vector<security::Permission> permissions = {};
};

/// A regular value. It caches nothing, and searches all of a user's roles for each key.
struct AuthModel {
  struct User {
    std::string password_hash = {};
    std::uint64_t credentials_since = 0;  ///< tokens from earlier revisions are invalid
    std::set<std::string> roles = {};

    friend bool operator==(const User&, const User&) = default;
  };
  /// The access for each pair of `key` and `range_end`.
  using Role = std::map<std::pair<std::string, std::string>, security::Access>;

  bool enabled = false;
  std::uint64_t revision = 1;
  std::map<std::string, User> users = {};
  std::map<std::string, Role> roles = {};
  std::map<std::string, security::Recognised> sessions = {};  ///< by the hash of the token

  /// Copies a member's state, for comparison.
  static AuthModel of(const security::UsersState& state);

  /// Executes a command from the log. An error changes nothing.
  Denial apply(const security::Caller& caller, const security::UsersRequest& request);

  /// Whether the user exists, and has had the same password since it logged in.
  bool is_current(const security::Recognised& login) const;
  std::expected<security::Caller, store::Error> authenticate(
      const member::Credentials& credentials) const;
  Denial authorize(const security::Caller& caller, const Requirement& requirement) const;

  friend bool operator==(const AuthModel&, const AuthModel&) = default;
};

/// Whether a key is in the range that a request's `key` and `range_end` name.
bool in_range(const std::string& key, const std::string& first, const std::string& range_end);

}  // namespace raft::member_sim
