#pragma once
/// @file
/// The requests that a member serves, and its responses.

#include <chrono>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "raft/core/move_only_function.h"
#include "raft/core/vocabulary.h"
#include "raftd/member/client_connection.h"
#include "raftd/member/member_change.h"
#include "raftd/security/guarded_store.h"
#include "raftd/security/requests.h"
#include "raftd/store/store.h"
#include "raftd/store/watches.h"

namespace raft::member {

/// Identifies a request within one run of one member. Never 0.
using RequestId = std::uint64_t;

/// A client that sent no credentials.
struct Anonymous {};
/// A token that the replicated state maps to a user. The member sees only its hash.
struct SimpleToken {
  std::string hash = {};
};
/// A JSON Web Token whose signature the caller has already checked.
struct SignedToken {
  std::optional<security::Recognised> user = {};  ///< none if the token is invalid or expired
};
/// The common name of a verified client certificate.
struct CommonName {
  std::string name = {};
};
/// The member itself, or one of its peers. It may do anything.
struct Internal {};
using Credentials = std::variant<Anonymous, SimpleToken, SignedToken, CommonName, Internal>;

/// Who makes a request, and how long they will wait.
struct RequestContext {
  Credentials credentials = {};
  /// Fail if no leader is known, instead of waiting for one (etcd's `hasleader`). See
  /// member/leader_check.h for when.
  bool require_leader = false;
  /// The client's own timeout. It can only shorten Settings::request_timeout.
  std::optional<std::chrono::milliseconds> timeout = {};
  /// Propose only while this member leads in this term, and otherwise fail with `not_leader`.
  std::optional<Term> leader_term = {};
  ClientConnection connection = {};
};

/// Changes keys, leases or alarms. The result is a store::Response.
struct WriteRequest {
  store::Request request = {};
};
/// Reads keys. The result is a store::Response.
struct ReadRequest {
  store::Question question = {};
  bool serializable = false;  ///< read this member's state, which may be stale
};
/// Changes users or roles.
struct AuthRequest {
  security::UsersRequest request = {};
};
/// Completes a login whose password the caller has checked. The result is a security::Caller if
/// `token_hash` is empty. Otherwise the member stores a session for that simple token.
struct LoginRequest {
  security::Recognised user = {};  ///< as of the state that the password hash came from
  std::string token_hash = {};
};
/// Renews a lease. The result is a LeaseStatus, whose TTL is 0 if there is no such lease.
struct KeepAliveRequest {
  store::LeaseId lease = 0;
};
/// The result is a LeaseStatus, whose TTL is -1 if there is no such lease.
struct TimeToLiveRequest {
  store::LeaseId lease = 0;
  bool keys = false;  ///< list the attached keys
};
/// Adds, removes, updates or promotes a member. The member chooses the ID of a new member. The
/// result is the MemberId that the change concerns.
struct MemberChangeRequest {
  MemberChange change = {};
};
/// Transfers leadership. Only the leader accepts it.
struct MoveLeaderRequest {
  std::uint64_t target = 0;  ///< a member ID
};
/// Adds a watch to an open stream. The stream's sink also learns whether that succeeded.
struct CreateWatchRequest {
  store::StreamId stream = 0;
  store::WatchCreate watch = {};
};
/// The result is the store::StateHash of the keys.
struct HashRequest {
  store::Revision revision = 0;  ///< 0: the latest
  bool linearizable = false;
};
/// The result is a Backup, which is linearizable by default.
struct BackupRequest {
  /// Take what this member has applied, which may be all that is left of the cluster. After a
  /// restart it must still catch up first, because its state is only that of its last snapshot.
  bool local = false;
};

/// What a caller must be allowed to do.
enum class Privilege : std::uint8_t {
  anyone,
  any_user,
  root,
  read_all_keys,
  read_leased_keys,  ///< read every key that is attached to a lease
  root_or_user,      ///< be root, or the named user
  root_or_role,      ///< be root, or have the named role
};
/// Checks a privilege, so that the callback can then read the member's state (its status, members,
/// users or alarms) for the client. The result is the security::Caller.
struct InspectRequest {
  Privilege privilege = Privilege::root;
  bool linearizable = false;  ///< first apply everything that was committed before the request
  std::string name = {};      ///< for `root_or_user` and `root_or_role`
  bool starts_login = false;  ///< the callback will look up a password
};

using Request = std::variant<WriteRequest, ReadRequest, AuthRequest, LoginRequest, KeepAliveRequest,
                             TimeToLiveRequest, MemberChangeRequest, MoveLeaderRequest,
                             CreateWatchRequest, HashRequest, BackupRequest, InspectRequest>;

struct LeaseStatus {
  std::int64_t ttl = 0;          ///< in seconds, rounded down
  std::int64_t granted_ttl = 0;  ///< in seconds; only for TimeToLiveRequest
  std::vector<std::string> keys = {};
};
/// A copy of the replicated state. Release it on the member's thread.
using Backup = std::shared_ptr<const security::GuardedStore>;

using Result = std::variant<std::monostate, store::Response, LeaseStatus, MemberId,
                            security::Caller, store::StateHash, Backup>;

/// etcd's response header.
struct Header {
  std::uint64_t cluster_id = 0;
  std::uint64_t member_id = 0;
  store::Revision revision = 0;
  std::uint64_t raft_term = 0;
};

/// After `timeout`, `canceled` or `stopped`, a write may have been applied, or may still be. After
/// `response_too_large` it may have been applied. Any other error means that it had no effect.
struct Response {
  Header header = {};
  std::expected<Result, store::Error> result = {};
  std::string message = {};  ///< if not empty, it replaces the error's usual text
};

/// Called exactly once, from Member::deliver(). It may call the member, and must not block.
using Callback = MoveOnlyFunction<void(Response)>;

}  // namespace raft::member
