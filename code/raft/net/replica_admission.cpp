#include "raft/net/replica_admission.h"

#include <filesystem>
#include <system_error>
#include <utility>

#include "raft/core/checksum.h"
#include "raft/net/address.h"
#include "raft/net/replica_files.h"
#include "raft/net/replica_membership.h"
#include "raft/storage/encoding.h"

namespace raft::net {
namespace {

// The dialer recognizes this text, so it is part of the protocol.
constexpr const char* met_with_another_directory = "it has met this replica with another directory";
constexpr const char* started_with_another_directory =
    "it was started with another directory than before, and has stopped";

Incarnations::Member incarnation_key(ReplicaId id) { return {slot_of(id), id}; }

std::string describe_two_histories(Incarnations::Member member) {
  if (member == Incarnations::origin) {
    return "it has another history, from another cluster or recovery with the same cluster_name. "
           "Both keep their logs. A replica that is added needs an empty directory";
  }
  return "it has another history, in which replica " + std::to_string(member.id) +
         " ran with another directory. Both keep their logs. Choose one history, and replace the "
         "replicas that have the other";
}

}  // namespace

std::expected<ReplicaAdmission, std::string> ReplicaAdmission::open(const ReplicaOptions& options,
                                                                    const Configuration& initial,
                                                                    storage::FileDisk root) {
  const std::uint32_t checksum = crc32c(raft::encode(initial.roster));
  const Incarnations::Member self = incarnation_key(options.id);
  // Founders derive their origin, because they start separately. A recovery has stored its own.
  auto file = IncarnationsFile::open({.self = self, .origin = checksum}, std::move(root));
  if (!file) return std::unexpected(options.directory + ": " + file.error());
  const bool recovered = checksum != 0 && file->known().find(Incarnations::origin) != checksum;
  if (options.join && recovered && !file->known().knows_peers(self)) {
    return std::unexpected(options.directory +
                           ": recover_cluster() made this directory a cluster of its own, so it "
                           "cannot join another. To join, use an empty directory. To run the "
                           "recovered cluster, set join to false");
  }
  return ReplicaAdmission(options, checksum, *std::move(file));
}

ReplicaAdmission::ReplicaAdmission(const ReplicaOptions& options, std::uint32_t initial_checksum,
                                   IncarnationsFile incarnations)
    : owner_(owner_of(options)),
      address_(options.members.at(options.id)),
      directory_(options.directory),
      initial_checksum_(initial_checksum),
      incarnations_(std::move(incarnations)) {}

std::string ReplicaAdmission::hello_payload() const {
  std::string payload;
  storage::Encoder(payload).u32(initial_checksum_);
  return payload + address_;
}

std::expected<std::string, std::string> ReplicaAdmission::admit(const Inbound& inbound) {
  const Hello& hello = inbound.hello;
  if (hello.cluster != owner_.cluster) return std::unexpected("it belongs to another cluster");
  if (hello.receiver != owner_.member) {
    return std::unexpected("its address belongs to replica " + std::to_string(owner_.member));
  }
  storage::Decoder payload(hello.payload);
  const std::uint32_t checksum = payload.u32();
  if (hello.sender == 0 || !parse_address(payload.rest())) {
    return std::unexpected("malformed handshake");
  }
  if (checksum != 0 && initial_checksum_ != 0 && checksum != initial_checksum_) {
    return std::unexpected(
        "it started with different initial members; a replica that is added later needs the join "
        "option and an empty directory");
  }
  if (const auto checked = check_incarnations(inbound); !checked) {
    return std::unexpected(checked.error());
  }
  return std::string(payload.rest());
}

std::expected<void, std::string> ReplicaAdmission::check_incarnations(const Inbound& inbound) {
  if (stop_reason_) return std::unexpected(started_with_another_directory);
  if (!inbound.incarnations) return {};  // it runs release 0.8
  const auto theirs = Incarnations::decode(*inbound.incarnations);
  if (!theirs) return std::unexpected("malformed handshake");
  const auto admitted = incarnations_.admit(incarnation_key(inbound.hello.sender), *theirs);
  if (admitted) return {};
  const auto& [conflict, disk_error] = admitted.error();
  if (!conflict) return std::unexpected(disk_error);
  switch (conflict->kind) {
    case Incarnations::Conflict::Kind::peer_replaced:
      return std::unexpected(met_with_another_directory);
    case Incarnations::Conflict::Kind::self_replaced:
      note_replaced(inbound.hello.sender);
      return std::unexpected(started_with_another_directory);
    case Incarnations::Conflict::Kind::two_histories:
      break;
  }
  return std::unexpected(describe_two_histories(conflict->member));
}

void ReplicaAdmission::dial_failed(ReplicaId peer, const Failure& failure) {
  if (failure.reason == met_with_another_directory) note_replaced(peer);
}

void ReplicaAdmission::note_replaced(ReplicaId witness) {
  if (stop_reason_) return;
  const std::string peer = "replica " + std::to_string(witness);
  // A relative path would hide the usual cause, a start from another working directory.
  std::error_code error;
  const std::string path = std::filesystem::absolute(directory_, error);
  stop_reason_ = peer + " has met this replica with another directory than " +
                 (error ? directory_ : path) +
                 ". Start it with the one that has its votes and log. If that is lost, remove this "
                 "member and add a new one under a new ID. If this directory is the right one, "
                 "stop and replace " +
                 peer;
}

}  // namespace raft::net
