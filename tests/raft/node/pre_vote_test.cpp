// Pre-vote (section 9.6 of the dissertation) and leader stickiness (section 4.2.3).

#include <gtest/gtest.h>

#include <optional>
#include <variant>
#include <vector>

#include "raft/node/cluster.h"

namespace raft::node_test {
namespace {

// The election timeouts are long, so that ticks can end stickiness without starting an election.
constexpr Timing slow_elections{.election_timeout_min = 150, .election_timeout_max = 99'999};

struct PreVoteCluster : RunningCluster {
  explicit PreVoteCluster(unsigned size = 3) : RunningCluster(size, {.timing = slow_elections}) {}
  void miss_leader(ServerSet servers) {
    for (const ServerId id : servers) tick(id, 150);
  }
};

// ---- Pre-vote

TEST(PreVote, an_isolated_server_does_not_raise_its_term_or_depose_the_leader) {
  PreVoteCluster c;
  c.isolate(S3);
  for (int i = 0; i < 5; ++i) c.timeout(S3);
  c.deliver_all();
  EXPECT_EQ(c.term_of(S3), 1);
  c.heal();
  c.run_heartbeats(S1, 1);
  EXPECT_TRUE(c.leads(S1));
  EXPECT_EQ(c[S3].known_leader(), S1);
}

TEST(PreVote, when_it_is_off_an_isolated_server_raises_its_term_and_deposes_the_leader) {
  RunningCluster c(3, {.pre_vote = false});
  c.timeout(S3);
  c.timeout(S3);
  c.drop();
  c.run_heartbeats(S1, 1);
  EXPECT_EQ(c[S1].role, Role::follower);
  EXPECT_EQ(c.term_of(S1), 3);
  EXPECT_EQ(c.count<RequestPreVote>(), 0);
}

TEST(PreVote, the_first_election_of_a_cluster_needs_none) {
  const PreVoteCluster c;
  EXPECT_EQ(c.count<RequestPreVote>(), 0);
}

TEST(PreVote, a_server_that_starts_one_forgets_the_leader_and_resets_its_timer) {
  PreVoteCluster c;
  c.tick(S3, 10);
  c.timeout(S3);
  EXPECT_EQ(c[S3].known_leader(), std::nullopt);
  EXPECT_EQ(c[S3].ticks, 0u);
}

TEST(PreVote, a_server_starts_an_election_once_a_majority_would_vote_for_it) {
  PreVoteCluster c(5);
  c.crash(S1);
  c.miss_leader({S2, S3, S4});
  c.timeout(S2);
  c.round_trip(S2, S3);
  EXPECT_EQ(c.term_of(S2), 1) << "two of five";
  c.round_trip(S2, S4);
  EXPECT_EQ(c.term_of(S2), 2);
  c.deliver_all();
  EXPECT_TRUE(c.leads(S2));
}

TEST(PreVote, a_cluster_of_one_elects_itself_after_a_restart) {
  PreVoteCluster c(1);
  c.restart(S1);
  c.timeout(S1);
  EXPECT_TRUE(c.leads(S1));
}

TEST(PreVote, servers_that_have_a_leader_ignore_the_request) {
  PreVoteCluster c;
  c.timeout(S3);
  c.deliver_all();
  EXPECT_EQ(c.count<RequestPreVoteReply>(), 0);
  EXPECT_TRUE(c.leads(S1));
}

TEST(PreVote, a_server_whose_log_is_too_old_to_win_starts_no_election) {
  PreVoteCluster c;
  c.cut(S1, S2);
  c.commit(S1, {"x"});
  c.crash(S1);
  c.miss_leader({S2, S3});
  c.timeout(S2);
  c.deliver_all();
  EXPECT_EQ(c.term_of(S2), 1);
  c.elect(S3);
}

TEST(PreVote, a_request_from_the_leader_ends_it) {
  PreVoteCluster c;
  c.timeout(S3);
  c.heartbeat(S1);
  c.deliver(S1, S3);
  c.receive(S3, S2, 1, RequestPreVoteReply{.vote_granted = true});
  EXPECT_EQ(c.term_of(S3), 1);
}

// S3 starts a poll. Returns S2's grant, which the network holds back.
std::vector<Message> delayed_grant(PreVoteCluster& c) {
  c.miss_leader({S2});
  c.timeout(S3);
  c.deliver(S3, S2);
  EXPECT_TRUE(c.sent<RequestPreVoteReply>(S2).value().vote_granted);
  return c.take(S2, S3);
}

TEST(PreVote, a_grant_counts_only_toward_its_own_poll) {
  PreVoteCluster c;
  const std::vector<Message> first = delayed_grant(c);
  const std::vector<Message> second = delayed_grant(c);
  c.deliver(first.at(0));
  EXPECT_EQ(c.term_of(S3), 1);
  c.deliver(second.at(0));
  EXPECT_EQ(c.term_of(S3), 2);
}

TEST(PreVote, a_grant_from_before_a_restart_does_not_count) {
  PreVoteCluster c;
  const std::vector<Message> grant = delayed_grant(c);
  raft::Setup setup = c[S3].settings;
  ++setup.seed;
  Raft restarted(setup);
  Effects effects;
  ASSERT_TRUE(restarted.restore(c.disk(S3), effects));
  restarted.step(ElectionTimeout{}, effects);
  restarted.step(grant.at(0), effects);
  EXPECT_EQ(restarted.current_term, Term{1});
}

// Release 0.9 neither reads nor writes a poll's number.
void deliver_with_old_servers(Cluster& c, ServerSet old_servers) {
  while (!c.in_flight().empty()) {
    std::vector<Message> messages = c.in_flight();
    c.drop();
    for (Message& message : messages) {
      if (old_servers.contains(message.from) || old_servers.contains(message.to)) {
        if (auto* request = std::get_if<RequestPreVote>(&message.body)) request->poll = 0;
        if (auto* reply = std::get_if<RequestPreVoteReply>(&message.body)) reply->poll = 0;
      }
      c.deliver(message);
    }
  }
}

TEST(PreVote, elects_a_leader_in_each_phase_of_a_rolling_upgrade) {
  for (const ServerSet old_servers : std::vector<ServerSet>{{}, {S2}, {S3}, {S2, S3}}) {
    PreVoteCluster c;
    c.crash(S1);
    c.miss_leader({S2, S3});
    c.timeout(S3);
    deliver_with_old_servers(c, old_servers);
    EXPECT_TRUE(c.leads(S3)) << "with release 0.9 on " << to_string(old_servers);
  }
}

TEST(PreVote, a_candidate_that_starts_one_can_still_win_its_election) {
  Cluster c(3, {});
  c.timeout(S1);
  c.timeout(S1);
  c.receive(S1, S2, 1, granted);
  EXPECT_TRUE(c.leads(S1));
  c.receive(S1, S3, 1, RequestPreVoteReply{.vote_granted = true});
  EXPECT_EQ(c.term_of(S1), 1) << "winning ended the pre-vote";
}

TEST(PreVote, granting_one_changes_nothing) {
  PreVoteCluster c;
  c.miss_leader({S2});
  const auto before = text_of(c[S2]);
  c.receive(S2, S3, 1, RequestPreVote{.last_log = at(1, 1)});
  EXPECT_TRUE(c.sent<RequestPreVoteReply>(S2).value().vote_granted);
  EXPECT_EQ(text_of(c[S2]), before);
}

// S1 has the longer log and S2 the higher term. Unless they exchange terms, neither can win.
TEST(PreVote, spreads_the_highest_term) {
  for (const ServerId first : {S1, S2}) {
    Cluster c(3, {.timing = slow_elections});
    c.crash(S3);
    c.restart_with(S1, disk_with(1, {1, 1, 1}));
    c.restart_with(S2, disk_with(5, {1}));
    c.tick(S1, 150);
    c.tick(S2, 150);
    c.timeout(first);
    c.deliver_all();
    EXPECT_EQ(c.term_of(S1), 5);
    c.elect(S1);
  }
}

// The learner may have been promoted without knowing it yet.
TEST(PreVote, a_learner_grants_one_but_starts_none) {
  PreVoteCluster c;
  c.add(S4);
  c.reconfigure(S1, {S1, S2, S3}, {S4});
  c.run_heartbeats(S1, 1);
  c.miss_leader({S4});
  c.timeout(S4);
  EXPECT_TRUE(c.sent_nothing(S4));
  c.receive(S4, S2, 1, RequestPreVote{.last_log = c[S2].log.last()});
  EXPECT_TRUE(c.sent<RequestPreVoteReply>(S4).value().vote_granted);
}

// ---- Leader stickiness

// S3 asks for a vote in a much higher term.
bool votes_for_s3(Cluster& c, ServerId voter, bool transfer = false) {
  c.receive(voter, S3, 9, RequestVote{.last_log = at(1, 1), .transfer = transfer});
  const bool voted = c[voter].voted_for == S3;
  EXPECT_EQ(c.effects(voter).message_ignored, !voted);
  EXPECT_FALSE(c.effects(voter).message_refused);
  return voted;
}

TEST(Stickiness, a_follower_with_a_leader_ignores_a_candidate_and_its_term) {
  PreVoteCluster c;
  EXPECT_FALSE(votes_for_s3(c, S2));
  EXPECT_EQ(c.term_of(S2), 1);
  EXPECT_TRUE(c.sent_nothing(S2));
}

TEST(Stickiness, when_it_is_off_a_follower_with_a_leader_votes) {
  RunningCluster c(3, {.leader_stickiness = false});
  EXPECT_TRUE(votes_for_s3(c, S2));
  EXPECT_TRUE(votes_for_s3(c, S1));
}

TEST(Stickiness, lasts_for_the_minimum_election_timeout) {
  PreVoteCluster c;
  c.tick(S2, 149);
  EXPECT_FALSE(votes_for_s3(c, S2));
  c.tick(S2);
  EXPECT_TRUE(votes_for_s3(c, S2));
}

TEST(Stickiness, only_a_message_from_the_leader_renews_it) {
  PreVoteCluster c;
  c.tick(S2, 149);
  c.receive(S2, S1, 1, AppendEntries{});
  c.tick(S2, 149);
  EXPECT_FALSE(votes_for_s3(c, S2));
  c.receive(S2, S3, 1, denied);
  c.tick(S2);
  EXPECT_TRUE(votes_for_s3(c, S2));
}

TEST(Stickiness, pre_vote_messages_from_a_restarted_leader_do_not_renew_it) {
  PreVoteCluster c;
  c.miss_leader({S2});
  c.receive(S2, S1, 1, RequestPreVote{});
  c.receive(S2, S1, 1, RequestPreVoteReply{});
  EXPECT_TRUE(votes_for_s3(c, S2));
}

TEST(Stickiness, a_leader_ignores_candidates_for_as_long_as_it_leads) {
  PreVoteCluster c;
  c.run_ticks(S1, 300);
  EXPECT_FALSE(votes_for_s3(c, S1));
  EXPECT_TRUE(c.leads(S1));
}

TEST(Stickiness, does_not_apply_to_a_leadership_transfer) {
  PreVoteCluster c;
  EXPECT_TRUE(votes_for_s3(c, S2, /*transfer=*/true));
  EXPECT_TRUE(votes_for_s3(c, S1, /*transfer=*/true));
}

// It may have confirmed the leader's lease just before it crashed.
TEST(Stickiness, a_restarted_server_assumes_that_it_has_a_leader) {
  PreVoteCluster c;
  c.restart(S2);
  c.tick(S2, 149);
  EXPECT_FALSE(votes_for_s3(c, S2));
  c.tick(S2);
  EXPECT_TRUE(votes_for_s3(c, S2));
}

TEST(Stickiness, a_server_with_an_empty_disk_votes_at_once) {
  Cluster c(3, {});
  c.restart(S2);
  EXPECT_TRUE(votes_for_s3(c, S2));
}

}  // namespace
}  // namespace raft::node_test
