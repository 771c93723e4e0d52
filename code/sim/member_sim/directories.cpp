// The directories of an Environment's machines, and their announcements. A real connection delivers
// an announcement ahead of its frames, so here each message carries one.

#include <memory>
#include <utility>

#include "sim/member_sim/environment.h"

namespace raft::member_sim {

void Environment::swap_directory(Machine& machine, Directory& other) {
  crash(machine, /*power_failure=*/false);
  std::swap(machine.disk, other.disk);
  std::swap(machine.records, other.records);
  directories_swapped_ = true;
}

// A counter serves as well as a random number, and leaves the run's other choices as they are.
coordination::Admission::Settings Environment::admission_settings(Machine& machine) {
  coordination::Incarnations& numbers = machine.records.numbers;
  if (!numbers.find(machine.owner())) numbers.set(machine.owner(), ++last_number_);
  const auto store = [&machine](const coordination::DirectoryRecords& records) {
    machine.records = records;
    return std::expected<void, std::string>();
  };
  return {.stored = machine.records, .start = ++last_number_, .store = store};
}

SentAnnouncement Environment::announce(Machine& from, const Machine& to) {
  SentAnnouncement& latest = from.announced[to.id];
  if (!latest || latest->receiver_run != to.incarnation) {
    latest = std::make_shared<Handshake>(announcement_for(from, to), from.url, from.incarnation,
                                         to.incarnation);
  }
  return latest;
}

// A transport dials every peer and announces itself, even if it has no frame to send.
void Environment::dial_peers(Machine& machine) {
  for (Machine* const peer : machines_) {
    if (peer == &machine || !peer->running || !machine.has_route_to(*peer)) continue;
    const SentAnnouncement sent = announce(machine, *peer);
    if (peer->admitted[machine.id] == sent) continue;
    for (const Transit transit : draw_transits(1)) {
      transmit(machine, *peer, transit, 0,
               [this, &machine, sent, peer] { admit(machine, sent, *peer); });
    }
  }
}

bool Environment::admit(Machine& from, SentAnnouncement sent, Machine& to) {
  const bool sender_runs = from.incarnation == sent->sender_run;
  // A frame reaches a restarted peer only on a new connection. Raft must survive one that comes
  // from nowhere too, but only the new handshake can tell a copy what it has acknowledged.
  if (sent->receiver_run != to.incarnation) {
    if (sender_runs) sent = announce(from, to);
    if (!sender_runs && directories_swapped_) return false;
  }
  if (to.admitted[from.id] == sent) return true;
  const auto admitted = check_peer(from, *sent, to);
  if (admitted) {
    to.admitted[from.id] = std::move(sent);
    return true;
  }
  // A late announcement of an earlier run lacks the later starts, but its rejection reaches nobody.
  if (!sender_runs || !admitted.error().contains("directory")) return false;
  if (!directories_swapped_) {
    report_.fail(now(), Guarantee::recovery,
                 fmt::format("{} rejected {}, although no directory was replaced: {}", to.name,
                             from.name, admitted.error()));
  }
  after(between(settings_.min_latency, settings_.max_latency),
        [this, &from, &to, run = from.incarnation, reason = admitted.error()] {
          post(from, run, [this, &from, &to, reason] { rejected_by(from, to, reason); });
        });
  return false;
}

void Environment::stop_refused(Machine& machine, const std::string& reason) {
  note("{} stops: {}", machine.name, reason);
  ++machine.refusals;
  if (!directories_swapped_) {
    report_.fail(
        now(), Guarantee::recovery,
        fmt::format("{} stopped, although no directory was replaced: {}", machine.name, reason));
  }
  stop(machine);
}

}  // namespace raft::member_sim
