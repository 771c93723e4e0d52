#include "frame.h"
#include "read_index.h"
#include "read_trials.h"

namespace raft {
namespace {

constexpr ServerId S1{1}, S2{2}, S3{3};

// A log that starts after index `start` of term `term`, with an entry of each of these terms.
Log log_after(std::uint64_t start, std::uint64_t term, std::initializer_list<std::uint64_t> terms) {
  Log log;
  log.reset({{term}, {start}});
  for (const std::uint64_t one : terms) log.append({.term = {one}});
  return log;
}

// S1 leads term 2, has committed in it, and was confirmed by S2 for the reads up to 7.
struct Example {
  Log log = log_after(0, 0, {1, 1, 2});
  std::uint64_t commit_index = 3;
  std::uint64_t newest_read = 7;
  ServerSet confirmed = {S1, S2};
  ServerSet voters = ServerSet::first(3);
};

bool answers(std::uint64_t read, const Example& example) {
  return may_answer(read, {.log = example.log,
                           .current_term = {2},
                           .commit_index = {example.commit_index},
                           .newest_read = example.newest_read,
                           .confirmed = example.confirmed,
                           .voters = example.voters});
}

TEST(ARead, is_answered_once_a_majority_confirms_the_leader) {
  EXPECT_TRUE(answers(7, {})) << "Return true. S1 started a confirmation round after read 7 "
                                 "arrived, and S1 and S2 are a majority of three.";
  EXPECT_TRUE(answers(5, {})) << "Return true for read 5. A confirmation round covers every read "
                                 "that arrived before it started.";
}

TEST(ARead, waits_for_a_round_that_started_after_it_arrived) {
  EXPECT_FALSE(answers(8, {}))
      << "Return false. Read 8 arrived after the round started. In between, S2 could have elected "
         "a new leader that committed a write.";
}

TEST(ALeader, waits_for_a_majority_of_confirmations) {
  EXPECT_FALSE(answers(7, {.confirmed = {S1}}))
      << "Return false. S1 has no confirmation from another server, and one of three is not a "
         "majority.";
  EXPECT_FALSE(answers(7, {.voters = ServerSet::first(5)}))
      << "Return false. S1 and S2 are two of five, so the other three could have a new leader.";
  EXPECT_FALSE(answers(7, {.voters = ServerSet::first(4)}))
      << "Return false. S1 and S2 are two of four, which is not a majority.";
}

TEST(ANewLeader, waits_until_it_commits_an_entry_of_its_term) {
  EXPECT_FALSE(answers(7, {.commit_index = 1}))
      << "Return false. S1 leads term 2, but the entry at its commit index has term 1. The "
         "previous leader may have committed more entries.";
  EXPECT_FALSE(answers(7, {.commit_index = 0}))
      << "Return false. S1 has just been elected and its commit index is 0, so it may be missing "
         "committed writes.";
}

TEST(ALeaderWithACompactedLog, still_answers_reads) {
  EXPECT_TRUE(answers(7, {.log = log_after(3, 2, {2})}))
      << "Return true. Entry 3 has term 2 and is committed. It was compacted, but the log still "
         "knows its term.";
}

TEST(AClusterWithYourCode, serves_no_stale_reads) {
  expect_no(trouble_with_reads(may_answer, "exercises/09-clients/02-read-index/run.raft"));
}

}  // namespace
}  // namespace raft
