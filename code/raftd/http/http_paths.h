#pragma once
/// @file
/// Which path of etcd's JSON interface stands for which call of gRPC. All else about a call (what
/// it takes and gives, and whether it goes on) is known from its description in proto/.

#include <google/protobuf/descriptor.h>

#include <array>
#include <string>
#include <string_view>

namespace raft::service {

struct HttpPath {
  const char* path;
  const char* call;  ///< "etcdserverpb.KV.Range"
};

inline constexpr std::array http_paths = {
    HttpPath{"/v3/kv/range", "etcdserverpb.KV.Range"},
    HttpPath{"/v3/kv/put", "etcdserverpb.KV.Put"},
    HttpPath{"/v3/kv/deleterange", "etcdserverpb.KV.DeleteRange"},
    HttpPath{"/v3/kv/txn", "etcdserverpb.KV.Txn"},
    HttpPath{"/v3/kv/compaction", "etcdserverpb.KV.Compact"},
    HttpPath{"/v3/watch", "etcdserverpb.Watch.Watch"},
    HttpPath{"/v3/lease/grant", "etcdserverpb.Lease.LeaseGrant"},
    HttpPath{"/v3/lease/revoke", "etcdserverpb.Lease.LeaseRevoke"},
    HttpPath{"/v3/lease/keepalive", "etcdserverpb.Lease.LeaseKeepAlive"},
    HttpPath{"/v3/lease/timetolive", "etcdserverpb.Lease.LeaseTimeToLive"},
    HttpPath{"/v3/lease/leases", "etcdserverpb.Lease.LeaseLeases"},
    HttpPath{"/v3/kv/lease/revoke", "etcdserverpb.Lease.LeaseRevoke"},
    HttpPath{"/v3/kv/lease/timetolive", "etcdserverpb.Lease.LeaseTimeToLive"},
    HttpPath{"/v3/kv/lease/leases", "etcdserverpb.Lease.LeaseLeases"},
    HttpPath{"/v3/cluster/member/add", "etcdserverpb.Cluster.MemberAdd"},
    HttpPath{"/v3/cluster/member/remove", "etcdserverpb.Cluster.MemberRemove"},
    HttpPath{"/v3/cluster/member/update", "etcdserverpb.Cluster.MemberUpdate"},
    HttpPath{"/v3/cluster/member/list", "etcdserverpb.Cluster.MemberList"},
    HttpPath{"/v3/cluster/member/promote", "etcdserverpb.Cluster.MemberPromote"},
    HttpPath{"/v3/auth/enable", "etcdserverpb.Auth.AuthEnable"},
    HttpPath{"/v3/auth/disable", "etcdserverpb.Auth.AuthDisable"},
    HttpPath{"/v3/auth/status", "etcdserverpb.Auth.AuthStatus"},
    HttpPath{"/v3/auth/authenticate", "etcdserverpb.Auth.Authenticate"},
    HttpPath{"/v3/auth/user/add", "etcdserverpb.Auth.UserAdd"},
    HttpPath{"/v3/auth/user/get", "etcdserverpb.Auth.UserGet"},
    HttpPath{"/v3/auth/user/list", "etcdserverpb.Auth.UserList"},
    HttpPath{"/v3/auth/user/delete", "etcdserverpb.Auth.UserDelete"},
    HttpPath{"/v3/auth/user/changepw", "etcdserverpb.Auth.UserChangePassword"},
    HttpPath{"/v3/auth/user/grant", "etcdserverpb.Auth.UserGrantRole"},
    HttpPath{"/v3/auth/user/revoke", "etcdserverpb.Auth.UserRevokeRole"},
    HttpPath{"/v3/auth/role/add", "etcdserverpb.Auth.RoleAdd"},
    HttpPath{"/v3/auth/role/get", "etcdserverpb.Auth.RoleGet"},
    HttpPath{"/v3/auth/role/list", "etcdserverpb.Auth.RoleList"},
    HttpPath{"/v3/auth/role/delete", "etcdserverpb.Auth.RoleDelete"},
    HttpPath{"/v3/auth/role/grant", "etcdserverpb.Auth.RoleGrantPermission"},
    HttpPath{"/v3/auth/role/revoke", "etcdserverpb.Auth.RoleRevokePermission"},
    HttpPath{"/v3/maintenance/alarm", "etcdserverpb.Maintenance.Alarm"},
    HttpPath{"/v3/maintenance/status", "etcdserverpb.Maintenance.Status"},
    HttpPath{"/v3/maintenance/defragment", "etcdserverpb.Maintenance.Defragment"},
    HttpPath{"/v3/maintenance/hash", "etcdserverpb.Maintenance.Hash"},
    HttpPath{"/v3/maintenance/hashkv", "etcdserverpb.Maintenance.HashKV"},
    HttpPath{"/v3/maintenance/snapshot", "etcdserverpb.Maintenance.Snapshot"},
    HttpPath{"/v3/maintenance/transfer-leadership", "etcdserverpb.Maintenance.MoveLeader"},
    HttpPath{"/v3/maintenance/downgrade", "etcdserverpb.Maintenance.Downgrade"},
    HttpPath{"/v3/lock/lock", "v3lockpb.Lock.Lock"},
    HttpPath{"/v3/lock/unlock", "v3lockpb.Lock.Unlock"},
    HttpPath{"/v3/election/campaign", "v3electionpb.Election.Campaign"},
    HttpPath{"/v3/election/proclaim", "v3electionpb.Election.Proclaim"},
    HttpPath{"/v3/election/leader", "v3electionpb.Election.Leader"},
    HttpPath{"/v3/election/observe", "v3electionpb.Election.Observe"},
    HttpPath{"/v3/election/resign", "v3electionpb.Election.Resign"},
};

/// `path` with the prefix of etcd 3.3, "/v3beta/", replaced by "/v3/".
inline std::string current_path(std::string_view path) {
  constexpr std::string_view beta = "/v3beta/";
  return path.starts_with(beta) ? "/v3/" + std::string(path.substr(beta.size()))
                                : std::string(path);
}

using CallDescription = google::protobuf::MethodDescriptor;

/// None, if proto/ does not describe it.
inline const CallDescription* description_of(const HttpPath& path) {
  return google::protobuf::DescriptorPool::generated_pool()->FindMethodByName(path.call);
}

}  // namespace raft::service
