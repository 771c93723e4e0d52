#include "raft/replica/replica_admission.h"

#include "raft/core/checksum.h"

namespace raft::net {
namespace {

using coordination::Admission;

// The dialer recognizes these two texts, so they are part of the protocol.
constexpr const char* met_with_another_directory = "it has met this replica with another directory";
constexpr const char* met_with_later_directory =
    "it has met this replica with a later state of its directory";

std::string describe_two_histories(Admission::Member member) {
  if (member == coordination::Incarnations::origin) {
    return "it has another history, from another cluster or recovery with the same cluster_name. "
           "Both keep their logs. A replica that is added needs an empty directory";
  }
  return "it has another history, in which replica " + std::to_string(member.id) +
         " ran with another directory. Both keep their logs. Choose one history, and replace the "
         "replicas that have the other";
}

}  // namespace

std::uint32_t initial_checksum(const Configuration& initial) {
  return crc32c(raft::encode(initial.roster));
}

std::string describe(const Admission::Rejection& rejection) {
  using enum Admission::Rejection::Kind;
  switch (rejection.kind) {
    case peer_replaced:
      return met_with_another_directory;
    case peer_outdated:
      return met_with_later_directory;
    case self_refused:
      return "it was started with an empty, old or foreign directory, and has stopped";
    case two_histories:
      return describe_two_histories(rejection.member);
    case disk_error:
      break;
  }
  return rejection.error;
}

std::optional<Admission::Rejection::Kind> parse_rejection(std::string_view reason) {
  if (reason == met_with_another_directory) return Admission::Rejection::Kind::peer_replaced;
  if (reason == met_with_later_directory) return Admission::Rejection::Kind::peer_outdated;
  return std::nullopt;
}

std::string describe(const Admission::Refusal& refusal, const std::string& directory) {
  const std::string peer = "replica " + std::to_string(refusal.peer);
  const std::string remedy =
      ". Start it with the one that has its votes and log. If that is lost, remove this member and "
      "add a new one under a new ID";
  if (refusal.outdated) {
    return directory + " is an old copy: " + peer +
           " has met this replica with a later state of the directory" + remedy;
  }
  return peer + " has met this replica with another directory than " + directory + remedy +
         ". If this directory is the right one, stop and replace " + peer;
}

std::string describe_missing_founders(const std::vector<ReplicaId>& missing) {
  std::string ids;
  for (const ReplicaId id : missing) ids += (ids.empty() ? "" : ", ") + std::to_string(id);
  return (missing.size() == 1 ? "waiting for replica " : "waiting for replicas ") + ids +
         ". A new cluster forms once all of its initial members have connected to each other. If "
         "the cluster is not new, this replica's directory is missing";
}

}  // namespace raft::net
