// What takes the place of a log is judged like the log; and the other invariants see through it.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "analysis/invariants/invariants.h"
#include "sim/scenario/running.h"

namespace raft::snapshot_safety_test {
namespace {

using testing::HasSubstr;

constexpr ServerId S1{1}, S2{2}, S3{3};

Entry entry(std::uint64_t term, std::string_view command) {
  return {.term = {term}, .command = Command(command)};
}
Entry members(ServerSet voters) { return {{1}, EntryKind::configuration, encode({voters, {}})}; }

// Hears that the server did this in one step of this term; its log is at its end now.
std::string hears(Invariants& invariants, ServerId server, std::uint64_t term, LogPosition last,
                  const std::vector<Occurrence>& happened) {
  StateSummary after{.server = server, .term_and_vote = {{term}, {}}, .last = last};
  for (const Occurrence& one : happened) {
    if (const auto* c = std::get_if<trace::Committed>(&one)) after.commit_index = c->index;
    if (const auto* s = std::get_if<trace::SnapshotInstalled>(&one)) {
      after.commit_index = std::max(after.commit_index, s->snapshot.last.index);
      after.last_applied = s->snapshot.last.index;
    }
  }
  const auto violation = invariants.check(after, happened, nullptr);
  return violation ? violation->invariant + ": " + violation->facts.at(1) : "none";
}

constexpr LogPosition at(std::uint64_t term, std::uint64_t index) { return {{term}, {index}}; }

// S1 has committed the members S1 and S2, then x=1.
Invariants after_two_entries() {
  Invariants invariants;
  EXPECT_EQ(
      hears(invariants, S1, 1, at(1, 2),
            {trace::Appended{{1}, {members({S1, S2}), entry(1, "x=1")}}, trace::Committed{{2}}}),
      "none");
  return invariants;
}
const Snapshot right{.last = at(1, 2), .members_since = {1}, .members = encode({{S1, S2}, {}})};

std::string of_taken(const Snapshot& snapshot) {
  Invariants invariants = after_two_entries();
  const auto verdict = invariants.check(
      {.server = S1, .term_and_vote = {{1}, {}}, .commit_index = {2}, .last = at(1, 2)},
      std::vector<Occurrence>{trace::SnapshotTaken{snapshot, {2}}}, nullptr);
  return verdict ? verdict->invariant + ": " + verdict->facts.at(1) : "none";
}

TEST(SnapshotSafety, HoldsOfASnapshotThatEndsWithACommittedEntryAndHasItsMembers) {
  EXPECT_EQ(of_taken(right), "none");
}

TEST(SnapshotSafety, IsBrokenByAnEndThatIsNotCommittedOrOfAnotherTerm) {
  Snapshot wrong = right;
  wrong.last = at(1, 3);
  EXPECT_EQ(of_taken(wrong), "Snapshot Safety: S1 has a snapshot that ends at index 3, term 1.");
  wrong.last = at(2, 2);
  EXPECT_EQ(of_taken(wrong), "Snapshot Safety: S1 has a snapshot that ends at index 2, term 2.");
}

TEST(SnapshotSafety, IsBrokenByMembersOfAnotherPlace) {
  Snapshot wrong = right;
  wrong.members = encode({{S1, S3}, {}});
  EXPECT_EQ(
      of_taken(wrong),
      "Snapshot Safety: S1's snapshot up to that index has the configuration S1 S3, from index 1.");
  wrong = right;
  wrong.members_since = {};
  EXPECT_THAT(of_taken(wrong), HasSubstr("from index 0"));
}

TEST(SnapshotSafety, IsBrokenByAStateThatTheCommandsDoNotMake) {
  const Invariants invariants = after_two_entries();
  KeyValueStore store;
  store.apply("x=1");
  EXPECT_FALSE(invariants.check_state(S2, {2}, store));
  store.apply("x=2");
  const auto violation = invariants.check_state(S2, {2}, store);
  ASSERT_TRUE(violation);
  EXPECT_THAT(violation->facts.at(0), HasSubstr("produce {x=1}"));
  EXPECT_THAT(violation->facts.at(1), HasSubstr("is {x=2}"));
}

// The report must not say that it deleted entries or lowered an index that it never had.
TEST(SnapshotSafety, IsBrokenByAServerThatDoesNotAdoptItsSnapshot) {
  const auto report = [](const Log& log, LogIndex commit_index, LogIndex last_applied) {
    const View view{.server = S2,
                    .log = &log,
                    .commit_index = commit_index,
                    .last_applied = last_applied,
                    .snapshot = &right};
    const auto installed =
        after_two_entries().check(view, Occurrences{trace::SnapshotInstalled{right}});
    const auto restarted = after_two_entries().check_restart(view);
    if (!installed || !restarted) return std::string(installed || restarted ? "differ" : "none");
    EXPECT_EQ(installed->invariant, "Snapshot Safety");
    EXPECT_EQ(installed->facts, restarted->facts);
    EXPECT_EQ(installed->facts[0], "S2 has a snapshot that ends with \"x=1\" (index 2, term 1).");
    return installed->facts[1];
  };
  Log log;
  log.append(members({S1, S2}));
  EXPECT_EQ(report(log, {2}, {2}), "S2 has kept a log that ends at index 1, with term 1.");
  log.append(entry(2, "b=1"));
  EXPECT_EQ(report(log, {2}, {2}),
            "S2 has kept a log that conflicts with it, with 2:b=1 at that index.");
  log.reset(right.last);
  EXPECT_EQ(report(log, {0}, {0}), "S2's commit index is only 0.");
  EXPECT_EQ(report(log, {2}, {1}), "S2's last applied index is only 1.");
  EXPECT_EQ(report(log, {2}, {2}), "none");
}

// ---- the other invariants

TEST(LogMatching, IsSeenBehindASnapshot) {
  Invariants invariants = after_two_entries();
  hears(invariants, S1, 1, at(1, 3), {trace::Appended{{3}, {entry(1, "y=1")}}});
  EXPECT_EQ(hears(invariants, S2, 1, at(1, 3),
                  {trace::SnapshotInstalled{right}, trace::Appended{{3}, {entry(1, "y=1")}}}),
            "none");
  EXPECT_THAT(hears(invariants, S3, 1, at(1, 3),
                    {trace::SnapshotInstalled{right}, trace::Appended{{3}, {entry(1, "z=1")}}}),
              HasSubstr("Log Matching"));
}

TEST(StateMachineSafety, IsSeenBehindASnapshot) {
  Invariants invariants = after_two_entries();
  hears(invariants, S1, 1, at(1, 3),
        {trace::Appended{{3}, {entry(1, "y=1")}}, trace::Committed{{3}}});
  EXPECT_THAT(hears(invariants, S2, 2, at(2, 3),
                    {trace::SnapshotInstalled{right}, trace::Appended{{3}, {entry(2, "z=1")}},
                     trace::Committed{{3}}}),
              HasSubstr("State Machine Safety"));
}

// ---- on the stage

const std::string written =
    "servers 3\nnode compaction\nsnapshots keep 0\ntimeout S1\ndeliver all\n"
    "hold S1->S3\npropose S1 x=1\ndeliver all\n";

TEST(SnapshotSafety, IsBrokenByALeaderThatInventsAnEnd) {
  expect_passes(written +
                "forge S1->S3 InstallSnapshot snapshot 9@1\ndeliver S1->S3 InstallSnapshot\n"
                "expect violation \"Snapshot Safety\"\n");
}

TEST(SnapshotSafety, IsBrokenByALeaderThatGivesAnotherState) {
  expect_passes(written +
                "forge S1->S3 InstallSnapshot\ndeliver S1->S3 InstallSnapshot\n"
                "expect violation \"Snapshot Safety\"\n");
}

// Those who committed x=1 have it in their snapshots only.
TEST(LeaderCompleteness, IsSeenThoughTheLogsWereCut) {
  std::string unrestricted = written;
  unrestricted.replace(unrestricted.find("compaction"), 10,
                       "compaction without election-restriction");
  expect_passes(unrestricted +
                "heartbeat S1\ndeliver all\ncompact S1\ncompact S2\nexpect S2 log = [..2@1]\n"
                "timeout S3\ndeliver S3->S2\ndeliver S2->S3\n"
                "expect violation \"Leader Completeness\"\n");
}

}  // namespace
}  // namespace raft::snapshot_safety_test
