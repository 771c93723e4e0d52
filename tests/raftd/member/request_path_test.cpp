#include <gtest/gtest.h>

#include <expected>
#include <optional>
#include <string>

#include "raftd/member/lock_waiter.h"
#include "raftd/member/test_cluster.h"

namespace raft::member {
namespace {

using store::Error;

const WriteRequest put_k{store::Put{"k", "v"}};
const store::Range all_keys{"k", "l"};

security::GuardedStore state_with_keys(int count) {
  security::GuardedStore state;
  for (int i = 0; i < count; ++i) {
    prepare(state, store::Request(store::Put{"k" + std::to_string(i), std::string(100, 'v')}));
  }
  return state;
}

TEST(ARestartedFollower, ServesSerializableReadsAfterQuorumLossWithoutAnEarlierRequest) {
  TestCluster cluster;
  Host& leader = *cluster.leader();
  Host& survivor = cluster.follower(0);
  Host& other = cluster.follower(1);
  cluster.put(leader, "k");
  cluster.run_for(seconds(1));
  cluster.crash(survivor, false);
  cluster.start(survivor);
  cluster.run_for(seconds(2));
  cluster.crash(leader, false);
  cluster.crash(other, false);
  const Response read = cluster.call(survivor, ReadRequest{all_keys, /*serializable=*/true});
  EXPECT_EQ(body_of<store::RangeResponse>(read).kvs.size(), 1u);
}

class AForwardedWrite : public testing::Test, protected TestCluster {
 protected:
  // Sends this many copies of the first attempt to reach the leader.
  void copy_first_request(unsigned copies) {
    hooks.copies = [this, copies](const Host&, const Host&, const Packet& packet) {
      return peer_message_in<LeaderRequest>(packet) != nullptr && ++requests == 1 ? copies : 1;
    };
  }
  void expect_applied_once(const Responses& write) {
    EXPECT_TRUE(await(write).result);
    run_for(seconds(2));
    EXPECT_EQ(version_of("k"), 1);
  }

  int requests = 0;
};

TEST_F(AForwardedWrite, IsSentAgainIfTheMessageIsLost) {
  copy_first_request(0);
  expect_applied_once(submit(follower(), put_k));
  EXPECT_EQ(requests, 2);
}

TEST_F(AForwardedWrite, IsAppliedOnceIfTheMessageIsDuplicated) {
  copy_first_request(3);
  expect_applied_once(submit(follower(), put_k));
}

// The leader rejects writes during a transfer, which here fails because its target is down.
TEST_F(AForwardedWrite, IsRetriedIfItsRejectionIsLost) {
  Host& target = follower(1);
  crash(target, false);
  submit(*leader(), MoveLeaderRequest{target.id});
  hooks.copies = [this](const Host&, const Host&, const Packet& packet) {
    return peer_message_in<LeaderReply>(packet) != nullptr && ++requests == 1 ? 0u : 1u;
  };
  expect_applied_once(submit(follower(), put_k));
  EXPECT_GE(requests, 2);
}

// The crash moves through the write's path: before the leader has it, before any follower has it,
// and after its commit.
TEST(AForwardedWriteDuringALeaderChange, IsAppliedOnce) {
  for (int delay = 0; delay < 16; ++delay) {
    TestCluster cluster;
    const Responses write = cluster.submit(cluster.follower(), put_k);
    cluster.run_for(Millis(delay));
    cluster.crash(*cluster.leader(), true);
    EXPECT_TRUE(cluster.await(write).result);
    cluster.run_until([&] { return cluster.leader() != nullptr; });
    EXPECT_EQ(cluster.version_of("k"), 1) << "crash after " << delay << " ms";
  }
}

class WithoutAQuorum : public testing::Test, protected TestCluster {
 protected:
  WithoutAQuorum() : TestCluster(settings()) {
    crash(follower(1), false);
    crash(*leader(), false);
    run_for(seconds(2));
  }
  static ClusterSettings settings() {
    ClusterSettings settings;
    settings.member.max_pending_bytes = 1000;
    return settings;
  }

  Host& alone = follower();
};

TEST_F(WithoutAQuorum, EachRequestTimesOutAtItsOwnDeadline) {
  const Millis sent = now();
  const Responses patient = submit(alone, put_k);
  EXPECT_EQ(error_of(call(alone, put_k, {.timeout = seconds(1)})), Error::timeout);
  EXPECT_GE(now() - sent, seconds(1));
  EXPECT_LT(now() - sent, Millis(1300));
  EXPECT_EQ(error_of(await(patient)), Error::timeout);
  EXPECT_GT(now() - sent, Millis(4800));
}

TEST_F(WithoutAQuorum, ARequestThatRequiresALeaderFailsAtOnce) {
  EXPECT_EQ(error_of(call(alone, put_k, {.require_leader = true})), Error::no_leader);
}

TEST_F(WithoutAQuorum, ACanceledRequestGetsOneResponse) {
  const Responses write = submit(alone, put_k);
  for (int i = 0; i < 2; ++i) input(alone, [this](Member& member) { member.cancel(last_request); });
  run_for(seconds(6));
  ASSERT_EQ(write->size(), 1u);
  EXPECT_EQ(error_of(write->front()), Error::canceled);
}

TEST_F(WithoutAQuorum, StoppingFailsPendingAndLaterRequests) {
  const Responses write = submit(alone, put_k);
  const Responses read = submit(alone, ReadRequest{all_keys});
  input(alone, [](Member& member) { member.stop_serving(); });
  EXPECT_EQ(error_of(await(write)), Error::stopped);
  EXPECT_EQ(error_of(await(read)), Error::stopped);
  EXPECT_EQ(error_of(call(alone, put_k)), Error::stopped);
}

TEST_F(WithoutAQuorum, WritesCountAgainstTheLimitUntilTheyFinish) {
  const Responses large = submit(alone, WriteRequest{store::Put{"k", std::string(1000, 'v')}});
  EXPECT_EQ(error_of(call(alone, put_k)), Error::too_many_requests);
  await(large);
  EXPECT_EQ(error_of(call(alone, put_k)), Error::timeout);
}

TEST(ALargeRead, RunsInTheBackgroundOnItsOwnRevisionWhileWritesContinue) {
  ClusterSettings settings;
  settings.member.max_inline_reads = 10;
  const security::GuardedStore state = state_with_keys(20);
  TestCluster cluster(settings, &state);
  Host& leader = *cluster.leader();
  cluster.slow_jobs(leader, seconds(3));
  const Responses read = cluster.submit(leader, ReadRequest{all_keys});
  cluster.run_for(seconds(2));

  EXPECT_TRUE(cluster.put(leader, "k-new").result);
  EXPECT_EQ(cluster.version_of("k-new"), 1);
  EXPECT_TRUE(read->empty());
  const Response response = cluster.await(read);
  EXPECT_EQ(body_of<store::RangeResponse>(response).kvs.size(), 20u);
  EXPECT_EQ(response.header.revision, state.store().revision());
  EXPECT_EQ(cluster.report.coverage["leader changes"], 1u);
}

TEST(TheResponseLimit, RejectsReadsAndWritesThatWouldExceedIt) {
  ClusterSettings settings;
  settings.member.max_response_bytes = 5000;
  const security::GuardedStore state = state_with_keys(20);
  TestCluster cluster(settings, &state);
  Host& host = cluster.follower();
  EXPECT_TRUE(cluster.call(host, ReadRequest{all_keys}).result);

  store::Txn txn{.success = {{all_keys}, {all_keys}}};
  EXPECT_EQ(error_of(cluster.call(host, ReadRequest{txn})), Error::response_too_large);
  txn.success.push_back({store::Put{"other", "v"}});
  EXPECT_EQ(error_of(cluster.call(host, WriteRequest{txn})), Error::response_too_large);
  EXPECT_EQ(cluster.version_of("other"), 0);
}

TEST(TheResponseLimit, RevealsNothingAboutForbiddenKeys) {
  ClusterSettings settings;
  settings.member.max_response_bytes = 5000;
  security::GuardedStore state = state_with_alice();
  prepare(state, store::Request(store::Put{"k", std::string(6000, 'v')}));
  TestCluster cluster(settings, &state);
  Host& host = cluster.follower();
  const store::Txn txn{.success = {{all_keys}, {store::Put{"other", "v"}}}};
  EXPECT_EQ(error_of(cluster.call(host, WriteRequest{txn}, as_root)), Error::response_too_large);
  EXPECT_EQ(error_of(cluster.call(host, WriteRequest{txn}, as_alice)), Error::permission_denied);
}

TEST(TheQuota, RaisesAnAlarmThatStopsPutsEverywhereUntilItIsDisarmed) {
  ClusterSettings settings;
  settings.member.quota_bytes = 1000;
  TestCluster cluster(settings);
  Host& host = cluster.follower();
  EXPECT_EQ(error_of(cluster.put(host, "k", std::string(1000, 'v'))), Error::no_space);
  cluster.run_for(Millis(200));
  const store::Alarm alarm{host.id, store::AlarmType::no_space};
  EXPECT_EQ(cluster.leader()->member->state().store().alarms(), std::vector{alarm});
  EXPECT_EQ(error_of(cluster.put(*cluster.leader(), "k")), Error::no_space);
  EXPECT_TRUE(cluster.call(host, WriteRequest{store::DeleteRange{"k"}}).result);

  EXPECT_TRUE(cluster.call(host, WriteRequest{store::ClearAlarm{alarm}}).result);
  EXPECT_TRUE(cluster.put(host, "k").result);
}

TEST(TheCorruptionCheck, RaisesAnAlarmOnlyForTheMemberThatDiffers) {
  ClusterSettings settings;
  settings.member.hash_interval = 5;
  TestCluster cluster(settings);
  ASSERT_TRUE(cluster.put(cluster.follower(), "k", "right").result);
  cluster.run_for(seconds(2));
  const store::Store& leaders = cluster.leader()->member->state().store();
  EXPECT_TRUE(leaders.alarms().empty());

  security::GuardedStore corrupt;
  prepare(corrupt, store::Request(store::Put{"k", "wrong"}));
  const_cast<security::GuardedStore&>(cluster.follower().member->state()) = corrupt;
  cluster.run_for(seconds(2));
  const store::Alarm alarm{cluster.follower().id, store::AlarmType::corrupt};
  EXPECT_EQ(leaders.alarms(), std::vector{alarm});
  EXPECT_EQ(error_of(cluster.put(*cluster.leader(), "k")), Error::corrupt);
}

TEST(TheCorruptionAlarm, SuspendsTheRevocationOfExpiredLeases) {
  TestCluster cluster;
  Host& leader = *cluster.leader();
  const store::Alarm alarm{leader.id, store::AlarmType::corrupt};
  ASSERT_TRUE(cluster.call(leader, WriteRequest{store::LeaseGrant{7, 2}}).result);
  ASSERT_TRUE(cluster.call(leader, WriteRequest{store::RaiseAlarm{alarm}}).result);
  const LogIndex last = leader.member->status().last_index;
  cluster.run_for(seconds(10));
  EXPECT_EQ(leader.member->status().last_index.value, last.value);
  ASSERT_TRUE(cluster.call(leader, WriteRequest{store::ClearAlarm{alarm}}).result);
  cluster.run_for(Millis(300));
  EXPECT_EQ(leader.member->state().store().leases().find(7), nullptr);
}

TEST(ARestartedMember, ShowsAnonymousClientsNothingBeforeItHasReplayedItsUsers) {
  TestCluster cluster;
  Host& host = cluster.follower();
  const auto restart = [&] {
    cluster.crash(host, false);
    for (const Host& other : cluster.hosts()) cluster.cut(other, host, seconds(1));
    cluster.start(host);
    return cluster.now();
  };
  const InspectRequest status{Privilege::any_user};
  const Millis without_users = restart();
  EXPECT_TRUE(cluster.call(host, status).result);
  EXPECT_LT(cluster.now() - without_users, Millis(100)) << "it needs no leader for that";

  for (const security::UsersRequest& request : std::vector<security::UsersRequest>{
           security::AddUser{"root", "hash"}, security::GrantRole{"root", "root"},
           security::EnableAuth{}}) {
    ASSERT_TRUE(cluster.call(host, AuthRequest{request}).result);
  }
  for (const Request& request : std::vector<Request>{status, HashRequest{}}) {
    const Millis restarted = restart();
    EXPECT_TRUE(cluster.call(host, InspectRequest{Privilege::anyone}).result);
    EXPECT_LT(cluster.now() - restarted, Millis(100)) << "/livez needs no leader";
    EXPECT_EQ(error_of(cluster.call(host, request)), Error::user_empty);
  }
}

TEST(ALockWithoutALease, GetsOneOfSixtySeconds) {
  TestCluster cluster;
  std::optional<std::expected<LockResult, Error>> result;
  cluster.input(cluster.follower(), [&](Member& member) {
    LockWaiter::start(member, {.queue = "lock"}, {}, [&](const auto& done) { result = done; });
  });
  cluster.run_until([&] { return result.has_value(); });
  EXPECT_NE(result->value().revision, 0);
  const Response lease =
      cluster.call(cluster.follower(), TimeToLiveRequest{(*result)->place.lease});
  EXPECT_EQ(std::get<LeaseStatus>(lease.result.value()).granted_ttl, 60);
}

}  // namespace
}  // namespace raft::member
