/// @file
/// How long a leader may answer without asking: dissertation section 6.4.1.

#include "raft/clients/leader_lease.h"

#include <gtest/gtest.h>

#include "raft/clients/reading_cluster.h"

namespace raft {
namespace {

constexpr std::uint32_t lease = lease_length(Timing{});

// Nobody elects another before 150 ticks are over on its own clock, or 149, as it may be about to
// tick. If that clock is a tenth too fast and the leader's a tenth too slow, the leader counts 121.
TEST(ALease, is_shorter_than_the_shortest_election_timeout_by_what_clocks_may_be_wrong) {
  EXPECT_EQ(lease_length({.election_timeout_min = 150, .clock_error = 0}), 149u);
  EXPECT_EQ(lease_length({.election_timeout_min = 150, .clock_error = 100}), 121u);
  EXPECT_EQ(lease_length({.election_timeout_min = 150, .clock_error = 999}), 0u);
}

// S1 leads, and has verified it for one read by lease.
struct S1HasALease : ReadingCluster<> {
  S1HasALease() : ReadingCluster(3) {
    elect(S1);
    const Ticket first = read(S1, ReadPolicy::lease);
    EXPECT_TRUE(waits(first)) << "there is no lease yet";
    deliver_all();
    EXPECT_EQ(index_of(first), 1u);
  }
};

TEST(AReadByLease, costs_no_message_while_the_lease_lasts) {
  S1HasALease c;
  EXPECT_EQ(c.index_of(c.read(S1, ReadPolicy::lease)), 1u);
  EXPECT_TRUE(c.in_flight().empty());
}

TEST(AReadByLease, waits_as_one_that_is_verified_when_the_lease_is_over) {
  S1HasALease c;
  c.tick(S1, lease - 1);
  EXPECT_FALSE(c.waits(c.read(S1, ReadPolicy::lease)));
  c.tick(S1);
  c.drop();
  const Ticket late = c.read(S1, ReadPolicy::lease);
  EXPECT_TRUE(c.waits(late));
  c.deliver_all();
  EXPECT_EQ(c.index_of(late), 1u);
}

TEST(ALease, expires_on_time_if_the_driver_reports_the_ticks_that_it_missed) {
  S1HasALease c;
  c.handle(S1, TicksMissed{lease - 1});
  EXPECT_FALSE(c.waits(c.read(S1, ReadPolicy::lease)));
  c.handle(S1, TicksMissed{UINT32_MAX});
  EXPECT_TRUE(c.waits(c.read(S1, ReadPolicy::lease)));
}

TEST(ALease, is_shortened_by_ticks_missed_while_the_round_was_in_flight) {
  S1HasALease c;
  c.read(S1);
  c.handle(S1, TicksMissed{UINT32_MAX});
  c.tick(S1);
  c.deliver_all();
  EXPECT_TRUE(c.waits(c.read(S1, ReadPolicy::lease)));
}

TEST(AVerifiedRead, does_not_rest_on_a_lease) {
  S1HasALease c;
  EXPECT_TRUE(c.waits(c.read(S1)));
}

// Followers have heard the leader when it asked, and that may be long before it hears them.
TEST(ALease, begins_when_the_leader_asked) {
  S1HasALease c;
  c.tick(S1, lease);
  c.drop();
  c.read(S1, ReadPolicy::lease);
  const auto questions = c.take(S1, S2);
  c.tick(S1, 20);
  c.drop();
  c.send(questions);
  c.deliver_all();
  EXPECT_EQ(c.node(S1).lease_left, lease - 20);
}

TEST(ALease, that_is_over_before_its_answer_comes_serves_the_reads_that_have_waited_for_it) {
  S1HasALease c;
  c.tick(S1, lease);
  c.drop();
  const Ticket read = c.read(S1, ReadPolicy::lease);
  const auto questions = c.take(S1, S2);
  c.tick(S1, lease + 1);
  c.drop();
  c.send(questions);
  c.deliver_all();
  EXPECT_EQ(c.index_of(read), 1u) << "a majority has followed S1 since it came";
  EXPECT_TRUE(c.waits(c.read(S1, ReadPolicy::lease)));
}

TEST(ALease, does_not_last_into_the_next_reign) {
  S1HasALease c;
  c.elect(S2);
  c.elect(S1);
  EXPECT_TRUE(c.waits(c.read(S1, ReadPolicy::lease)));
}

}  // namespace
}  // namespace raft
