// Snapshot Safety: what takes the place of a log is what the log has made.

#include "analysis/invariants/invariants.h"
#include "analysis/rendering/words.h"
#include "analysis/text/readable.h"
#include "raft/clients/sessions.h"
#include "raft/core/state_machine.h"

namespace raft {

// A snapshot stands for the entries that were committed up to its end, so the server holds those.
Invariants::Verdict Invariants::begin_with(Server& server, const Snapshot& snapshot) const {
  if (auto verdict = end_of(server, snapshot)) return verdict;
  if (auto verdict = members_in(server, snapshot)) return verdict;
  const LogIndex last = snapshot.last.index;
  server.log.clear();
  for (const Commitment& commitment : committed_) {
    if (server.last_index() == last) break;
    server.log.push_back(commitment.entry);
  }
  server.commit_index = server.last_applied = last;
  return {};
}

// A server that has just installed or loaded a snapshot may never have stored the entries that it
// covers. The general checks would say that the server has deleted them, or lowered its indexes.
Invariants::Verdict Invariants::state_after(const Snapshot& snapshot, const StateSummary& now,
                                            const Log* log) const {
  const LogIndex last = snapshot.last.index;
  if (!committed(last)) return {};
  const std::string name = to_string(now.server);
  const auto violated = [&](Invariant general, const std::string& fact) {
    const bool watched = watched_.contains(Invariant::snapshot_safety);
    return broken(watched ? Invariant::snapshot_safety : general, now.server,
                  {name + " has a snapshot that ends with " +
                       describe(committed_[last.value - 1].entry, last) + ".",
                   name + fact + "."});
  };
  if (log && log->contains(last) && log->term_at(last) != snapshot.last.term) {
    return violated(Invariant::commit_monotonicity,
                    " has kept a log that conflicts with it, with " + entry_text((*log)[last]) +
                        " at that index");
  }
  const bool has_entries = now.last.index > now.log_start;
  if (now.last.index < last || (has_entries && now.last.term < snapshot.last.term)) {
    return violated(Invariant::commit_monotonicity,
                    " has kept a log that ends at index " + to_string(now.last.index) +
                        ", with term " + to_string(now.last.term));
  }
  if (now.commit_index < last) {
    return violated(Invariant::commit_monotonicity,
                    "'s commit index is only " + to_string(now.commit_index));
  }
  if (now.last_applied < last) {
    return violated(Invariant::apply_order,
                    "'s last applied index is only " + to_string(now.last_applied));
  }
  return {};
}

Invariants::Verdict Invariants::end_of(const Server& server, const Snapshot& snapshot) const {
  const auto [term, index] = snapshot.last;
  const Entry* there = committed(index);
  if (there && there->term == term) return {};
  return broken(
      Invariant::snapshot_safety, server.id,
      {there ? "The committed entry is " + describe(committed_[index.value - 1].entry, index) + "."
             : "No server has committed index " + to_string(index) + ".",
       to_string(server.id) + " has a snapshot that ends at index " + to_string(index) + ", term " +
           to_string(term) + "."});
}

Invariants::Verdict Invariants::members_in(const Server& server, const Snapshot& snapshot) const {
  LogIndex since = snapshot.last.index;
  while (committed(since) && committed(since)->kind != EntryKind::configuration) {
    since = since.previous();
  }
  const Entry* brought = committed(since);
  if (snapshot.members_since == since && (!brought || brought->command == snapshot.members)) {
    return {};
  }
  const auto members = decode_configuration(snapshot.members);
  return broken(
      Invariant::snapshot_safety, server.id,
      {"Up to index " + to_string(snapshot.last.index) +
           (brought ? ", the latest configuration entry is " +
                          describe(committed_[since.value - 1].entry, since)
                    : ", the log has no configuration entry") +
           ".",
       to_string(server.id) + "'s snapshot up to that index has " +
           (members ? "the configuration " + members_of(*members) : "no readable configuration") +
           ", from index " + to_string(snapshot.members_since) + "."});
}

std::optional<Violation> Invariants::check_state(ServerId server, LogIndex applied,
                                                 const KeyValueStore& state) const {
  Sessions<KeyValueStore> machine;
  for (LogIndex i{1}; i <= applied; i = i.next()) {
    if (const Entry* entry = committed(i)) execute(*entry, machine);
  }
  const KeyValueStore& right = machine.machine();
  if (state == right) return {};
  const auto contents = [](const KeyValueStore& of) {
    return shortened(readable(of.contents()), 60) + ".";
  };
  return broken(
      Invariant::snapshot_safety, server,
      {"The committed commands up to index " + to_string(applied) + " produce " + contents(right),
       to_string(server) + " restored a snapshot, and its state at that index is " +
           contents(state)});
}

}  // namespace raft
