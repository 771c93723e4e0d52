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
