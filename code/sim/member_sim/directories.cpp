// The directories of an Environment's machines, and the check of their incarnation numbers. A real
// connection delivers the numbers ahead of its frames, so here each message carries them.

#include <memory>
#include <utility>

#include "sim/member_sim/bugs.h"
#include "sim/member_sim/environment.h"

namespace raft::member_sim {

using coordination::Incarnations;

void Environment::swap_directory(Machine& machine, Directory& other) {
  crash(machine, /*power_failure=*/false);
  std::swap(machine.disk, other.disk);
  std::swap(machine.known, other.known);
  directories_swapped_ = true;
}

// A counter serves as well as a random number, and leaves the run's other choices as they are.
void Environment::draw_incarnation(Machine& machine) {
  if (machine.known) return;
  Incarnations own;
  own.set(machine.incarnation_key(), ++last_number_);
  machine.known = std::make_shared<Incarnations>(std::move(own));
}

bool Environment::admit(Machine& from, const KnownIncarnations& sent, Machine& to) {
  if (to.admitted[from.id] == sent || !rule_enabled("check-incarnations")) return true;
  Incarnations theirs;
  theirs.set(from.incarnation_key(), sent->find(from.incarnation_key()).value_or(0));
  if (rule_enabled("share-incarnations")) theirs = *sent;

  auto merged = to.known->merge(to.incarnation_key(), from.incarnation_key(), theirs);
  if (merged) {
    if (*merged != *to.known) to.known = std::make_shared<Incarnations>(*std::move(merged));
    to.admitted[from.id] = sent;
    return true;
  }
  if (!directories_swapped_) {
    report_.fail(now(), Guarantee::recovery,
                 to.name + " rejected " + from.name + ", although no directory was replaced.");
  }
  using Kind = Incarnations::Conflict::Kind;
  if (merged.error().kind == Kind::peer_replaced) stop_replaced(from, sent);
  if (merged.error().kind == Kind::self_replaced) stop_replaced(to, to.known);
  return false;
}

// The machine may have another directory by the time that the rejection arrives.
void Environment::stop_replaced(Machine& machine, const KnownIncarnations& known) {
  after(between(settings_.min_latency, settings_.max_latency), [this, &machine, known] {
    const Incarnations::Member self = machine.incarnation_key();
    if (!machine.running || machine.known->find(self) != known->find(self)) return;
    note("{} stops, because a peer has met it with another directory", machine.name);
    crash(machine, /*power_failure=*/false);
  });
}

}  // namespace raft::member_sim
