// What happened in a step is written down, and judged.

#include "sim/simulation/stage.h"

namespace raft {

void Stage::note(std::optional<ServerId> id, const std::optional<Violation>& violation) {
  if (!violation || violation_) return;
  violation_ = violation;
  record(id, trace::Violated{violation->invariant, violation->facts});
}

void Stage::report_occurrences(ServerId id) {
  Server& server = at(id);
  bool members_may_have_changed = false;
  while (const auto happened = server.driver->next_happened()) {
    for (const Occurrence& occurrence : *happened) {
      if (std::holds_alternative<trace::TimedOut>(occurrence)) ++counts_.elections_begun;
      if (const auto* role = std::get_if<trace::RoleChanged>(&occurrence)) {
        if (role->role == RoleName::leader) ++counts_.elections_won;
      }
      members_may_have_changed |= std::holds_alternative<trace::Appended>(occurrence) ||
                                  std::holds_alternative<trace::Truncated>(occurrence) ||
                                  std::holds_alternative<trace::SnapshotInstalled>(occurrence);
      if (const auto* installed = std::get_if<trace::SnapshotInstalled>(&occurrence)) {
        server.new_state = installed->snapshot.last.index;
      }
      if (setup_.record) std::visit([&](const auto& what) { record(id, what); }, occurrence);
    }
  }
  if (!members_may_have_changed) return;
  const View view = server.driver->view();
  if (view.members == server.members) return;
  server.members = view.members;
  record(id, trace::MembersChanged{view.members_since, view.members});
}

static trace::Saved saved_in(const DurableStep& step) {
  trace::Saved saved{step.saved.term_and_vote, step.saved.log_from};
  if (saved.log_from && !step.log) saved.log_to = step.after.last.index;
  if (step.saved.snapshot) saved.log_start = step.after.log_start;
  return saved;
}

// A step that a crash undoes before it is durable has told nobody anything, and breaks nothing. So
// it is judged when it is.
void Stage::judge(ServerId id) {
  while (const auto step = at(id).driver->next_durable()) {
    if (step->saved.needed()) record(id, saved_in(*step));
    if (!setup_.check_invariants) continue;
    if (step->found) note(id, invariants_.check_restart(*step->found));
    if (violation_) return;
    const StateSummary after = step->after;
    const bool reports_first = after.role != RoleName::leader && after.commit_index.value > 0 &&
                               !invariants_.committed(after.commit_index);
    note(id, invariants_.check(after, step->happened, step->log));
    if (violation_) return;
    if (!reports_first) continue;
    for (const ServerId other : servers_) {
      if (summary(other).role == RoleName::leader) invariants_.credit_commits(view(other));
    }
  }
}

void Stage::judge_start(ServerId id) {
  if (!setup_.check_invariants) return;
  note(id, invariants_.check_promises(id, at(id).driver->forgotten()));
}

void Stage::judge_new_state(ServerId id) {
  Server& server = at(id);
  if (violation_ || !server.new_state || server.driver->applied() < *server.new_state) return;
  // A server can apply an entry before the step that committed it has been checked.
  const bool checked = invariants_.committed(server.driver->applied()) != nullptr;
  if (!checked && server.driver->waits_for_disk()) return;
  server.new_state.reset();
  if (!setup_.check_invariants) return;
  note(id, invariants_.check_state(id, server.driver->applied(), server.driver->store()));
}

// A server that breaks a demand does so by what it has done, or has not, for a while.
void Stage::judge_liveness() {
  if (!liveness_ || violation_) return;
  const auto unmet = liveness_->look(*this);
  if (unmet) note(unmet->server, unmet);
}

}  // namespace raft
