#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

#include "raftd/member/test_cluster.h"

namespace raft::member {
namespace {

class ALease : public testing::Test, protected TestCluster {
 protected:
  std::int64_t grant(std::int64_t ttl) {
    const Response granted = call(follower(), WriteRequest{store::LeaseGrant{7, ttl}});
    return body_of<store::LeaseGrantResponse>(granted).ttl;
  }
  std::int64_t ttl_after(const Request& request) {
    return std::get<LeaseStatus>(call(follower(), request).result.value()).ttl;
  }
  std::int64_t renew() { return ttl_after(KeepAliveRequest{7}); }
  std::int64_t time_left() { return ttl_after(TimeToLiveRequest{7}); }
  void move_leader() { ASSERT_TRUE(call(*leader(), MoveLeaderRequest{follower().id}).result); }
};

TEST_F(ALease, HasItsTimeLeftRoundedDown) {
  ASSERT_EQ(grant(5), 5);
  EXPECT_EQ(time_left(), 4);
  run_for(Millis(4200));
  EXPECT_EQ(time_left(), 0);
}

TEST_F(ALease, IsRevokedOnceWhenItsTimeIsUp) {
  int revocations = 0;
  hooks.applied = [&](const Host& host, LogIndex, std::string_view command) {
    const auto request = store::request_in(security::signed_in(command).request);
    if (host.leads() && std::holds_alternative<store::LeaseRevoke>(*request)) ++revocations;
  };
  grant(3);
  run_for(Millis(2900));
  EXPECT_EQ(revocations, 0);
  run_for(Millis(300));
  EXPECT_EQ(time_left(), -1);
  EXPECT_EQ(renew(), 0);
  run_for(seconds(1));
  EXPECT_EQ(revocations, 1);
}

TEST_F(ALease, GetsItsWholeTimeAgainFromARenewal) {
  grant(5);
  run_for(seconds(4));
  EXPECT_EQ(renew(), 5);
  run_for(Millis(1500));
  EXPECT_EQ(time_left(), 3);
}

TEST_F(ALease, DoesNotInheritTheTimerOfAnEarlierLeaseWithItsId) {
  grant(3);
  run_for(Millis(2500));
  ASSERT_TRUE(call(follower(), WriteRequest{store::LeaseRevoke{7}}).result);
  grant(3);
  run_for(Millis(1500));
  EXPECT_EQ(time_left(), 1);
}

TEST_F(ALease, KeepsItsCheckpointUnderANewLeader) {
  grant(6);
  run_for(Millis(4500));
  move_leader();
  EXPECT_EQ(time_left(), 1);
}

TEST_F(ALease, KeepsARenewalThatFollowsACheckpointUnderANewLeader) {
  grant(6);
  run_for(Millis(4500));
  renew();
  move_leader();
  EXPECT_EQ(time_left(), 5);
}

TEST_F(ALease, KeepsARenewalThatFollowsAnInheritedCheckpoint) {
  grant(6);
  run_for(Millis(4500));
  move_leader();
  renew();
  move_leader();
  EXPECT_EQ(time_left(), 5);
}

TEST_F(ALease, DoesNotCountARenewalThatANewLeaderCouldDiscard) {
  grant(6);
  run_for(Millis(4200));  // the last checkpoint leaves two seconds
  for (Host& host : hosts()) slow_disk(host, Millis(500), Millis(500));
  const Responses renewal = submit(follower(), KeepAliveRequest{7});
  run_for(Millis(50));
  EXPECT_EQ(time_left(), 2);
  ASSERT_TRUE(renewal->empty());
  ASSERT_TRUE(await(renewal).result);
  EXPECT_EQ(time_left(), 5);
}

TEST_F(ALease, IsRenewedByTheNextLeaderIfTheLeaderFreezes) {
  grant(5);
  Host& via = follower();
  pause(*leader(), seconds(10));
  const Millis sent = now();
  EXPECT_EQ(std::get<LeaseStatus>(call(via, KeepAliveRequest{7}).result.value()).ttl, 5);
  EXPECT_LT(now() - sent, seconds(3));
}

TEST_F(ALease, IsNotRenewedByAStoppingLeaderThatHasProposedItsRevocation) {
  grant(1);
  run_for(Millis(850));
  for (Host& host : hosts()) slow_disk(host, Millis(500), Millis(500));
  run_for(Millis(300));
  input(*leader(), [](Member& member) { member.stop_serving(); });
  EXPECT_EQ(renew(), 0);
}

TEST(TheMinimumTtl, IsOneAndAHalfElectionTimeoutsRoundedUp) {
  ClusterSettings settings;
  settings.member.raft.timing = {
      .election_timeout_min = 10, .election_timeout_max = 20, .heartbeat_interval = 1};
  TestCluster cluster(settings);
  for (const std::int64_t ttl : {-1, 0, 1, 2}) {
    const Response granted =
        cluster.call(cluster.follower(), WriteRequest{store::LeaseGrant{0, ttl}});
    EXPECT_EQ(body_of<store::LeaseGrantResponse>(granted).ttl, 2);
  }
}

TEST(RenewalsInFlight, ShareConfirmationRounds) {
  constexpr store::LeaseId leases = 1500;
  security::GuardedStore state;
  for (store::LeaseId id = 1; id <= leases; ++id) {
    prepare(state, store::Request(store::LeaseGrant{id, 10}));
  }
  TestCluster cluster({.min_latency = Millis(10), .max_latency = Millis(12)}, &state);
  int confirmations = 0;
  cluster.hooks.copies = [&](const Host&, const Host&, const Packet& packet) {
    const auto* const message = std::get_if<Message>(&packet);
    if (message != nullptr && std::holds_alternative<VerifyLeader>(message->body)) ++confirmations;
    return 1u;
  };
  const Millis sent = cluster.now();
  std::vector<Responses> renewals;
  for (store::LeaseId id = 1; id <= leases; ++id) {
    renewals.push_back(cluster.submit(cluster.follower(), KeepAliveRequest{id}));
  }
  for (const Responses& renewal : renewals) {
    ASSERT_EQ(std::get<LeaseStatus>(cluster.await(renewal).result.value()).ttl, 10);
  }
  EXPECT_GT(confirmations, 0);
  EXPECT_LE(confirmations, 12);
  EXPECT_LT(cluster.now() - sent, Millis(150));
}

}  // namespace
}  // namespace raft::member
