#include "sim/explorer/whole_actor.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>
#include <variant>

#include "raft/storage/disk.h"

namespace raft {
namespace {

// There is no time, and nothing is left to chance.
constexpr VirtualTime now{0};

void work(Driver& driver) {
  Random random(1);
  driver.work(now, random);
}

void let_end(Driver& driver, unsigned operations) {
  driver.set_disk({.stuck = true, .stuck_after = operations}, now);
  if (operations > 0) work(driver);
}

// What the stage does for the invariants (simulation/stage_judge.cpp).
std::optional<Violation> judge(Driver& driver, Invariants& invariants) {
  while (driver.next_happened()) {
  }
  while (const auto step = driver.next_durable()) {
    if (step->found) {
      if (auto violation = invariants.check_restart(*step->found)) return violation;
    }
    if (auto violation = invariants.check(step->after, step->happened, step->log)) return violation;
  }
  return std::nullopt;
}

bool syncs(const storage::DiskOperation& operation) {
  return std::holds_alternative<storage::Sync>(operation.work) ||
         std::holds_alternative<storage::SyncDirectory>(operation.work);
}

}  // namespace

WholeActor::WholeActor(std::unique_ptr<Driver> driver) : Actor(driver->view()) {
  let_end(*driver, 0);
  driver_ = std::move(driver);
}

// ---- what can happen to it

Actor::Next WholeActor::take(const Input& input, Wake& wake) const {
  auto driver = driver_->clone();
  if (const auto* proposal = std::get_if<Propose>(&input)) {
    driver->request({}, proposal->commands.front());
  } else {
    driver->step(input);
  }
  if (in_vain(input, driver->answer_to({}))) return nullptr;
  return after(std::move(driver), wake);
}

Actor::Next WholeActor::restart(const NodeType&, const Setup& setup, unsigned operations,
                                Wake& wake) const {
  auto driver = driver_->clone();
  let_end(*driver, operations);
  Random nothing_tears(1);
  driver->crash(nothing_tears);
  const bool started = driver->start(setup).has_value();
  wake.violation = wake.invariants().check_promises(id(), driver->forgotten());
  return started && !wake.violation ? after(std::move(driver), wake) : nullptr;
}

Actor::Next WholeActor::end_operations(unsigned operations, Wake& wake) const {
  auto driver = driver_->clone();
  let_end(*driver, operations);
  return after(std::move(driver), wake);
}

Actor::Next WholeActor::make_snapshot(Wake& wake) const {
  auto driver = driver_->clone();
  return driver->make_snapshot() ? after(std::move(driver), wake) : nullptr;
}

Actor::Next WholeActor::read(Ticket ticket, Wake& wake) const {
  auto driver = driver_->clone();
  driver->read(ticket, explored_key, ReadPolicy::verified);
  return after(std::move(driver), wake);
}

// Does what can be done now, as the stage would (simulation/stage.cpp).
Actor::Next WholeActor::after(std::unique_ptr<Driver> driver, Wake& wake) const {
  do {
    work(*driver);
    wake.violation = judge(*driver, wake.invariants());
    if (wake.violation) return nullptr;
    Deeds deeds;
    driver->perform(deeds);
    std::ranges::move(deeds.messages, std::back_inserter(wake.messages));
    for (const Reply& reply : deeds.replies) {
      if (reply.ticket == Ticket{}) continue;  // of a write
      const auto* executed = std::get_if<Executed>(&reply.outcome);
      wake.reads.push_back({reply.ticket.number, driver->applied(),
                            executed ? std::optional(executed->result) : std::nullopt});
    }
  } while (driver->go_on());
  const Snapshot* snapshot = driver->view().snapshot;
  // A server can apply an entry before the step that committed it has been checked.
  const auto checked = [&] {
    return !driver->waits_for_disk() || wake.invariants().committed(driver->applied());
  };
  if (snapshot && *snapshot != Snapshot{} && checked()) {
    wake.violation = wake.invariants().check_state(id(), driver->applied(), driver->store());
  }
  auto next = std::make_shared<const WholeActor>(std::move(driver));
  const bool same = next->digest(wake.own_names(), true) == digest(wake.own_names(), true);
  return same && wake.messages.empty() ? nullptr : next;
}

// ---- looking

// So many operations end next without the server hearing of any.
unsigned WholeActor::unheard() const {
  if (unheard_) return *unheard_;
  const Relabelling names;
  const std::uint64_t before = driver_->digest(names, false);
  const std::size_t asked = driver_->asked_of_disk().size();
  const auto driver = driver_->clone();
  unsigned ended = 0;
  while (ended < asked) {
    let_end(*driver, 1);
    if (driver->digest(names, false) != before) break;
    ++ended;
  }
  unheard_ = ended;
  return ended;
}

unsigned WholeActor::hears_after() const {
  return unheard() < driver_->asked_of_disk().size() ? unheard() + 1 : 0;
}

std::vector<unsigned> WholeActor::crash_points() const {
  std::vector<unsigned> points{0};
  const std::span<const storage::DiskOperation> asked = driver_->asked_of_disk();
  for (unsigned ended = 1; ended <= unheard(); ++ended) {
    if (syncs(asked[ended - 1])) points.push_back(ended);
  }
  return points;
}

Term WholeActor::earliest(bool may_crash) const {
  if (!may_crash) return term();
  if (!term_on_disk_) {
    const auto saved = driver_->on_disk();
    term_on_disk_ = saved ? saved->term_and_vote.current_term : Term{};
  }
  return std::min(term(), *term_on_disk_);
}

std::uint64_t WholeActor::look(bool with_disk) const {
  return digest_of_all(Relabelling::seen_by(id()), with_disk);
}

std::uint64_t WholeActor::digest(const Permutation& permutation, bool with_disk) const {
  return (with_disk ? digests_with_disk_ : digests_)
      .get(permutation, [&](const Relabelling& names) { return digest_of_all(names, with_disk); });
}

// If the power will not fail, the disk decides only when the server hears of which operation.
std::uint64_t WholeActor::digest_of_all(const Relabelling& names, bool with_disk) const {
  Digest digest;
  digest.add(driver_->digest(names, with_disk));
  for (const storage::DiskOperation& one : driver_->asked_of_disk()) digest.add(one.number);
  return stirred(digest.value());
}

}  // namespace raft
