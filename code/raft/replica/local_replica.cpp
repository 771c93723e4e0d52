#include "raft/replica/local_replica.h"

#include "raft/coordination/change_queue.h"

namespace raft::net {

void LocalReplica::applied(LogPosition last) {
  applied_term_ = last.term;
  server.applied(last.index, server_out);
}

// A leader appends a configuration only after the previous one has committed.
const Configuration& LocalReplica::committed_configuration() const {
  return node().configuration_committed() ? configuration() : node().previous_configuration();
}

bool LocalReplica::is_removed(ReplicaId replica) const {
  return coordination::was_removed(slot_of(replica), {replica}, committed_configuration());
}

ServerSet LocalReplica::current_peers() const {
  const Configuration& latest =
      node().pending_change ? node().pending_change->next : configuration();
  return (latest.everyone() | committed_configuration().everyone()).without(slot());
}

std::chrono::milliseconds LocalReplica::duration_of(std::uint64_t ticks) const {
  return std::chrono::floor<std::chrono::milliseconds>(settings.tick * ticks);
}

std::uint64_t LocalReplica::ticks_for(std::uint32_t milliseconds) const {
  if (milliseconds == 0) return 0;
  return static_cast<std::uint64_t>(std::chrono::milliseconds(milliseconds) / settings.tick) + 1;
}

void LocalReplica::note_role() {
  if (leads() && std::exchange(led_term_, term()) != term()) led_since_ = now;
}

void LocalReplica::stop(std::string reason) {
  if (!stopped_) stopped_ = std::move(reason);
}

void LocalReplica::fail(std::string reason) {
  if (stopped_) return;
  stop(std::move(reason));
  log("stopped: " + stopped_.value_or(""));
}

// ---- The leader

void LocalReplica::step(ReplicaId sender, const Message& message) {
  const auto leadership = [this] { return std::pair(term(), node().known_leader()); };
  const auto before = leadership();
  server.handle(message);
  // The roster may not have the leader yet, or have an uncommitted member in its slot.
  if (leadership() != before && node().known_leader() == slot_of(sender)) leader_ = sender;
  const bool is_from_leader = message.is<AppendEntries>() || message.is<InstallSnapshot>();
  if (is_from_leader && message.term == term()) leader_in_doubt_ = false;
}

ReplicaId LocalReplica::leader() const {
  const auto known = node().known_leader();
  if (!known) return 0;
  if (*known == slot()) return id();
  // A joining or removed replica starts no election, so Raft never makes it forget a dead leader.
  return node().ticks_since_leader > timing().election_timeout_max ? 0 : leader_;
}

// ---- Connections

void LocalReplica::disconnected(ReplicaId peer) {
  versions_.erase(peer);
  if (peer == leader_) leader_in_doubt_ = true;
}

void LocalReplica::keep_connections(const Routes& routes) {
  std::erase_if(versions_, [&](const auto& entry) { return !routes.contains(entry.first); });
}

bool LocalReplica::speaks(ReplicaId peer, std::uint32_t version) const {
  const auto found = versions_.find(peer);
  return found != versions_.end() && found->second >= version;
}

ServerSet LocalReplica::connected_slots() const {
  ServerSet slots;
  for (const auto& [peer, version] : versions_) {
    if (const auto found = find_peer(peer)) slots.add(*found);
  }
  return slots;
}

std::optional<ServerId> LocalReplica::find_peer(ReplicaId replica) const {
  const ServerId own_slot = slot_of(replica);
  const bool known = is_connected(replica) && node().roster().holder(own_slot).value == replica;
  return known ? std::optional(own_slot) : std::nullopt;
}

// ---- Membership

bool LocalReplica::configuration_settled() const {
  return applied_index() >= configuration_index() && !configuration().joint() &&
         !node().pending_change;
}

bool LocalReplica::reconfigure(const Reconfigure& change) {
  const LogIndex before = configuration_index();
  server.handle(change);
  return node().pending_change || configuration_index() != before;
}

}  // namespace raft::net
