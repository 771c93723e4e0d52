#include "frame.h"
#include "install.h"
#include "snapshot_trials.h"

namespace raft {
namespace {

LogPosition at(std::uint64_t index, std::uint64_t term) { return {{term}, {index}}; }

// A log that starts after this position, with an entry of each of these terms.
Log log_after(LogPosition start, std::initializer_list<std::uint64_t> terms) {
  Log log;
  log.reset(start);
  for (const std::uint64_t term : terms) log.append({.term = {term}});
  return log;
}

std::string described(const Log& log) {
  std::string text = "starts after index " + to_string(log.start()) + " (term " +
                     to_string(log.term_at(log.start())) + ")";
  if (log.empty()) return text + " and has no entries";
  text += " and has entries with terms";
  for (const Entry& entry : log.entries()) text += " " + to_string(entry.term);
  return text;
}

struct Outcome {
  Log log;
  bool restores = false;  // what install() returned
  std::string description;
};

Outcome outcome_of(const Log& before, LogPosition last) {
  Log log = before;
  const bool restores = install(log, last);
  return {log, restores,
          "The log " + described(before) + ".\nThe snapshot ends at index " +
              to_string(last.index) + " with term " + to_string(last.term) + ".\nYou returned " +
              (restores ? "true" : "false") + ", and your log " + described(log) + ".\n"};
}

void expect_replaced(const Log& before, LogPosition last, const char* why) {
  const Outcome outcome = outcome_of(before, last);
  const Log expected = log_after(last, {});
  EXPECT_TRUE(outcome.log == expected && outcome.restores)
      << outcome.description << why << " Return true, with a log that " << described(expected)
      << ".";
}

// The log contains `last`. The follower may ignore the snapshot, or restore from it and discard the
// entries that it covers.
void expect_suffix_kept(const Log& before, LogPosition last) {
  const Outcome outcome = outcome_of(before, last);
  const auto compacted = [&](Log log) {
    if (log.start() <= last.index && log.holds(last)) log.compact(last.index);
    return log;
  };
  if (compacted(outcome.log) != compacted(before)) {
    ADD_FAILURE() << outcome.description
                  << "The log already matches the snapshot, so every entry after index "
                  << last.index.value
                  << " must stay. The follower may have acknowledged those entries.";
  } else if (outcome.log != before && !outcome.restores) {
    ADD_FAILURE() << outcome.description
                  << "You discarded entries that the state machine may not have applied yet. "
                     "Either keep them, or return true to restore it from the snapshot.";
  }
}

TEST(AnEmptyLog, restarts_after_the_snapshot) {
  expect_replaced({}, at(5, 2), "The follower has none of the entries in the snapshot.");
}

TEST(ALogThatEndsBeforeTheSnapshot, is_discarded) {
  expect_replaced(log_after({}, {1, 1, 2}), at(5, 2),
                  "Entries 4 and 5 are missing, and only the snapshot covers them.");
}

TEST(ALogThatMatchesTheSnapshot, keeps_the_later_entries) {
  const Log five = log_after({}, {1, 1, 2, 2, 2});
  expect_suffix_kept(five, at(3, 2));
  expect_suffix_kept(five, at(5, 2));
}

TEST(ALogThatConflictsWithTheSnapshot, is_discarded) {
  expect_replaced(log_after({}, {1, 1, 1, 1, 1}), at(5, 2),
                  "Entry 5 has a different term, so the log conflicts with the snapshot.");
  expect_replaced(log_after({}, {1, 1, 1, 1, 1, 1, 1}), at(5, 2),
                  "Entry 5 has a different term, so the entries after it conflict too.");
}

TEST(ACompactedLog, follows_the_same_rules) {
  const Log compacted = log_after(at(8, 3), {3, 3});
  expect_suffix_kept(compacted, at(8, 3));
  expect_suffix_kept(compacted, at(9, 3));
  expect_replaced(compacted, at(9, 4),
                  "Entry 9 has a different term, so the log conflicts with the snapshot.");
}

TEST(AClusterWithYourCode, ends_with_the_same_state_everywhere) {
  expect_no(trouble_with_snapshots(install, "exercises/08-compaction/02-all-or-nothing/run.raft"));
}

}  // namespace
}  // namespace raft
