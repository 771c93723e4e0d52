#include "sim/member_sim/authorization_check.h"

#include <algorithm>
#include <array>
#include <string>
#include <variant>

namespace raft::member_sim {
namespace {

using security::Access;
using store::Error;

constexpr std::array denials{Error::permission_denied, Error::invalid_auth_token, Error::user_empty,
                             Error::auth_failed};

// Adds what each kind of request requires.
struct RequirementBuilder {
  const Model::Keys& keys;
  Requirement requirement = {};

  void add(Access access, const std::string& key, const std::string& range_end = "") {
    requirement.permissions.push_back({access, key, range_end});
  }
  void add_keys_of(store::LeaseId lease, Access access) {
    for (const auto& [key, kv] : keys) {
      if (lease != 0 && kv->lease == lease) add(access, key);
    }
  }

  void operator()(const store::Range& range) { add(Access::read, range.key, range.range_end); }
  void operator()(const store::Put& put) {
    add(Access::write, put.key);
    if (put.prev_kv) add(Access::read, put.key);
    add_keys_of(put.lease, Access::write);
  }
  void operator()(const store::DeleteRange& request) {
    add(Access::write, request.key, request.range_end);
    if (request.prev_kv) add(Access::read, request.key, request.range_end);
  }
  void operator()(const store::Txn& txn) {
    for (const store::Compare& compare : txn.compare) {
      add(Access::read, compare.key, compare.range_end);
    }
    for (const store::Operation& operation : txn.success) std::visit(*this, operation.request);
    for (const store::Operation& operation : txn.failure) std::visit(*this, operation.request);
  }
  void operator()(const store::LeaseGrant&) {}
  void operator()(const store::LeaseRevoke& revoke) { add_keys_of(revoke.id, Access::write); }

  void operator()(const member::WriteRequest& write) { std::visit(*this, write.request); }
  void operator()(const member::ReadRequest& read) { std::visit(*this, read.question); }
  void operator()(const member::CreateWatchRequest&) {}
  void operator()(const member::KeepAliveRequest& renew) {
    add_keys_of(renew.lease, Access::write);
  }
  void operator()(const member::TimeToLiveRequest& query) {
    if (query.keys) add_keys_of(query.lease, Access::read);
  }
  void operator()(const member::InspectRequest& inspect) {
    using enum member::Privilege;
    const member::Privilege privilege = inspect.privilege;
    requirement.root = privilege == root || privilege == root_or_user || privilege == root_or_role;
    if (privilege == root_or_user) requirement.or_user = inspect.name;
    if (privilege == root_or_role) requirement.or_role = inspect.name;
    if (privilege == read_all_keys) add(Access::read, std::string(1, '\0'), std::string(1, '\0'));
    if (privilege != read_leased_keys) return;
    for (const auto& [key, kv] : keys) {
      if (kv->lease != 0) add(Access::read, key);
    }
  }
  template <class Administrative>
  void operator()(const Administrative&) {
    requirement.root = true;
  }
};

Denial decide(const AuthModel& auth, const Model::Keys& keys,
              const member::Credentials& credentials, const member::Request& request) {
  const auto caller = auth.authenticate(credentials);
  if (!caller) return caller.error();
  if (const auto* const login = std::get_if<member::LoginRequest>(&request)) {
    return auth.is_current(login->user) ? Denial() : Error::auth_failed;
  }
  const auto* const inspect = std::get_if<member::InspectRequest>(&request);
  if (inspect != nullptr && inspect->privilege == member::Privilege::anyone) return std::nullopt;
  if (!auth.authorize(*caller, {.root = true})) return std::nullopt;
  RequirementBuilder builder{keys};
  std::visit(builder, request);
  return auth.authorize(*caller, builder.requirement);
}

}  // namespace

Requirement requirement_of(const store::Request& request, const Model::Keys& keys) {
  RequirementBuilder builder{keys};
  std::visit(builder, request);
  return builder.requirement;
}

bool is_denial(Error error) { return std::ranges::count(denials, error) > 0; }

bool model_can_decide(const Model& model, const DecisionWindow& window,
                      const member::Credentials& credentials, const member::Request& request,
                      Denial decision) {
  bool enabled_later = false;
  for (std::size_t position = model.position() + 1; position-- > window.first_position;) {
    const auto& [revision, auth] = model.state_at(position);
    // A member ignores credentials while authentication is off, so the caller stays anonymous.
    if (decision == Error::user_empty && enabled_later && !auth->enabled) return true;
    enabled_later = enabled_later || auth->enabled;
    if (window.revision && revision != *window.revision) continue;
    if (decide(*auth, model.keys_at(revision), credentials, request) == decision) return true;
  }
  return false;
}

bool model_can_deny(const Model& model, const DecisionWindow& window,
                    const member::Credentials& credentials, const member::Request& request) {
  return std::ranges::any_of(denials, [&](Error denial) {
    return model_can_decide(model, window, credentials, request, denial);
  });
}

}  // namespace raft::member_sim
