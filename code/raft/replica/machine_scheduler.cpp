#include "raft/replica/machine_scheduler.h"

#include <algorithm>
#include <cstdint>
#include <span>
#include <string>
#include <utility>

namespace raft::net {

using WorkKind = MachineWork::Kind;

// ---- Choosing a batch

// Callbacks and calls take turns, because each can keep producing work for itself.
std::optional<WorkKind> MachineScheduler::next() const {
  if (running_) return std::nullopt;
  if (pending_.has_callbacks() && !ran_callbacks_) return WorkKind::callbacks;
  if (const auto call = next_call()) return call;
  return pending_.has_callbacks() ? std::optional(WorkKind::callbacks) : std::nullopt;
}

std::optional<WorkKind> MachineScheduler::next_call() const {
  if (leadership_has_changed()) return WorkKind::leadership;
  if (replica_.stopped()) return std::nullopt;
  if (replica_.server.snapshot_to_restore()) return WorkKind::restore;
  if (snapshots_.is_due()) return WorkKind::snapshot;
  if (has_entries() || reads_.has_queries()) return WorkKind::apply;
  return std::nullopt;
}

bool MachineScheduler::leadership_has_changed() const {
  const bool leads =
      replica_.leads() && replica_.applied_term() == replica_.term() && !replica_.stopped();
  return leading_in_ != (leads ? std::optional(replica_.term()) : std::nullopt);
}

bool MachineScheduler::has_entries() const {
  return !replica_.server.to_apply().empty() && !backlog_.is_delayed();
}

bool MachineScheduler::take(MachineWork& work) {
  const auto kind = next();
  if (!kind) return false;
  work.kind = *kind;
  if (*kind == WorkKind::callbacks) pending_.take_callbacks(work.callbacks);
  if (*kind == WorkKind::apply) {
    if (has_entries()) take_entries(work);
    reads_.take_queries(queries_per_batch_.get(), work.queries);
  }
  if (*kind == WorkKind::restore) {
    work.snapshot = replica_.server.latest_snapshot();
    replica_.server.keep_snapshot_file();
  }
  if (*kind == WorkKind::leadership) {
    work.leads = !leading_in_;
    leading_in_ = work.leads ? std::optional(replica_.term()) : std::nullopt;
  }
  ran_callbacks_ = *kind == WorkKind::callbacks;
  running_ = true;
  backlog_.set_busy_since(replica_.now);
  return true;
}

// The log can change during the batch. A copy of an entry shares the bytes of its command.
void MachineScheduler::take_entries(MachineWork& work) {
  const std::span<const Entry> ready = replica_.server.to_apply();
  auto batch = ready.first(std::min(ready.size(), entries_per_batch_.get()));
  // A new leader's machine learns that it leads before the first command of its term.
  if (replica_.leads() && !leading_in_) {
    const auto no_op = std::ranges::find(batch, replica_.term(), &Entry::term);
    if (no_op != batch.end()) batch = {batch.begin(), no_op + 1};
  }
  work.first_index = replica_.applied_index().next();
  work.entries.assign(batch.begin(), batch.end());
  applicable_ = replica_.server.applicable_index();
}

void MachineScheduler::BatchSize::update(std::size_t given, std::size_t done) {
  if (done < given || done == size_) size_ = std::clamp<std::size_t>(2 * done, 16, 8192);
}

// ---- Its results

void MachineScheduler::finish(MachineWork& work) {
  running_ = false;
  backlog_.set_busy_since(std::nullopt);
  if (work.kind == WorkKind::snapshot && work.view) {
    snapshots_.begin(std::exchange(work.view, nullptr), backlog_.stalled());
    backlog_.interrupted();
  }
  if (!replica_.stopped()) {
    if (work.machine.version != replica_.machine.version) {
      replica_.log("version " + std::to_string(work.machine.version) +
                   " of the state machine is in effect");
    }
    replica_.machine = work.machine;
    if (work.kind == WorkKind::restore && !work.failure) finish_restore(work);
    if (!work.results.empty()) finish_entries(work);
    reads_.finish_queries(work.queries, work.answers);
    queries_per_batch_.update(work.queries.size(), work.answers.size());
  }
  if (const auto failure = std::exchange(work.failure, std::nullopt)) {
    LogIndex entry = replica_.applied_index();
    if (work.kind == WorkKind::apply) entry = entry.next();
    if (work.kind == WorkKind::restore) entry = work.snapshot.last.index;
    replica_.fail(*failure + " at entry " + to_string(entry));
  }
  work.entries.clear();
  work.results.clear();
  work.checksums.clear();
  work.queries.clear();
  work.answers.clear();
}

void MachineScheduler::finish_entries(MachineWork& work) {
  const std::size_t count = work.results.size();
  LogPosition last{.index = replica_.applied_index()};
  std::uint64_t commands = 0;
  for (std::size_t i = 0; i < count; ++i) {
    const EntryKind kind = work.entries[i].kind;
    if (kind == EntryKind::command || kind == EntryKind::extension) ++commands;
    last = {work.entries[i].term, last.index.next()};
    proposals_.applied(last, std::move(work.results[i]));
  }
  comparison_.applied(work.checksums);
  entries_per_batch_.update(work.entries.size(), count);
  backlog_.applied({commands, work.apply_start, work.apply_end, last.index < applicable_});
  replica_.applied(last);
}

void MachineScheduler::finish_restore(const MachineWork& work) {
  replica_.server.release_snapshot_file();
  proposals_.restored(work.snapshot.last.index);
  comparison_.restored(work.snapshot.last.index);
  replica_.applied(work.snapshot.last);
  backlog_.interrupted();
}

}  // namespace raft::net
