// The network of an Environment. As in raftd and raft::net, each machine sends on connections that
// it has dialed itself, so a wrong address book loses its messages, even if the peer can reach it.

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <utility>
#include <vector>

#include "sim/member_sim/environment.h"

namespace raft::member_sim {

// Other URLs mean a new connection, and so a new introduction.
void Environment::set_routes(Machine& machine, Routes routes) {
  for (Machine* const peer : machines_) {
    const auto route = routes.find(peer->id);
    if (route == routes.end()) continue;
    const auto old = machine.routes.find(peer->id);
    if (old == machine.routes.end() || *old != *route) machine.announced.erase(peer->id);
  }
  machine.routes = std::move(routes);
}

std::vector<Environment::Transit> Environment::draw_transits(unsigned copies, std::size_t bytes) {
  const bool degraded = now() < faults_until_;
  std::vector<Transit> transits;
  const auto add_transit = [&](Millis delay) {
    const bool lost = degraded && chance(faults_.lost);
    const Millis latency = between(settings_.min_latency, settings_.max_latency);
    transits.push_back({.delay = delay + latency, .lost = lost, .bytes = bytes});
  };
  if (degraded && chance(faults_.duplicated)) {
    ++report_.coverage["messages duplicated"];
    add_transit(between({}, faults_.max_delay));
  }
  Millis delay{0};
  if (degraded && chance(faults_.delayed)) {
    ++report_.coverage["messages delayed"];
    delay = between({}, faults_.max_delay);
  }
  for (; copies > 0; --copies) add_transit(delay);
  return transits;
}

void Environment::transmit(Machine& from, Machine& to, Transit transit, MessageId traced,
                           Scheduler::Task receive) {
  if (settings_.bandwidth != 0) transit.delay = occupy_link(from, to, transit);
  after(transit.delay, [this, &from, &to, traced, transit, receive = std::move(receive),
                        runs = std::pair(from.incarnation, to.incarnation)]() mutable {
    const bool was_reset =
        settings_.bandwidth != 0 && runs != std::pair(from.incarnation, to.incarnation);
    if (transit.lost || was_reset) return lose(to, traced, trace::LossReason::lost);
    if (now() < cut_until(from, to)) return lose(to, traced, trace::LossReason::cut);
    if (now() < cut_until(to, from)) ++report_.coverage["messages over one-way links"];
    if (!to.running) return lose(to, traced, trace::LossReason::receiver_down);
    post(to, to.incarnation, std::move(receive));
  });
}

// Queues a message behind the earlier ones, and returns the time until its last byte arrives.
Millis Environment::occupy_link(Machine& from, Machine& to, const Transit& transit) {
  using std::chrono::microseconds;
  constexpr Millis read_interval{10};
  Link& link = links_[{from.id, to.id}];
  const microseconds start = std::max<microseconds>(now(), link.busy_until);
  link.busy_until = start + microseconds(transit.bytes * 1'000'000 / settings_.bandwidth);
  bytes_sent_ += transit.bytes;

  const Millis first_byte =
      std::max(link.last_arrival, std::chrono::floor<Millis>(start) + transit.delay);
  link.last_arrival =
      std::max(first_byte, std::chrono::floor<Millis>(link.busy_until) + transit.delay);
  for (Millis at = first_byte; at < link.last_arrival; at += read_interval) {
    after(at - now(), [this, &from, &to, sender = from.incarnation, receiver = to.incarnation] {
      if (from.incarnation != sender || now() < cut_until(from, to)) return;
      post(to, receiver, [this, &from, &to] {
        if (to.admitted[from.id]) receiving(to, from);
      });
    });
  }
  return link.last_arrival - now();
}

void Environment::report_busy_links(Machine& machine) {
  for (const Machine* const peer : machines_) {
    const auto link = links_.find({machine.id, peer->id});
    // A socket takes a small message at once.
    if (link != links_.end() && link->second.busy_until > now() + Millis(10)) {
      sending(machine, *peer);
    }
  }
}

void Environment::lose(const Machine& to, MessageId traced, trace::LossReason reason) {
  ++report_.coverage["messages lost"];
  if (traced != 0) record(to, trace::Lost{traced, reason});
}

Millis Environment::cut_until(const Machine& from, const Machine& to) const {
  const auto found = cuts_.find({from.id, to.id});
  return found == cuts_.end() ? Millis(0) : found->second;
}

void Environment::cut(const Machine& from, const Machine& to, Millis duration) {
  if (&from == &to) return;
  ++report_.coverage["links cut"];
  cuts_[{from.id, to.id}] = std::max(cut_until(from, to), now() + duration);
  report_.record(now(), {}, trace::LinkCut{from.slot(), to.slot()});
  after(duration, [this, &from, &to] {
    if (now() != cut_until(from, to)) return;
    report_.record(now(), {}, trace::LinkMended{from.slot(), to.slot()});
  });
}

void Environment::degrade(const NetworkFaults& faults, Millis duration) {
  faults_ = faults;
  faults_until_ = now() + duration;
  network_sound_since_ = std::max(network_sound_since_, faults_until_ + faults.max_delay);
}

Millis Environment::connected_since(const Machine& a, const Machine& b) const {
  return std::max({network_sound_since_, cut_until(a, b), cut_until(b, a)});
}

}  // namespace raft::member_sim
