#include "frame.h"
#include "restored.h"

namespace raft {
namespace {

Saved a_disk() {
  Saved saved{.term_and_vote = {{7}, ServerId{3}}, .log = {}};
  saved.log.append({.term = {5}});
  saved.log.append({.term = {7}});
  return saved;
}

TEST(ARestartedServer, restores_its_log) {
  EXPECT_TRUE(restored(a_disk()).log == a_disk().log)
      << "The disk has two entries, and the restored log should have the same two.";
}

TEST(ARestartedServer, restores_its_term_and_vote) {
  EXPECT_TRUE(restored(a_disk()).term_and_vote == a_disk().term_and_vote)
      << "The disk has term 7 and a vote for S3. Restore both.";
}

TEST(ARestartedServer, has_committed_and_applied_nothing) {
  EXPECT_TRUE(restored(a_disk()).commit_index == LogIndex{})
      << "The commit index should start at 0, because entries on disk may be uncommitted.";
  EXPECT_TRUE(restored(a_disk()).last_applied == LogIndex{})
      << "last_applied should start at 0, because the state machine is rebuilt from the log.";
}

TEST(ARestartedServer, is_a_follower_with_no_known_leader) {
  EXPECT_TRUE(restored(a_disk()).role == ::Role::follower)
      << "A restarted server should be a follower.";
  EXPECT_TRUE(!restored(a_disk()).leader)
      << "A restarted server doesn't know the leader, so that field should be empty.";
}

TEST(ANewServer, starts_from_an_empty_disk) {
  const Server server = restored({});
  EXPECT_TRUE(server.log.empty()) << "With an empty disk, the log should be empty.";
  EXPECT_TRUE(server.term_and_vote.current_term == Term{})
      << "With an empty disk, the term should be 0.";
}

Beginning beginning(const Saved& saved) {
  const Server server = ::restored(saved);
  return {server.term_and_vote, server.log, server.commit_index, server.last_applied};
}

TEST(AClusterWithYourCode, passes_randomized_simulations) {
  expect_no(trouble_in_the_whole_node({.restored = beginning}));
}

}  // namespace
}  // namespace raft
