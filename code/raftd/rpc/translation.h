#pragma once
/// @file
/// From the messages of etcd's interface to what the store understands, and back. Nothing is
/// decided here; what the store refuses, it refuses itself.

#include <grpcpp/support/status.h>
#include <rpc.pb.h>

#include "raftd/member/request.h"
#include "raftd/store/requests.h"
#include "raftd/store/responses.h"

namespace raft::service {

store::Range translated(const etcdserverpb::RangeRequest& request);
store::Put translated(const etcdserverpb::PutRequest& request);
store::DeleteRange translated(const etcdserverpb::DeleteRangeRequest& request);
store::Txn translated(const etcdserverpb::TxnRequest& request);

/// Fills in the answer to the request of the same name; of the header only the revision.
void translate(const store::Response& answer, etcdserverpb::RangeResponse& response);
void translate(const store::Response& answer, etcdserverpb::PutResponse& response);
void translate(const store::Response& answer, etcdserverpb::DeleteRangeResponse& response);
void translate(const store::Response& answer, etcdserverpb::TxnResponse& response);
void translate(const store::Response& answer, etcdserverpb::CompactionResponse& response);
void translate(const store::Response& answer, etcdserverpb::LeaseGrantResponse& response);
void translate(const store::Response& answer, etcdserverpb::LeaseRevokeResponse& response);
void translate(const store::Response& answer, etcdserverpb::AlarmResponse& response);

void translate(const store::KeyValue& key_value, mvccpb::KeyValue& message);
void translate(const store::Event& event, mvccpb::Event& message);

/// In etcd's words and with its code.
grpc::Status status_of(store::Error error);
/// For a response that has an error.
grpc::Status status_of(const member::Response& failed);

}  // namespace raft::service
