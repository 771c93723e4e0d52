/// @file
/// How a leader makes sure that it leads: dissertation section 6.4, third step.

#include "raft/clients/verify_before_read.h"

#include <gtest/gtest.h>

#include <vector>

#include "raft/clients/reading_cluster.h"

namespace raft {
namespace {

// S1 leads, is cut off, and does not know that S2 leads now and has committed x=2.
template <class NodeType>
struct S1IsDeposed : ReadingCluster<NodeType> {
  S1IsDeposed() : ReadingCluster<NodeType>(3) {
    this->elect(S1);
    this->isolate(S1);
    this->elect(S2);
    this->propose(S2, "x=2");
    this->deliver_all();
    EXPECT_TRUE(this->leads(S1));
  }
};

TEST(ADeposedLeader, that_has_not_noticed_gets_no_answer_and_gives_none) {
  S1IsDeposed<ReadingNode> c;
  const Ticket read = c.read(S1);
  c.deliver_all();
  EXPECT_TRUE(c.waits(read));
  c.heal();
  c.heartbeat(S1);
  c.deliver_all();
  EXPECT_TRUE(c.refused(read, std::nullopt));
}

TEST(ADeposedLeader, without_the_rule_answers_what_is_old) {
  S1IsDeposed<With<CompactingNode, Reads, CommitBeforeRead>::type> c;
  EXPECT_EQ(c.index_of(c.read(S1)), 1u);
  EXPECT_EQ(c.commit_of(S2), 3u);
}

struct S1Verifies : ReadingCluster<> {
  explicit S1Verifies(unsigned servers = 3) : ReadingCluster(servers) { elect(S1); }
};

TEST(ALeader, needs_a_majority_that_follows_it_still) {
  S1Verifies c(5);
  const Ticket read = c.read(S1);
  c.deliver(S1, S2);
  c.deliver(S2, S1);
  EXPECT_TRUE(c.waits(read)) << "two of five";
  c.deliver(S1, S3);
  c.deliver(S3, S1);
  EXPECT_EQ(c.index_of(read), 1u);
}

TEST(ALeader, that_is_alone_needs_to_ask_nobody) {
  S1Verifies c(1);
  EXPECT_EQ(c.index_of(c.read(S1)), 1u);
}

TEST(ALeader, asks_once_for_sixty_four_reads) {
  S1Verifies c;
  c.read(S1);
  std::vector<Ticket> reads;
  for (int i = 0; i < 64; ++i) reads.push_back(c.read(S1));
  EXPECT_EQ(c.count_of<VerifyLeader>(), 2u) << "for the first, one question to each follower";
  c.deliver_all();
  EXPECT_EQ(c.count_of<VerifyLeader>(), 4u) << "for all others, one more";
  for (const Ticket read : reads) EXPECT_EQ(c.index_of(read), 1u);
}

// It may have been deposed between the two.
TEST(ALeader, does_not_count_what_was_said_before_a_read_came) {
  S1Verifies c;
  c.read(S1);
  c.deliver(S1, S2);
  const Ticket later = c.read(S1);
  c.deliver(S2, S1);
  EXPECT_TRUE(c.waits(later));
}

// etcd#20418: a late answer to one round must not end the next.
TEST(ALeader, does_not_count_a_late_answer_to_an_earlier_round) {
  S1Verifies c;
  c.read(S1);
  c.deliver(S1, S2);
  const auto late = c.take(S2, S1);
  c.deliver_all();
  const Ticket read = c.read(S1);
  c.drop();
  c.send(late);
  c.deliver_all();
  EXPECT_TRUE(c.waits(read));
}

TEST(ALeader, asks_again_with_its_heartbeats_whoever_has_not_answered) {
  S1Verifies c(5);
  const Ticket read = c.read(S1);
  c.deliver(S1, S2);
  c.deliver(S2, S1);
  c.drop();
  c.heartbeat(S1);
  EXPECT_EQ(c.count_of<VerifyLeader>(), 4u + 3u);
  c.deliver_all();
  EXPECT_EQ(c.index_of(read), 1u);
}

TEST(ALeader, that_leads_again_begins_a_new_round) {
  S1Verifies c;
  c.read(S1);
  c.drop();
  c.elect(S2);
  c.elect(S1);
  const Ticket read = c.read(S1);
  c.deliver_all();
  EXPECT_EQ(c.index_of(read), 3u);
}

// Who confirms a leader waits for it as after a heartbeat.
TEST(AFollower, that_confirms_its_leader_has_heard_it) {
  S1Verifies c;
  c.tick(S2, Timing{}.election_timeout_min - 1);
  c.receive(S2, S1, 1, VerifyLeader{1});
  c.tick(S2, Timing{}.election_timeout_min - 1);
  EXPECT_EQ(c.role_of(S2), "follower");
}

TEST(ALeader, confirms_nobody) {
  S1Verifies c;
  c.receive(S1, S2, 1, VerifyLeader{1});
  EXPECT_TRUE(c.silent(S1));
}

}  // namespace
}  // namespace raft
