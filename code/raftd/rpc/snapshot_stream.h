#pragma once
/// @file
/// Streams a backup (raftd/datadir/backup.h) to a client.

#include <optional>
#include <stop_token>

#include "raftd/base/sha256.h"
#include "raftd/datadir/backup.h"
#include "raftd/rpc/backend.h"

namespace raft::service {

/// The reactor of the Snapshot call. It deletes itself.
class SnapshotStream final : public grpc::ServerWriteReactor<etcdserverpb::SnapshotResponse> {
 public:
  SnapshotStream(Backend& backend, ClientCall& call);

 private:
  void write_next();
  void OnWriteDone(bool ok) override;
  void OnDone() override;

  Runtime& runtime_;
  std::stop_token stop_;
  ClientCall& call_;                  // valid until the stream has ended
  std::optional<BackupBytes> bytes_;  // only for the loop's thread
  Sha256 digest_;
  etcdserverpb::SnapshotResponse response_;
};

}  // namespace raft::service
