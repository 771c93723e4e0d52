#include "raft/replica/upgrades.h"

#include <algorithm>
#include <array>

#include "raft/wire/extension.h"

namespace raft::net {
namespace {

std::string name_of(ReplicaId id) { return "replica " + std::to_string(id); }

Upgrades::Obstacle needs_new_library(ReplicaId id, const std::string& feature) {
  return {name_of(id) + " runs release 0.9 of the library, which has no " + feature +
          "; upgrade it first"};
}

}  // namespace

// ---- What the members run

void Upgrades::receive(ReplicaId sender, VersionFrame frame) {
  Peer& peer = peers_[sender];
  peer.version = frame.version;
  peer.is_old = false;
  peer.fresh_until = replica_.now + replica_.timing().election_timeout_min;
}

Upgrades::Peer Upgrades::peer_with(ReplicaId id) const {
  const auto found = peers_.find(id);
  return found != peers_.end() ? found->second : Peer{};
}

void Upgrades::tick() {
  // A new replica has a connection to its leader before it knows the members.
  for (const auto& [id, protocol] : replica_.connections()) {
    Peer& peer = peers_[id];
    if (protocol < extended_protocol) {
      peer = {.version = 0, .is_old = true};
    } else if (replica_.now >= peer.next_frame) {
      replica_.send(id, VersionFrame{replica_.machine.declared_version});
      peer.next_frame = replica_.now + replica_.timing().heartbeat_interval;
    }
  }
  for (auto& [id, peer] : peers_) {
    if (!replica_.is_connected(id)) peer.fresh_until = peer.next_frame = 0;
  }
  raise_version();
}

// ---- Versions

void Upgrades::note_extension() {
  if (appended_.term != replica_.term()) appended_ = {.term = replica_.term()};
}

bool Upgrades::log_is_extended() const {
  return replica_.machine.extended || appended_.term == replica_.term();
}

std::uint32_t Upgrades::version_in_log() const {
  const std::uint32_t appended = appended_.term == replica_.term() ? appended_.version : 0;
  return std::max(replica_.machine.version, appended);
}

bool Upgrades::is_new_cluster() const {
  const auto reaches_machine = [](const Entry& entry) {
    return entry.kind == EntryKind::command || entry.kind == EntryKind::extension;
  };
  const Raft& node = replica_.node();
  return node.snapshot == Snapshot{} && std::ranges::none_of(node.log.entries(), reaches_machine);
}

// A member that is down may come back with an older program, so its last report does not count. A
// founder's does, because the first command would have to wait for it.
std::optional<std::uint32_t> Upgrades::version_of(ReplicaId id, bool is_new) const {
  const Peer peer = peer_with(id);
  return is_new || replica_.now < peer.fresh_until ? peer.version : std::nullopt;
}

void Upgrades::raise_version() {
  held_back_by_.clear();
  const std::uint32_t declared = replica_.machine.declared_version;
  if (declared <= version_in_log()) return;
  const bool is_new = is_new_cluster();
  std::uint32_t lowest = declared;
  for (const ServerId slot : replica_.current_peers()) {
    const std::uint32_t version = version_of(replica_.id_in(slot), is_new).value_or(0);
    if (version < declared) held_back_by_.push_back(replica_.id_in(slot));
    lowest = std::min(lowest, version);
  }
  const bool knows_version = is_new || replica_.applied_term() == replica_.term();
  if (!replica_.leads() || !knows_version || lowest <= version_in_log()) return;
  const std::array entry{wire::encode(wire::VersionChange{lowest})};
  if (replica_.server.propose(entry, {}, EntryKind::extension))
    appended_ = {replica_.term(), lowest};
}

// ---- What must wait

std::optional<Upgrades::Obstacle> Upgrades::obstacle_to(const Request& request) const {
  const bool has_id = !request.request_id.empty();
  if (!replica_.leads()) {
    if (!has_id && !is_transfer(request)) return std::nullopt;
    const ReplicaId leader = replica_.leader();
    if (!replica_.is_connected(leader) || replica_.speaks(leader, extended_protocol)) {
      return std::nullopt;
    }
    return needs_new_library(leader, has_id ? "request IDs" : "transfers on request");
  }
  if (request.kind != Request::Kind::propose) return std::nullopt;
  if (auto obstacle = obstacle_to_first_command()) return obstacle;
  return has_id && !log_is_extended() ? obstacle_to_first_id() : std::nullopt;
}

// A new cluster starts at its founders' lowest version, so that entry must come first.
std::optional<Upgrades::Obstacle> Upgrades::obstacle_to_first_command() const {
  if (replica_.machine.declared_version == 0 || !is_new_cluster()) return std::nullopt;
  std::string reason = "the cluster's first version is not in the log yet";
  for (const ServerId slot : replica_.current_peers()) {
    const auto version = peer_with(replica_.id_in(slot)).version;
    if (version == 0U) return std::nullopt;
    if (version) continue;
    reason = "a new cluster starts at its founders' lowest version, and " +
             name_of(replica_.id_in(slot)) + " has not reported its own; start it";
  }
  return Obstacle{reason, /*may_pass=*/true};
}

std::optional<Upgrades::Obstacle> Upgrades::obstacle_to_first_id() const {
  // The entries that we have yet to apply may show that request IDs are in use.
  const bool is_certain = replica_.applied_term() == replica_.term();
  std::optional<Obstacle> found;
  for (const ServerId slot : replica_.current_peers()) {
    const ReplicaId id = replica_.id_in(slot);
    const Peer peer = peer_with(id);
    if (peer.is_old && is_certain) return needs_new_library(id, "request IDs");
    if (!peer.is_old && version_of(id, is_new_cluster())) continue;
    found = {"the first request ID needs every member's support, and " + name_of(id) +
                 " has not confirmed it; start that replica, or remove it",
             /*may_pass=*/true};
  }
  return found;
}

std::optional<Upgrades::Obstacle> Upgrades::obstacle_to_joining(ReplicaId id) const {
  if (!log_is_extended()) return std::nullopt;
  const Peer peer = peer_with(id);
  if (peer.is_old && replica_.is_connected(id)) {
    return needs_new_library(id, "request IDs or versions");
  }
  if (replica_.now >= peer.fresh_until) {
    return Obstacle{name_of(id) + " has not reported its version", /*may_pass=*/true};
  }
  if (peer.version >= version_in_log()) return std::nullopt;
  return Obstacle{name_of(id) + " declares version " + std::to_string(peer.version.value_or(0)) +
                  " of the state machine, and version " + std::to_string(version_in_log()) +
                  " is in effect; upgrade it first"};
}

}  // namespace raft::net
