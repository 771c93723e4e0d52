#pragma once
/// @file
/// What can be asked about users and roles, as far as it changes them. Each becomes an entry of the
/// log, behind the name of who asked for it:
///
///     command := caller request
///
/// The request is one to the store (store/encoding.h) or one of these. Their first byte tells them
/// apart.

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <tuple>
#include <variant>

#include "raftd/store/key_value.h"

namespace raft::security {

enum class Access : std::uint8_t { read, write, read_write };
constexpr Access last_of(Access) { return Access::read_write; }

/// What a role may do with a key, or with a range of them (store/key_value.h).
struct Permission {
  Access access = Access::read;
  std::string key = {};
  std::string range_end = {};

  store::KeyRange keys() const { return {key, range_end}; }

  static auto parts(auto& self) { return std::tie(self.access, self.key, self.range_end); }
  friend bool operator==(const Permission&, const Permission&) = default;
};

/// From now on everybody must say who he is. There must be a user `root` with the role `root`, or
/// nobody could ever change anything again.
struct EnableAuth {
  static auto parts(auto&) { return std::tie(); }
  friend bool operator==(const EnableAuth&, const EnableAuth&) = default;
};
struct DisableAuth {
  static auto parts(auto&) { return std::tie(); }
  friend bool operator==(const DisableAuth&, const DisableAuth&) = default;
};

struct AddUser {
  std::string name = {};
  std::string password_hash = {};  ///< of bcrypt; empty: nobody becomes this user by a password

  static auto parts(auto& self) { return std::tie(self.name, self.password_hash); }
  friend bool operator==(const AddUser&, const AddUser&) = default;
};
/// Who had none keeps none.
struct ChangePassword {
  std::string name = {};
  std::string password_hash = {};

  static auto parts(auto& self) { return std::tie(self.name, self.password_hash); }
  friend bool operator==(const ChangePassword&, const ChangePassword&) = default;
};
struct DeleteUser {
  std::string name = {};

  static auto parts(auto& self) { return std::tie(self.name); }
  friend bool operator==(const DeleteUser&, const DeleteUser&) = default;
};

struct GrantRole {
  std::string user = {};
  std::string role = {};

  static auto parts(auto& self) { return std::tie(self.user, self.role); }
  friend bool operator==(const GrantRole&, const GrantRole&) = default;
};
struct RevokeRole {
  std::string user = {};
  std::string role = {};

  static auto parts(auto& self) { return std::tie(self.user, self.role); }
  friend bool operator==(const RevokeRole&, const RevokeRole&) = default;
};

struct AddRole {
  std::string name = {};

  static auto parts(auto& self) { return std::tie(self.name); }
  friend bool operator==(const AddRole&, const AddRole&) = default;
};
struct DeleteRole {
  std::string name = {};

  static auto parts(auto& self) { return std::tie(self.name); }
  friend bool operator==(const DeleteRole&, const DeleteRole&) = default;
};
/// Takes the place of what the role was permitted with just this range.
struct GrantPermission {
  std::string role = {};
  Permission permission = {};

  static auto parts(auto& self) { return std::tie(self.role, self.permission); }
  friend bool operator==(const GrantPermission&, const GrantPermission&) = default;
};
struct RevokePermission {
  std::string role = {};
  std::string key = {};
  std::string range_end = {};

  static auto parts(auto& self) { return std::tie(self.role, self.key, self.range_end); }
  friend bool operator==(const RevokePermission&, const RevokePermission&) = default;
};

/// Who asks has said his password, or has used his token again. From then on the token stands for
/// him, at every member. Only its hash is known to the log: who reads a disk cannot use it. And as
/// the machine has no clock, whoever writes the command says what time it is.
///
/// raftd leaves expiry to the leader instead (member/token_keeper.h). It stores a session that has
/// no end, and later removes it by sending this request as TheCluster with `until` = 0.
struct KeepSession {
  std::string token_hash = {};
  std::int64_t now = 0;    ///< in seconds since 1970
  std::int64_t until = 0;  ///< likewise

  static auto parts(auto& self) { return std::tie(self.token_hash, self.now, self.until); }
  friend bool operator==(const KeepSession&, const KeepSession&) = default;
};

using UsersRequest =
    std::variant<EnableAuth, DisableAuth, AddUser, ChangePassword, DeleteUser, GrantRole,
                 RevokeRole, AddRole, DeleteRole, GrantPermission, RevokePermission, KeepSession>;

std::string encoded(const UsersRequest& request);
/// Whether these bytes are about users, and not for the store.
bool about_users(std::string_view request);
/// Takes any bytes, and says in a sentence why they are no such request.
std::expected<UsersRequest, std::string> users_request_in(std::string_view bytes);

}  // namespace raft::security
