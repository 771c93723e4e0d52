#pragma once
/// @file
/// What can be refused, in the words and with the codes of etcd. Its clients recognise an error by
/// its text and its code together, letter for letter, so both stand in one table and nowhere else.

#include <cstdint>
#include <string_view>

namespace raft::store {

/// The codes of gRPC that these errors have, with gRPC's numbers.
enum class StatusCode : std::uint8_t {
  canceled = 1,
  invalid_argument = 3,
  not_found = 5,
  permission_denied = 7,
  resource_exhausted = 8,
  failed_precondition = 9,
  out_of_range = 11,
  internal = 13,
  unavailable = 14,
  data_loss = 15,
  unauthenticated = 16,
};

/// Why a request has no effect and no result.
enum class Error : std::uint8_t {
  // What the request says.
  empty_key,
  key_not_found,
  value_provided,
  lease_provided,
  too_many_operations,
  duplicate_key,
  invalid_sort_option,
  request_too_large,
  // What the store holds.
  compacted,
  future_revision,
  no_space,
  corrupt,
  lease_not_found,
  lease_exists,
  lease_ttl_too_large,
  no_command,
  // What the server is, which the store does not know.
  no_leader,
  not_leader,
  leader_changed,
  timeout,
  stopped,
  too_many_requests,
  not_supported_for_learner,
  bad_leader_transferee,
  // What the cluster is.
  member_exists,
  peer_url_exists,
  not_enough_started_members,
  bad_member_urls,
  member_not_found,
  member_not_learner,
  learner_not_ready,
  too_many_learners,
  // Who may do what (security/users.h).
  auth_not_enabled,
  auth_failed,
  invalid_auth_token,
  auth_old_revision,
  permission_denied,
  root_user_not_exist,
  root_role_not_exist,
  user_empty,
  user_exists,
  user_not_found,
  role_empty,
  role_exists,
  role_not_found,
  role_not_granted,
  permission_not_given,
  permission_not_granted,
  invalid_auth_management,
  unusable_password,
  unhealthy,
  response_too_large,
  canceled,
  anonymous_remote_client,
  unfounded,
};
constexpr Error last_of(Error) { return Error::unfounded; }

/// As a client is told.
struct ErrorText {
  StatusCode code;
  std::string_view text;
};
ErrorText describe(Error error);

}  // namespace raft::store
