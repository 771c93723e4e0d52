#include "sim/member_sim/auth_model.h"

#include <algorithm>
#include <variant>

namespace raft::member_sim {
namespace {

using security::Access;
using store::Error;

// Applies one request of an administrator.
struct AuthChange {
  AuthModel& auth;

  Denial next_revision() const {
    ++auth.revision;
    return std::nullopt;
  }
  bool is_protected(const std::string& name) const { return auth.enabled && name == "root"; }

  Denial operator()(const security::EnableAuth&) const {
    if (!auth.users.contains("root")) return Error::root_user_not_exist;
    if (!auth.users.at("root").roles.contains("root")) return Error::root_role_not_exist;
    if (auth.enabled) return std::nullopt;
    auth.enabled = true;
    return next_revision();
  }
  Denial operator()(const security::DisableAuth&) const {
    if (!auth.enabled) return std::nullopt;
    auth.enabled = false;
    auth.sessions.clear();
    return next_revision();
  }
  Denial operator()(const security::AddUser& add) const {
    if (add.name.empty()) return Error::user_empty;
    if (auth.users.contains(add.name)) return Error::user_exists;
    auth.users[add.name] = {add.password_hash, auth.revision + 1};
    return next_revision();
  }
  Denial operator()(const security::ChangePassword& change) const {
    if (!auth.users.contains(change.name)) return Error::user_not_found;
    AuthModel::User& user = auth.users.at(change.name);
    if (!user.password_hash.empty()) user.password_hash = change.password_hash;
    user.credentials_since = auth.revision + 1;
    return next_revision();
  }
  Denial operator()(const security::DeleteUser& removal) const {
    if (is_protected(removal.name)) return Error::invalid_auth_management;
    return auth.users.erase(removal.name) > 0 ? next_revision() : Error::user_not_found;
  }
  Denial operator()(const security::GrantRole& grant) const {
    if (!auth.users.contains(grant.user)) return Error::user_not_found;
    if (grant.role != "root" && !auth.roles.contains(grant.role)) return Error::role_not_found;
    const bool is_new = auth.users.at(grant.user).roles.insert(grant.role).second;
    return is_new ? next_revision() : std::nullopt;
  }
  Denial operator()(const security::RevokeRole& revoke) const {
    if (is_protected(revoke.user) && revoke.role == "root") return Error::invalid_auth_management;
    if (!auth.users.contains(revoke.user)) return Error::user_not_found;
    const bool had_it = auth.users.at(revoke.user).roles.erase(revoke.role) > 0;
    return had_it ? next_revision() : Error::role_not_granted;
  }
  Denial operator()(const security::AddRole& add) const {
    if (add.name.empty()) return Error::role_empty;
    return auth.roles.try_emplace(add.name).second ? next_revision() : Error::role_exists;
  }
  Denial operator()(const security::DeleteRole& removal) const {
    if (is_protected(removal.name)) return Error::invalid_auth_management;
    if (auth.roles.erase(removal.name) == 0) return Error::role_not_found;
    for (auto& [name, user] : auth.users) user.roles.erase(removal.name);
    return next_revision();
  }
  Denial operator()(const security::GrantPermission& grant) const {
    const auto& [access, key, range_end] = grant.permission;
    if (key.empty() || !in_range(key, key, range_end)) return Error::invalid_auth_management;
    if (!auth.roles.contains(grant.role)) return Error::role_not_found;
    auth.roles.at(grant.role)[{key, range_end}] = access;
    return next_revision();
  }
  Denial operator()(const security::RevokePermission& revoke) const {
    if (!auth.roles.contains(revoke.role)) return Error::role_not_found;
    const bool had_it = auth.roles.at(revoke.role).erase({revoke.key, revoke.range_end}) > 0;
    return had_it ? next_revision() : Error::permission_not_granted;
  }
  Denial operator()(const security::KeepSession&) const { return Error::no_command; }
};

// A user's session starts at its login, and ends when the leader says so.
Denial keep_session(AuthModel& auth, const security::Caller& caller, const std::string& hash) {
  if (!auth.enabled) return Error::auth_not_enabled;
  if (const Denial denial = auth.authorize(caller, {})) return denial;
  if (const auto* const user = std::get_if<security::Recognised>(&caller)) {
    auth.sessions[hash] = *user;
  } else {
    auth.sessions.erase(hash);
  }
  return std::nullopt;
}

// If a range has a key without permission, the least such key is the first of the range, or the
// first after some permission.
bool permits(const AuthModel& auth, const AuthModel::User& user, Access access,
             const security::Permission& wanted) {
  std::vector<std::pair<std::string, std::string>> granted;
  std::vector<std::string> candidates{wanted.key};
  for (const auto& [name, role] : auth.roles) {
    if (!user.roles.contains(name)) continue;
    for (const auto& [range, given] : role) {
      if (given != access && given != Access::read_write) continue;
      granted.push_back(range);
      candidates.push_back(range.second.empty() ? range.first + '\0' : range.second);
    }
  }
  return std::ranges::all_of(candidates, [&](const std::string& key) {
    const auto has_key = [&](const auto& range) {
      return in_range(key, range.first, range.second);
    };
    return !in_range(key, wanted.key, wanted.range_end) || std::ranges::any_of(granted, has_key);
  });
}

}  // namespace

bool in_range(const std::string& key, const std::string& first, const std::string& range_end) {
  if (range_end.empty()) return key == first;
  return key >= first && (range_end == std::string(1, '\0') || key < range_end);
}

AuthModel AuthModel::of(const security::UsersState& state) {
  AuthModel auth{state.enabled, state.revision};
  for (const security::User& user : state.users) {
    auth.users[user.name] = {
        user.password_hash, user.credentials_since, {user.roles.begin(), user.roles.end()}};
  }
  for (const security::Role& role : state.roles) {
    Role& copy = auth.roles[role.name];
    for (const auto& [access, key, range_end] : role.permissions) copy[{key, range_end}] = access;
  }
  for (const security::Session& session : state.sessions) {
    auth.sessions[session.token_hash] = session.user;
  }
  return auth;
}

Denial AuthModel::apply(const security::Caller& caller, const security::UsersRequest& request) {
  if (const auto* const session = std::get_if<security::KeepSession>(&request)) {
    return keep_session(*this, caller, session->token_hash);
  }
  if (const Denial denial = authorize(caller, {.root = true})) return denial;
  return std::visit(AuthChange{*this}, request);
}

bool AuthModel::is_current(const security::Recognised& login) const {
  return users.contains(login.user) && login.revision >= users.at(login.user).credentials_since;
}

std::expected<security::Caller, Error> AuthModel::authenticate(
    const member::Credentials& credentials) const {
  if (std::holds_alternative<member::Internal>(credentials)) return security::TheCluster{};
  if (!enabled || std::holds_alternative<member::Anonymous>(credentials)) return security::Nobody{};
  if (const auto* const certificate = std::get_if<member::CommonName>(&credentials)) {
    return security::Recognised{certificate->name, revision};
  }
  std::optional<security::Recognised> login;
  if (const auto* const token = std::get_if<member::SignedToken>(&credentials)) {
    login = token->user;
  } else if (const std::string& hash = std::get<member::SimpleToken>(credentials).hash;
             sessions.contains(hash)) {
    login = sessions.at(hash);
  }
  if (!login || !is_current(*login)) return std::unexpected(Error::invalid_auth_token);
  return security::Recognised{login->user, revision};
}

Denial AuthModel::authorize(const security::Caller& caller, const Requirement& requirement) const {
  if (!enabled || std::holds_alternative<security::TheCluster>(caller)) return std::nullopt;
  const auto* const known = std::get_if<security::Recognised>(&caller);
  if (known == nullptr) return Error::user_empty;
  if (known->revision != revision) return Error::auth_old_revision;
  if (!users.contains(known->user)) return Error::permission_denied;
  const User& user = users.at(known->user);
  if (user.roles.contains("root")) return std::nullopt;

  const bool exempt =
      known->user == requirement.or_user || user.roles.contains(requirement.or_role);
  if (requirement.root && !exempt) return Error::permission_denied;
  for (const security::Permission& wanted : requirement.permissions) {
    for (const Access access : {Access::read, Access::write}) {
      if (wanted.access != access && wanted.access != Access::read_write) continue;
      if (!permits(*this, user, access, wanted)) return Error::permission_denied;
    }
  }
  return std::nullopt;
}

}  // namespace raft::member_sim
