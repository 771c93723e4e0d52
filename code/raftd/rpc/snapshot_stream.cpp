#include "raftd/rpc/snapshot_stream.h"

#include <cstdint>
#include <string>
#include <utility>
#include <variant>

#include "raftd/rpc/services.h"

namespace raft::service {

SnapshotStream::SnapshotStream(Backend& backend, ClientCall& call)
    : runtime_(backend.runtime()), stop_(backend.streams_stop_token()), call_(call) {
  if (call.refused()) {
    call_.finish(*this, status_of(store::Error::too_many_requests));
    return;
  }
  runtime_.submit(member::BackupRequest{}, backend.context_of(call),
                  [this](const member::Response& done) {
                    if (!done.result) return call_.finish(*this, status_of(done.result.error()));
                    bytes_.emplace(*std::get<member::Backup>(*done.result));
                    set_header(done.header, *response_.mutable_header());
                    response_.set_version(interface_version);
                    write_next();
                  });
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
