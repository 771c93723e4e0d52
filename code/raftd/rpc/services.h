#pragma once
/// @file
/// etcd's gRPC services. Each translates calls to requests of the member, and back.

#include <cstddef>
#include <memory>

namespace grpc {
class Service;
}

namespace raft::service {

class Backend;

/// The version of etcd whose API this is, as reported to clients. Kubernetes uses watch progress
/// requests only from 3.5.13 on, and kubeadm requires at least 3.5.24 of an external cluster.
inline constexpr const char* interface_version = "3.5.30";

/// In all of these, `backend` must outlive the service.
std::unique_ptr<grpc::Service> make_kv_service(Backend& backend, std::size_t max_txn_ops = 128);
std::unique_ptr<grpc::Service> make_watch_service(Backend& backend);
std::unique_ptr<grpc::Service> make_lease_service(Backend& backend);
std::unique_ptr<grpc::Service> make_cluster_service(Backend& backend);
std::unique_ptr<grpc::Service> make_maintenance_service(Backend& backend);
std::unique_ptr<grpc::Service> make_auth_service(Backend& backend, unsigned bcrypt_cost);
std::unique_ptr<grpc::Service> make_lock_service(Backend& backend);
std::unique_ptr<grpc::Service> make_election_service(Backend& backend);

}  // namespace raft::service
