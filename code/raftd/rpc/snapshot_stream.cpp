#include "raftd/rpc/snapshot_stream.h"

#include <cstdint>
#include <string>
#include <utility>
#include <variant>

#include "raftd/rpc/current_backup.h"
#include "raftd/rpc/services.h"

namespace raft::service {
namespace {

// After UNAVAILABLE, etcdctl would repeat the call forever, and never show the reason.
grpc::Status backup_failure(const member::Response& failed, bool local, bool require_leader) {
  const store::Error error = failed.result.error();
  if (error == store::Error::unfounded) {
    return {grpc::StatusCode::FAILED_PRECONDITION, failed.message};
  }
  const bool unconfirmed =
      error == store::Error::timeout || (error == store::Error::no_leader && !require_leader);
  if (local || !unconfirmed) return status_of(error);
  return {grpc::StatusCode::FAILED_PRECONDITION, backup_not_current};
}

}  // namespace

SnapshotStream::SnapshotStream(Backend& backend, ClientCall& call)
    : runtime_(backend.runtime()), stop_(backend.streams_stop_token()), call_(call) {
  if (call.refused()) {
    call_.finish(*this, status_of(store::Error::too_many_requests));
    return;
  }
  const auto option = call.client_metadata().find(local_backup_key);
  const bool local = option != call.client_metadata().end() && option->second == "true";
  const member::RequestContext context = backend.context_of(call);
  const bool require_leader = context.require_leader;
  const auto start = [this, local, require_leader](const member::Response& done) {
    if (!done.result) return call_.finish(*this, backup_failure(done, local, require_leader));
    bytes_.emplace(*std::get<member::Backup>(*done.result));
    set_header(done.header, *response_.mutable_header());
    response_.set_version(interface_version);
    write_next();
  };
  runtime_.submit(member::BackupRequest{.local = local}, context, start);
}

// The last message is the digest of the others.
void SnapshotStream::write_next() {
  if (stop_.stop_requested()) return call_.finish(*this, status_of(store::Error::stopped));
  constexpr std::uint64_t chunk_bytes = 256 << 10;
  std::string chunk = bytes_->next(chunk_bytes);
  const bool last = chunk.empty();
  response_.set_blob(last ? digest_.digest() : std::move(chunk));
  response_.set_remaining_bytes(last ? 0 : bytes_->left() + Sha256::size);
  call_.count_sent(response_.ByteSizeLong());
  StartWrite(&response_);
}

void SnapshotStream::OnWriteDone(bool ok) {
  if (!ok) return call_.finish(*this, grpc::Status::CANCELLED);
  if (response_.remaining_bytes() == 0) return call_.finish(*this, grpc::Status::OK);
  digest_.add(response_.blob());
  runtime_.post([this](member::Member&) { write_next(); });
}

void SnapshotStream::OnDone() {
  runtime_.post([this](member::Member&) { delete this; });
}

}  // namespace raft::service
