// When a reader lets a leader answer is tried in whole servers: what is wrong is found there.

#include "read_trials.h"

#include <gmock/gmock.h>

#include "raft/core/majority.h"

namespace raft::read_trials_test {
namespace {

const std::string run = "exercises/09-clients/02-read-index/run.raft";

bool has_committed(const Leading& leader) {
  return leader.commit_index > LogIndex{} &&
         leader.log.term_at(leader.commit_index) == leader.current_term;
}

bool is_confirmed(std::uint64_t read, const Leading& leader) {
  return read <= leader.newest_read && has_majority(leader.confirmed, leader.voters);
}

TEST(WholeServers, answer_reads_if_a_leader_has_committed_and_is_confirmed) {
  const auto both = [](std::uint64_t read, const Leading& leader) {
    return has_committed(leader) && is_confirmed(read, leader);
  };
  EXPECT_EQ(trouble_with_reads(both, run), "");
}

TEST(WholeServers, whose_leader_asks_nobody_answer_what_is_old) {
  const auto committed = [](std::uint64_t, const Leading& leader) { return has_committed(leader); };
  EXPECT_NE(trouble_with_reads(committed, run), "");
}

TEST(WholeServers, whose_new_leader_has_committed_nothing_answer_what_is_old) {
  EXPECT_NE(trouble_with_reads(is_confirmed, run), "");
}

TEST(WholeServers, that_never_answer_a_read_serve_nobody) {
  const auto never = [](std::uint64_t, const Leading&) { return false; };
  EXPECT_NE(trouble_with_reads(never, run), "");
}

}  // namespace
}  // namespace raft::read_trials_test
