/// @file
/// How a read gets its index: dissertation section 6.4. Three servers; S1 leads, and has committed
/// its no-op and one command.

#include "raft/clients/reads.h"

#include <gtest/gtest.h>

#include <string>

#include "raft/clients/reading_cluster.h"

namespace raft {
namespace {

struct S1Leads : ReadingCluster<> {
  S1Leads() : ReadingCluster(3) {
    elect(S1);
    propose(S1, "x=1");
    deliver_all();
  }
  // S3 hears nothing of one more command.
  void commit_without_s3() {
    propose(S1, "x=2");
    drop(S1, S3);
    deliver(S1, S2);
    deliver(S2, S1);
    drop();
  }
};

TEST(ARead, of_the_leader_takes_no_entry_in_the_log) {
  S1Leads c;
  const std::string log = c.log_of(S1);
  const Ticket read = c.read(S1);
  c.deliver_all();
  EXPECT_EQ(c.index_of(read), 2u);
  EXPECT_EQ(c.log_of(S1), log);
}

TEST(ARead, by_whom_no_leader_is_known_is_refused) {
  ReadingCluster<> c(3);
  EXPECT_TRUE(c.refused(c.read(S1), std::nullopt));
}

TEST(ALocalRead, is_answered_at_once_by_whoever_is_asked_however_old_that_is) {
  S1Leads c;
  c.commit_without_s3();
  EXPECT_EQ(c.index_of(c.read(S3, ReadPolicy::local)), 2u);
  EXPECT_EQ(c.index_of(c.read(S1, ReadPolicy::local)), 3u);
  EXPECT_TRUE(c.in_flight().empty());
}

TEST(AReadByLease, is_for_the_leader_only) {
  S1Leads c;
  EXPECT_TRUE(c.refused(c.read(S3, ReadPolicy::lease), S1));
}

TEST(AFollower, asks_the_leader_up_to_where_it_must_have_executed_the_log) {
  S1Leads c;
  c.commit_without_s3();
  const Ticket read = c.read(S3);
  EXPECT_TRUE(c.waits(read));
  c.deliver_all();
  EXPECT_EQ(c.index_of(read), 3u) << "though its own log ends before";
}

TEST(AFollower, asks_once_for_all_reads_that_come_while_a_question_is_under_way) {
  S1Leads c;
  const Ticket first = c.read(S3), second = c.read(S3), third = c.read(S3);
  EXPECT_EQ(c.count_of<ReadIndex>(), 1u);
  c.deliver_all();
  EXPECT_EQ(c.count_of<ReadIndex>(), 2u);
  for (const Ticket read : {first, second, third}) EXPECT_EQ(c.index_of(read), 2u);
}

TEST(AFollower, asks_again_after_a_heartbeat_interval_without_an_answer) {
  S1Leads c;
  const Ticket read = c.read(S3);
  c.drop();
  c.tick(S3, Timing{}.heartbeat_interval - 1);
  EXPECT_TRUE(c.in_flight().empty());
  c.tick(S3);
  c.deliver_all();
  EXPECT_EQ(c.index_of(read), 2u);
}

// What was committed between the two questions would be missing.
TEST(AFollower, does_not_take_a_late_answer_to_one_question_for_that_to_the_next) {
  S1Leads c;
  const Ticket first = c.read(S3);
  c.deliver(S3, S1);
  c.deliver(S1, S2);
  c.deliver(S2, S1);
  const auto answer = c.take(S1, S3);
  c.send(answer);
  c.deliver_all();
  ASSERT_EQ(c.index_of(first), 2u);
  c.commit_without_s3();
  const Ticket second = c.read(S3);
  c.drop(S3, S1);
  c.send(answer);
  c.deliver(S1, S3);
  EXPECT_TRUE(c.waits(second));
}

// Otherwise an answer to its former self could fit.
TEST(AServer, that_starts_again_numbers_its_reads_from_anywhere) {
  EXPECT_NE(Reads({.seed = 1}).last_number, Reads({.seed = 2}).last_number);
}

TEST(ALeader, keeps_one_question_of_a_follower_however_often_it_comes) {
  S1Leads c;
  c.read(S3);
  const auto question = c.take(S3, S1);
  c.send(question);
  c.send(question);
  c.deliver(S3, S1);
  EXPECT_EQ(c.node(S1).waiting.size(), 1u);
}

TEST(ALeader, forgets_the_earlier_question_of_a_follower_that_has_a_later) {
  S1Leads c;
  c.receive(S1, S3, 1, ReadIndex{7});
  c.receive(S1, S3, 1, ReadIndex{9});
  ASSERT_EQ(c.node(S1).waiting.size(), 1u);
  EXPECT_EQ(c.node(S1).waiting[0].name, 9u);
}

TEST(AFollower, that_is_asked_for_an_index_says_nothing) {
  S1Leads c;
  c.receive(S2, S3, 1, ReadIndex{7});
  EXPECT_TRUE(c.silent(S2));
}

TEST(ALeader, that_is_deposed_refuses_the_reads_that_wait_and_forgets_those_of_others) {
  S1Leads c;
  const Ticket read = c.read(S1);
  c.receive(S1, S3, 1, ReadIndex{7});
  c.drop();
  c.receive(S1, S2, 2, AppendEntries{});
  EXPECT_TRUE(c.refused(read, std::nullopt)) << "it learns of the term first, and then of S2";
  EXPECT_TRUE(c.node(S1).waiting.empty());
}

TEST(AFollower, that_stands_for_election_refuses_the_reads_that_wait) {
  S1Leads c;
  const Ticket read = c.read(S3);
  c.timeout(S3);
  EXPECT_TRUE(c.refused(read, std::nullopt));
}

}  // namespace
}  // namespace raft
