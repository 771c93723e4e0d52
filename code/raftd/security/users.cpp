#include "raftd/security/users.h"

#include <algorithm>
#include <tuple>
#include <utility>
#include <variant>

namespace raft::security {
namespace {

using store::Error;

template <class Value>
Value* find(std::map<std::string, Value, std::less<>>& table, std::string_view name) {
  const auto found = table.find(name);
  return found == table.end() ? nullptr : &found->second;
}

template <class Value>
std::vector<Value> values(const std::map<std::string, Value, std::less<>>& table) {
  std::vector<Value> all;
  for (const auto& [name, value] : table) all.push_back(value);
  return all;
}

bool has_role(const User& user, std::string_view role) {
  return std::ranges::binary_search(user.roles, role);
}

// Somebody must be able to change users, as long as that takes a right.
bool is_needed(bool enabled, std::string_view name) { return enabled && name == root; }

}  // namespace

Users::Users(const UsersState& state) : enabled_(state.enabled), revision_(state.revision) {
  for (const User& user : state.users) users_.emplace(user.name, user);
  for (const Role& role : state.roles) roles_.emplace(role.name, role);
  for (const Session& session : state.sessions) sessions_.emplace(session.token_hash, session);
  for (const auto& [hash, session] : sessions_) expiries_.emplace(session.until, hash);
  for (const auto& [name, user] : users_) {
    rights_.emplace(name, rights_of(user));
    for (const std::string& role : user.roles) grants_.emplace(role, name);
  }
}

UsersState Users::state() const {
  return {.enabled = enabled_,
          .revision = revision_,
          .users = values(users_),
          .roles = values(roles_),
          .sessions = values(sessions_)};
}

// ---- changes

std::expected<void, Error> Users::execute(const Caller& caller, const UsersRequest& request) {
  if (const auto* session = std::get_if<KeepSession>(&request)) return keep(caller, *session);
  if (const auto error = objection_to_root(caller)) return std::unexpected(*error);
  return std::visit(
      [this](const auto& one) -> Done {
        if constexpr (requires { this->perform(one); }) return this->perform(one);
        return {};
      },
      request);
}

Users::Done Users::changed() {
  ++revision_;
  return {};
}

Users::Done Users::changed(const User& user) {
  rights_[user.name] = rights_of(user);
  return changed();
}

Users::Done Users::changed(const Role& role) {
  for (const std::string& name : users_with(role.name)) rights_[name] = rights_of(users_.at(name));
  return changed();
}

std::vector<std::string> Users::users_with(const std::string& role) const {
  std::vector<std::string> names;
  auto grant = grants_.lower_bound({role, ""});
  for (; grant != grants_.end() && grant->first == role; ++grant) names.push_back(grant->second);
  return names;
}

Users::Done Users::perform(const EnableAuth&) {
  const User* const user = find(users_, root);
  if (user == nullptr) return std::unexpected(Error::root_user_not_exist);
  if (!has_role(*user, root)) return std::unexpected(Error::root_role_not_exist);
  return std::exchange(enabled_, true) ? Done{} : changed();
}

Users::Done Users::perform(const DisableAuth&) {
  if (!std::exchange(enabled_, false)) return {};
  sessions_.clear();
  expiries_.clear();
  return changed();
}

Users::Done Users::perform(const AddUser& request) {
  if (request.name.empty()) return std::unexpected(Error::user_empty);
  if (users_.contains(request.name)) return std::unexpected(Error::user_exists);
  users_[request.name] = {.name = request.name,
                          .password_hash = request.password_hash,
                          .credentials_since = revision_ + 1};
  return changed(users_[request.name]);
}

Users::Done Users::perform(const ChangePassword& request) {
  User* const user = find(users_, request.name);
  if (user == nullptr) return std::unexpected(Error::user_not_found);
  if (!user->password_hash.empty()) user->password_hash = request.password_hash;
  user->credentials_since = revision_ + 1;
  return changed();
}

Users::Done Users::perform(const DeleteUser& request) {
  if (is_needed(enabled_, request.name)) return std::unexpected(Error::invalid_auth_management);
  const User* const user = find(users_, request.name);
  if (user == nullptr) return std::unexpected(Error::user_not_found);
  for (const std::string& role : user->roles) grants_.erase({role, request.name});
  rights_.erase(request.name);
  users_.erase(request.name);
  return changed();
}

Users::Done Users::perform(const GrantRole& request) {
  User* const user = find(users_, request.user);
  if (user == nullptr) return std::unexpected(Error::user_not_found);
  // The role root needs not to be made: what it may do is known.
  if (request.role != root && !roles_.contains(request.role)) {
    return std::unexpected(Error::role_not_found);
  }
  if (has_role(*user, request.role)) return {};
  user->roles.insert(std::ranges::upper_bound(user->roles, request.role), request.role);
  grants_.emplace(request.role, request.user);
  return changed(*user);
}

Users::Done Users::perform(const RevokeRole& request) {
  if (is_needed(enabled_, request.user) && request.role == root) {
    return std::unexpected(Error::invalid_auth_management);
  }
  User* const user = find(users_, request.user);
  if (user == nullptr) return std::unexpected(Error::user_not_found);
  if (std::erase(user->roles, request.role) == 0) return std::unexpected(Error::role_not_granted);
  grants_.erase({request.role, request.user});
  return changed(*user);
}

Users::Done Users::perform(const AddRole& request) {
  if (request.name.empty()) return std::unexpected(Error::role_empty);
  if (!roles_.try_emplace(request.name, Role{.name = request.name}).second) {
    return std::unexpected(Error::role_exists);
  }
  return changed();
}

Users::Done Users::perform(const DeleteRole& request) {
  if (is_needed(enabled_, request.name)) return std::unexpected(Error::invalid_auth_management);
  if (roles_.erase(request.name) == 0) return std::unexpected(Error::role_not_found);
  for (const std::string& name : users_with(request.name)) {
    User& user = users_.at(name);
    std::erase(user.roles, request.name);
    grants_.erase({request.name, name});
    rights_[name] = rights_of(user);
  }
  return changed();
}

Users::Done Users::perform(const GrantPermission& request) {
  const Permission& granted = request.permission;
  const bool some =
      granted.range_end.empty() || granted.keys().unbounded() || granted.key < granted.range_end;
  if (granted.key.empty() || !some) return std::unexpected(Error::invalid_auth_management);
  Role* const role = find(roles_, request.role);
  if (role == nullptr) return std::unexpected(Error::role_not_found);
  const auto before = [](const Permission& a, const Permission& b) {
    return std::tie(a.key, a.range_end) < std::tie(b.key, b.range_end);
  };
  const auto at = std::ranges::lower_bound(role->permissions, granted, before);
  if (at != role->permissions.end() && !before(granted, *at)) {
    at->access = granted.access;
    return changed(*role);
  }
  role->permissions.insert(at, granted);
  for (const std::string& name : users_with(request.role)) rights_.at(name).add(granted);
  return changed();
}

Users::Done Users::perform(const RevokePermission& request) {
  Role* const role = find(roles_, request.role);
  if (role == nullptr) return std::unexpected(Error::role_not_found);
  const auto revoked = std::erase_if(role->permissions, [&](const Permission& one) {
    return one.key == request.key && one.range_end == request.range_end;
  });
  if (revoked == 0) return std::unexpected(Error::permission_not_granted);
  return changed(*role);
}

// ---- who is who

Users::Done Users::keep(const Caller& caller, const KeepSession& request) {
  if (!enabled_) return std::unexpected(Error::auth_not_enabled);
  if (const auto error = objection_to(caller)) return std::unexpected(*error);
  const auto* user = std::get_if<Recognised>(&caller);
  if (user == nullptr && request.until != 0) return std::unexpected(Error::user_empty);
  while (!expiries_.empty() && expiries_.begin()->first <= request.now) {
    sessions_.erase(expiries_.begin()->second);
    expiries_.erase(expiries_.begin());
  }
  if (const Session* const old = session(request.token_hash)) {
    expiries_.erase({old->until, request.token_hash});
  }
  if (user == nullptr) {  // the leader ends a session that has expired
    sessions_.erase(request.token_hash);
    return {};
  }
  expiries_.emplace(request.until, request.token_hash);
  sessions_[request.token_hash] = {request.token_hash, *user, request.until};
  return {};
}

const Session* Users::session(std::string_view token_hash) const {
  const auto found = sessions_.find(token_hash);
  return found == sessions_.end() ? nullptr : &found->second;
}

std::expected<Recognised, Error> Users::again(const Recognised& known) const {
  const auto found = users_.find(known.user);
  if (found == users_.end() || known.revision < found->second.credentials_since) {
    return std::unexpected(Error::invalid_auth_token);
  }
  return Recognised{known.user, revision_};
}

// ---- who may do what

void Users::Rights::add(const Permission& permission) {
  if (permission.access != Access::write) read.add(permission.keys());
  if (permission.access != Access::read) write.add(permission.keys());
}

Users::Rights Users::rights_of(const User& user) const {
  Rights rights{.everything = has_role(user, root)};
  for (const std::string& name : user.roles) {
    const auto role = roles_.find(name);
    if (role == roles_.end()) continue;  // root needs none
    for (const Permission& one : role->second.permissions) rights.add(one);
  }
  return rights;
}

std::expected<const Users::Rights*, Error> Users::rights_of(const Caller& caller) const {
  static const Rights all{.everything = true};
  if (!enabled_ || std::holds_alternative<TheCluster>(caller)) return &all;
  const auto* known = std::get_if<Recognised>(&caller);
  if (known == nullptr) return std::unexpected(Error::user_empty);
  if (known->revision != revision_) return std::unexpected(Error::auth_old_revision);
  const auto rights = rights_.find(known->user);
  if (rights == rights_.end()) return std::unexpected(Error::permission_denied);
  return &rights->second;
}

std::optional<Error> Users::objection_to(const Caller& caller, Access access,
                                         const store::KeyRange& keys) const {
  const auto rights = rights_of(caller);
  if (!rights) return rights.error();
  const auto& [everything, read, write] = **rights;
  if (everything) return std::nullopt;
  const bool may_read = access == Access::write || read.covers(keys);
  const bool may_write = access == Access::read || write.covers(keys);
  return may_read && may_write ? std::nullopt : std::optional(Error::permission_denied);
}

std::optional<std::string> Users::first_denied(const Caller& caller, Access access,
                                               std::string_view key) const {
  const auto rights = rights_of(caller);
  if (!rights) return std::string(key);
  const auto& [everything, read, write] = **rights;
  if (everything) return std::nullopt;
  auto unreadable = access == Access::write ? std::nullopt : read.first_missing(key);
  auto unwritable = access == Access::read ? std::nullopt : write.first_missing(key);
  if (unreadable && unwritable) return std::min(*unreadable, *unwritable);
  return unreadable ? unreadable : unwritable;
}

std::optional<Error> Users::objection_to(const Caller& caller) const {
  const auto rights = rights_of(caller);
  return rights ? std::nullopt : std::optional(rights.error());
}

std::optional<Error> Users::objection_to_root(const Caller& caller) const {
  const auto rights = rights_of(caller);
  if (!rights) return rights.error();
  return (*rights)->everything ? std::nullopt : std::optional(Error::permission_denied);
}

}  // namespace raft::security
