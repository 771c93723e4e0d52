#include "raftd/store/error.h"

#include "raft/core/ensure.h"

namespace raft::store {

ErrorText describe(Error error) {
  using enum StatusCode;
  switch (error) {
    case Error::empty_key:
      return {invalid_argument, "etcdserver: key is not provided"};
    case Error::key_not_found:
      return {invalid_argument, "etcdserver: key not found"};
    case Error::value_provided:
      return {invalid_argument, "etcdserver: value is provided"};
    case Error::lease_provided:
      return {invalid_argument, "etcdserver: lease is provided"};
    case Error::too_many_operations:
      return {invalid_argument, "etcdserver: too many operations in txn request"};
    case Error::duplicate_key:
      return {invalid_argument, "etcdserver: duplicate key given in txn request"};
    case Error::invalid_sort_option:
      return {invalid_argument, "etcdserver: invalid sort option"};
    case Error::request_too_large:
      return {invalid_argument, "etcdserver: request is too large"};

    case Error::compacted:
      return {out_of_range, "etcdserver: mvcc: required revision has been compacted"};
    case Error::future_revision:
      return {out_of_range, "etcdserver: mvcc: required revision is a future revision"};
    case Error::no_space:
      return {resource_exhausted, "etcdserver: mvcc: database space exceeded"};
    case Error::corrupt:
      return {data_loss, "etcdserver: corrupt cluster"};
    case Error::lease_not_found:
      return {not_found, "etcdserver: requested lease not found"};
    case Error::lease_exists:
      return {failed_precondition, "etcdserver: lease already exists"};
    case Error::lease_ttl_too_large:
      return {out_of_range, "etcdserver: too large lease TTL"};
    // The one that etcd does not have: its members stop in this case.
    case Error::no_command:
      return {internal, "the log entry is not a valid store request"};

    case Error::no_leader:
      return {unavailable, "etcdserver: no leader"};
    case Error::unfounded:
      return {unavailable, "the cluster has not formed"};
    case Error::not_leader:
      return {failed_precondition, "etcdserver: not leader"};
    case Error::leader_changed:
      return {unavailable, "etcdserver: leader changed"};
    case Error::timeout:
      return {unavailable, "etcdserver: request timed out"};
    case Error::stopped:
      return {unavailable, "etcdserver: server stopped"};
    case Error::too_many_requests:
      return {resource_exhausted, "etcdserver: too many requests"};
    case Error::not_supported_for_learner:
      return {unavailable, "etcdserver: rpc not supported for learner"};
    case Error::bad_leader_transferee:
      return {failed_precondition, "etcdserver: bad leader transferee"};

    case Error::member_exists:
      return {failed_precondition, "etcdserver: member ID already exist"};
    case Error::peer_url_exists:
      return {failed_precondition, "etcdserver: Peer URLs already exists"};
    case Error::not_enough_started_members:
      return {failed_precondition,
              "etcdserver: re-configuration failed due to not enough started members"};
    case Error::bad_member_urls:
      return {invalid_argument, "etcdserver: given member URLs are invalid"};
    case Error::member_not_found:
      return {not_found, "etcdserver: member not found"};
    case Error::member_not_learner:
      return {failed_precondition, "etcdserver: can only promote a learner member"};
    case Error::learner_not_ready:
      return {failed_precondition,
              "etcdserver: can only promote a learner member which is in sync with leader"};
    case Error::too_many_learners:
      return {failed_precondition, "etcdserver: too many learner members in cluster"};

    case Error::auth_not_enabled:
      return {failed_precondition, "etcdserver: authentication is not enabled"};
    case Error::auth_failed:
      return {invalid_argument, "etcdserver: authentication failed, invalid user ID or password"};
    case Error::invalid_auth_token:
      return {unauthenticated, "etcdserver: invalid auth token"};
    case Error::auth_old_revision:
      return {invalid_argument, "etcdserver: revision of auth store is old"};
    case Error::permission_denied:
      return {StatusCode::permission_denied, "etcdserver: permission denied"};
    case Error::root_user_not_exist:
      return {failed_precondition, "etcdserver: root user does not exist"};
    case Error::root_role_not_exist:
      return {failed_precondition, "etcdserver: root user does not have root role"};
    case Error::user_empty:
      return {invalid_argument, "etcdserver: user name is empty"};
    case Error::user_exists:
      return {failed_precondition, "etcdserver: user name already exists"};
    case Error::user_not_found:
      return {failed_precondition, "etcdserver: user name not found"};
    case Error::role_empty:
      return {invalid_argument, "etcdserver: role name is empty"};
    case Error::role_exists:
      return {failed_precondition, "etcdserver: role name already exists"};
    case Error::role_not_found:
      return {failed_precondition, "etcdserver: role name not found"};
    case Error::role_not_granted:
      return {failed_precondition, "etcdserver: role is not granted to the user"};
    case Error::permission_not_given:
      return {invalid_argument, "etcdserver: permission not given"};
    case Error::permission_not_granted:
      return {failed_precondition, "etcdserver: permission is not granted to the role"};
    case Error::invalid_auth_management:
      return {invalid_argument, "etcdserver: invalid auth management"};
    // bcrypt would look at the first 72 bytes only, and stop at a zero byte.
    case Error::unusable_password:
      return {invalid_argument, "a password must have 1 to 72 bytes and no NUL byte"};

    case Error::unhealthy:
      return {unavailable, "etcdserver: unhealthy cluster"};
    case Error::response_too_large:
      return {resource_exhausted,
              "etcdserver: response is too large; set a limit or read a smaller range"};
    case Error::canceled:
      return {StatusCode::canceled, "etcdserver: request canceled"};
    case Error::anonymous_remote_client:
      return {StatusCode::permission_denied,
              "raftd serves anonymous clients only on loopback. On a member's host, run 'raftd "
              "enable-auth', and then log in. Or start raftd with --trusted-ca-file to require "
              "client certificates, or with --insecure to let every host read and write"};
  }
  ensure(false, "an error of the list");
  return {};
}

}  // namespace raft::store
