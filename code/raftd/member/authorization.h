#pragma once
/// @file
/// Turns credentials into a caller, and checks privileges, against the applied state.

#include <cstdint>
#include <expected>
#include <limits>
#include <optional>

#include "raftd/member/request.h"
#include "raftd/security/guarded_store.h"

namespace raft::member {

/// The `until` of a session that lasts until the leader ends it (member/token_keeper.h).
inline constexpr std::int64_t no_expiry = std::numeric_limits<std::int64_t>::max();

/// The error may only mean that this member has not yet applied the login.
/// @param unix_seconds  ends sessions that have a fixed expiry
std::expected<security::Caller, store::Error> authenticate(const Credentials& credentials,
                                                           const security::Users& users,
                                                           std::int64_t unix_seconds);

/// Whether the client is on another host, and has no way to prove who it is: it has no certificate,
/// and tokens are not checked while authentication is off. Such a client gets no service.
bool is_anonymous_remote_client(const ClientConnection& connection, const security::Users& users);

/// The error to return to a caller who lacks the privilege, or nothing.
std::optional<store::Error> check_privilege(const security::Caller& caller,
                                            const InspectRequest& request,
                                            const security::GuardedStore& state);

}  // namespace raft::member
