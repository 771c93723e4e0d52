#include "raft/net/replica_hello.h"

#include <utility>

#include "raft/replica/address.h"
#include "raft/replica/replica_admission.h"
#include "raft/storage/encoding.h"

namespace raft::net {

std::string hello_payload(const Configuration& initial, std::string_view address) {
  std::string payload;
  storage::Encoder(payload).u32(initial_checksum(initial));
  return payload.append(address);
}

std::expected<ReplicaCore::Peer, std::string> read_hello(const Inbound& inbound,
                                                         const storage::LogOwner& owner,
                                                         const Configuration& initial) {
  const Hello& hello = inbound.hello;
  if (hello.cluster != owner.cluster) return std::unexpected("it belongs to another cluster");
  if (hello.receiver != owner.member) {
    return std::unexpected("its address belongs to replica " + std::to_string(owner.member));
  }
  storage::Decoder payload(hello.payload);
  const std::uint32_t theirs = payload.u32();
  auto announcement = coordination::decode_announcement(inbound.announcement, inbound.version);
  if (hello.sender == 0 || !parse_address(payload.rest()) || !announcement) {
    return std::unexpected("malformed handshake");
  }
  if (const std::uint32_t ours = initial_checksum(initial);
      theirs != 0 && ours != 0 && theirs != ours) {
    return std::unexpected(
        "it started with different initial members. Check that each replica has its own directory. "
        "If members was wrong at a replica's first start, or it should have had the join option, "
        "correct that and give it an empty directory");
  }
  return ReplicaCore::Peer{.id = hello.sender,
                           .address = std::string(payload.rest()),
                           .announcement = *std::move(announcement),
                           .certificate_names = inbound.certificate_names};
}

}  // namespace raft::net
