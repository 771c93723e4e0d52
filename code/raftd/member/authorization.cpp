#include "raftd/member/authorization.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "raftd/security/guard.h"

namespace raft::member {

std::expected<security::Caller, store::Error> authenticate(const Credentials& credentials,
                                                           const security::Users& users,
                                                           std::int64_t unix_seconds) {
  if (std::holds_alternative<Internal>(credentials)) return security::TheCluster{};
  if (!users.enabled() || std::holds_alternative<Anonymous>(credentials)) return security::Nobody{};
  // A password change does not revoke a certificate, so it stands for the name's current user.
  if (const auto* certificate = std::get_if<CommonName>(&credentials)) {
    return security::Recognised{certificate->name, users.revision()};
  }
  const security::Recognised* user = nullptr;
  if (const auto* token = std::get_if<SignedToken>(&credentials)) {
    if (token->user) user = &*token->user;
  } else if (const auto* session = users.session(std::get<SimpleToken>(credentials).hash)) {
    if (session->until > unix_seconds) user = &session->user;
  }
  if (user == nullptr) return std::unexpected(store::Error::invalid_auth_token);
  auto current = users.again(*user);
  if (!current) return std::unexpected(current.error());
  return *std::move(current);
}

bool is_anonymous_remote_client(const ClientConnection& connection, const security::Users& users) {
  if (!connection.remote || connection.has_certificate || connection.insecure) return false;
  return !users.enabled();
}

std::optional<store::Error> check_privilege(const security::Caller& caller,
                                            const InspectRequest& request,
                                            const security::GuardedStore& state) {
  if (request.privilege == Privilege::anyone) return std::nullopt;
  const security::Users& users = state.users();
  if (const auto error = users.objection_to(caller)) return error;
  const auto* const known = std::get_if<security::Recognised>(&caller);
  if (!users.enabled() || known == nullptr) return std::nullopt;
  switch (request.privilege) {
    case Privilege::anyone:
    case Privilege::any_user:
      return std::nullopt;
    case Privilege::root:
      break;
    case Privilege::read_all_keys: {
      const std::string zero(1, '\0');
      return users.objection_to(caller, security::Access::read, {zero, zero});
    }
    case Privilege::read_leased_keys: {
      const store::Leases& leases = state.store().leases();
      const security::Guard guard(caller, users, leases);
      for (const store::Lease& lease : leases.all()) {
        if (const auto error = guard.objection_to_keys_of(lease.id, security::Access::read)) {
          return error;
        }
      }
      return std::nullopt;
    }
    case Privilege::root_or_user:
      if (known->user == request.name) return std::nullopt;
      break;
    case Privilege::root_or_role:
      if (std::ranges::binary_search(users.users().at(known->user).roles, request.name)) {
        return std::nullopt;
      }
      break;
  }
  return users.objection_to_root(caller);
}

}  // namespace raft::member
