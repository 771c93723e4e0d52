#include "raft/testing/simulation.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <stdexcept>
#include <variant>

#include "raft/replica/errors.h"
#include "raft/replica/replica_membership.h"

namespace raft::testing {
namespace {

bool is_raft_frame(const std::string& frame) {
  return std::holds_alternative<net::RaftFrame>(net::decode_replica_frame(frame).value());
}

}  // namespace

Simulation::Simulation(const ClusterOptions& options, Recording* recording)
    : options_(options), recording_(recording), random_(stirred(options.seed)) {
  if (options.replicas < 1 || options.replicas > ServerId::highest) {
    throw std::logic_error("set `replicas` to a number from 1 to 64");
  }
  while (size() < options.replicas) add_process();
}

// ---- The processes

SimulatedProcess& Simulation::process(net::ReplicaId id) {
  if (id >= 1 && id <= size()) return processes_[id - 1];
  throw std::logic_error("the test cluster has no replica " + std::to_string(id) +
                         "; its IDs are 1 to " + std::to_string(size()));
}

net::ReplicaId Simulation::add_process() {
  return processes_.emplace_back(size() + 1, options_, random_.split()).id();
}

net::ReplicaCore* Simulation::core_of(net::ReplicaId id) {
  return id >= 1 && id <= size() ? process(id).core() : nullptr;
}

net::ReplicaId Simulation::leader() {
  for (net::ReplicaId id = 1; id <= size(); ++id) {
    const net::ReplicaStatus status = process(id).status();
    if (status.leader != id || !status.entries_behind) continue;
    const auto follows = [&](const auto& member) {
      if (core_of(member.first) == nullptr || !can_reach(id, member.first)) return false;
      const net::ReplicaStatus theirs = process(member.first).status();
      return theirs.leader == id && theirs.term == status.term;
    };
    const auto followers = static_cast<std::size_t>(std::ranges::count_if(status.members, follows));
    if (2 * followers > status.members.size()) return id;
  }
  return 0;
}

void Simulation::check_between_ticks() const {
  if (!in_tick_) return;
  throw std::logic_error("a callback must not let time pass, or start or stop a replica");
}

void Simulation::start(net::ReplicaId id, MachineFactory upgrade) {
  check_between_ticks();
  process(id).start(std::move(upgrade));
  record_node(id);
}

void Simulation::stop(net::ReplicaId id) {
  check_between_ticks();
  net::ReplicaCore* const core = process(id).core();
  if (core == nullptr) return;
  core->shut_down("the replica has stopped");
  while (!core->stopped()) tick();
  crash(id, /*loses_power=*/false);
}

void Simulation::crash(net::ReplicaId id, bool loses_power) {
  check_between_ticks();
  if (process(id).core() != nullptr) record(id, Recording::Crashed{});
  process(id).crash(loses_power);
  links_.erase(id);
  for (auto& [peer, links] : links_) {
    if (links.contains(id) && std::exchange(links[id], {}).connected)
      core_of(peer)->disconnected(id);
  }
  std::erase_if(packets_, [&](const auto& entry) {
    const Packet& packet = entry.second;
    if (packet.to == id && packet.number != 0) record(id, Recording::Lost{packet.number});
    return packet.to == id;
  });
}

// ---- Time

void Simulation::tick() {
  check_between_ticks();
  in_tick_ = true;
  now_ += tick_length;
  while (!packets_.empty() && packets_.begin()->first <= now_) {
    deliver(packets_.extract(packets_.begin()).mapped());
  }
  for (net::ReplicaId id = 1; id <= size(); ++id) {
    net::ReplicaCore::Outputs* const out = process(id).tick();
    if (out == nullptr) continue;
    record_node(id);
    update_links(id, *out);
    send(id, out->frames);
    send(id, out->responses);
  }
  in_tick_ = false;
}

bool Simulation::run_until(const std::function<bool()>& condition,
                           std::chrono::milliseconds limit) {
  for (const auto start = now_; !condition(); tick()) {
    if (now_ - start >= limit) return false;
  }
  return true;
}

net::Result Simulation::call(net::ReplicaId id, net::Request request) {
  if (in_tick_) {
    return net::rejection(net::Cause::invalid,
                          "a blocking call on the replica's own thread would deadlock; pass a "
                          "callback instead");
  }
  // An exception from another callback can end this call before its result.
  const auto result = std::make_shared<std::optional<net::Result>>();
  process(id).submit(std::move(request), [result](net::Result own) { *result = std::move(own); });
  while (!*result) tick();
  return **result;
}

// ---- The network

void Simulation::partition(const std::vector<net::ReplicaId>& group) {
  ServerSet slots;
  for (const net::ReplicaId id : group) slots.add(net::slot_of(process(id).id()));
  if (!partitioned_.empty() || !group.empty()) record(0, Recording::Partitioned{slots});
  partitioned_ = {group.begin(), group.end()};
}

bool Simulation::can_reach(net::ReplicaId from, net::ReplicaId to) const {
  return partitioned_.contains(from) == partitioned_.contains(to);
}

// A handshake takes no time, and so an announcement arrives before the frames that follow it.
void Simulation::update_links(net::ReplicaId id, net::ReplicaCore::Outputs& out) {
  net::ReplicaCore& core = *core_of(id);
  std::map<net::ReplicaId, Link>& links = links_[id];
  if (const auto routes = std::exchange(out.peers, std::nullopt)) {
    std::erase_if(links, [&](const auto& link) { return !routes->contains(link.first); });
    for (const auto& [peer, addresses] : *routes) links.try_emplace(peer);
  }
  const bool has_news = std::exchange(out.announce, false);
  for (auto& [peer, link] : links) {
    if (has_news) link.announced = false;
    if (link.announced || core_of(peer) == nullptr || !can_reach(id, peer)) continue;
    const auto admitted = core_of(peer)->admit({id, address_of(id), core.announcement_for(peer)});
    link = {admitted.has_value(), admitted.has_value()};
    if (!admitted) {
      core.disconnected(peer, admitted.error());
      continue;
    }
    const bool is_old = old_releases.contains(id) || old_releases.contains(peer);
    core.connected(peer, is_old ? coordination::numbers_version : net::extended_protocol);
  }
}

void Simulation::send(net::ReplicaId from, net::ReplicaCore::Frames& frames) {
  const std::map<net::ReplicaId, Link>& links = links_[from];
  for (auto& [to, frame] : frames) {
    if (!links.contains(to) || !links.at(to).announced) continue;
    Packet packet{from, to, std::move(frame)};
    if (recording_ != nullptr && is_raft_frame(packet.frame)) {
      packet.number = ++recording_->messages;
      record(from, Recording::Sent{packet.number, to, packet.frame});
    }
    packets_.emplace(now_ + random_.between(1, 2) * tick_length, std::move(packet));
  }
  frames.clear();
}

void Simulation::deliver(const Packet& packet) {
  if (!can_reach(packet.from, packet.to) || random_.between(1, 100) <= loss_percent_) {
    if (packet.number != 0) record(packet.to, Recording::Lost{packet.number});
    return;
  }
  if (packet.number != 0) record(packet.to, Recording::Delivered{packet.number});
  ensure(core_of(packet.to)->receive(packet.from, packet.frame), "a well-formed frame");
  if (packet.number != 0) record_node(packet.to);
}

void Simulation::record(net::ReplicaId id, Recording::What what) {
  if (recording_ != nullptr) recording_->events.push_back({now_, id, std::move(what)});
}

void Simulation::record_node(net::ReplicaId id) {
  if (recording_ != nullptr && core_of(id) != nullptr)
    recording_->add_node(now_, id, core_of(id)->node());
}

}  // namespace raft::testing
