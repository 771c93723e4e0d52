#pragma once
/// @file
/// Users, their roles, and what these may do. All of it follows from the log, so all members judge
/// alike.
///
/// A user has roles. A role has permissions: to read or to write a key, or a range. The role `root`
/// may do everything, and only who has it changes users and roles. There is nothing to forbid:
/// what no role permits is not permitted.
///
/// **Revisions.** Each change of this makes a new revision, which has nothing to do with that of
/// the keys. A caller stands in front of his request with the revision under which he was
/// recognised (security/caller.h). If it is not the present one any more, he has to be recognised
/// again. Else the request of a user who was deleted could be executed for another who was given
/// his name since.

#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "raftd/security/caller.h"
#include "raftd/security/key_set.h"
#include "raftd/security/requests.h"
#include "raftd/store/error.h"

namespace raft::security {

/// Who may do everything, as a user and as a role.
inline constexpr std::string_view root = "root";

struct User {
  std::string name = {};
  std::string password_hash = {};       ///< empty: no password is his
  std::vector<std::string> roles = {};  ///< in the order of the alphabet
  RolesRevision credentials_since = 0;  ///< who was recognised before that was somebody else

  static auto parts(auto& self) {
    return std::tie(self.name, self.password_hash, self.roles, self.credentials_since);
  }
  friend bool operator==(const User&, const User&) = default;
};

struct Role {
  std::string name = {};
  std::vector<Permission> permissions = {};  ///< in the order of their keys

  static auto parts(auto& self) { return std::tie(self.name, self.permissions); }
  friend bool operator==(const Role&, const Role&) = default;
};

/// For whom a token stands, and until when.
struct Session {
  std::string token_hash = {};
  Recognised user = {};
  std::int64_t until = 0;  ///< in seconds since 1970

  static auto parts(auto& self) { return std::tie(self.token_hash, self.user, self.until); }
  friend bool operator==(const Session&, const Session&) = default;
};

/// All that is kept of users, for a snapshot.
struct UsersState {
  bool enabled = false;
  RolesRevision revision = 1;
  std::vector<User> users = {};
  std::vector<Role> roles = {};
  std::vector<Session> sessions = {};

  static auto parts(auto& self) {
    return std::tie(self.enabled, self.revision, self.users, self.roles, self.sessions);
  }
};

/// A regular value.
class Users {
 public:
  template <class Value>
  using ByName = std::map<std::string, Value, std::less<>>;

  Users() = default;
  explicit Users(const UsersState& state);
  UsersState state() const;

  /// Executes a request of somebody who may ask for it. An error changes nothing.
  std::expected<void, store::Error> execute(const Caller& caller, const UsersRequest& request);

  /// Whether anybody is asked who he is.
  bool enabled() const { return enabled_; }
  RolesRevision revision() const { return revision_; }
  const ByName<User>& users() const { return users_; }
  const ByName<Role>& roles() const { return roles_; }
  const ByName<Session>& sessions() const { return sessions_; }
  /// None, if the token is not known. Its time may have passed.
  const Session* session(std::string_view token_hash) const;

  /// The same user as he is known now; or an error, if the name or the password was given to
  /// somebody else since.
  std::expected<Recognised, store::Error> again(const Recognised& user) const;

  // ---- what a caller may do; nothing, if he may

  /// He is somebody.
  std::optional<store::Error> objection_to(const Caller& caller) const;
  /// He may do this with all keys of the range. O(log permissions).
  std::optional<store::Error> objection_to(const Caller& caller, Access access,
                                           const store::KeyRange& keys) const;
  /// The first key from `key` on to which the caller lacks this access, or nothing if there is no
  /// such key. O(log permissions).
  std::optional<std::string> first_denied(const Caller& caller, Access access,
                                          std::string_view key) const;
  /// He may do everything.
  std::optional<store::Error> objection_to_root(const Caller& caller) const;

  friend bool operator==(const Users&, const Users&) = default;

 private:
  using Done = std::expected<void, store::Error>;

  // What the roles of a user come to.
  struct Rights {
    bool everything = false;
    KeySet read = {};
    KeySet write = {};

    void add(const Permission& permission);
    friend bool operator==(const Rights&, const Rights&) = default;
  };

  Done perform(const EnableAuth& request);
  Done perform(const DisableAuth& request);
  Done perform(const AddUser& request);
  Done perform(const ChangePassword& request);
  Done perform(const DeleteUser& request);
  Done perform(const GrantRole& request);
  Done perform(const RevokeRole& request);
  Done perform(const AddRole& request);
  Done perform(const DeleteRole& request);
  Done perform(const GrantPermission& request);
  Done perform(const RevokePermission& request);
  Done keep(const Caller& caller, const KeepSession& request);

  Done changed();
  Done changed(const User& user);
  Done changed(const Role& role);
  std::vector<std::string> users_with(const std::string& role) const;
  Rights rights_of(const User& user) const;
  std::expected<const Rights*, store::Error> rights_of(const Caller& caller) const;

  bool enabled_ = false;
  RolesRevision revision_ = 1;
  ByName<User> users_;
  ByName<Role> roles_;
  ByName<Session> sessions_;  // by the hashes of their tokens
  ByName<Rights> rights_;     // follow from users and roles
  std::set<std::pair<std::string, std::string>> grants_;     // (role, user) for each user's roles
  std::set<std::pair<std::int64_t, std::string>> expiries_;  // (until, token hash) of each session
};

}  // namespace raft::security
