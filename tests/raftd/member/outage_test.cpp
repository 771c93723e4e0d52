// No request may get a final error only because its member starts, stops or has no leader.

#include <gmock/gmock.h>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "raftd/member/test_cluster.h"

namespace raft::member {
namespace {

using store::Error;

// A stream with one watch of the key k.
class Watcher {
 public:
  Watcher(TestCluster& cluster, Host& host, const RequestContext& context) {
    WatchSink sink;
    sink.on_responses = [this, &host](const Header&, const auto& responses) {
      for (const store::WatchResponse& response : responses) {
        canceled = canceled || response.canceled;
        for (const store::Event& event : response.events) values.push_back(event.kv->value);
      }
      host.member->acknowledge_watch(stream_);
    };
    sink.on_unavailable = [this](Error error) { ended = error; };
    sink.on_leader_lost = [this] { leader_lost = true; };
    stream_ = host.member->open_watch_stream(sink);
    cluster.call(host, CreateWatchRequest{stream_, {.key = "k", .start_revision = 1}}, context);
    cluster.run_for(Millis(100));
  }

  bool canceled = false;
  bool leader_lost = false;
  std::optional<Error> ended;
  std::vector<std::string> values;

 private:
  store::StreamId stream_ = 0;
};

void crash_all(TestCluster& cluster) {
  for (Host& host : cluster.hosts()) cluster.crash(host, false);
}

void start_all(TestCluster& cluster) {
  for (Host& host : cluster.hosts()) cluster.start(host);
}

const RequestContext needs_leader{.require_leader = true};
const InspectRequest login{
    .privilege = Privilege::anyone, .linearizable = true, .starts_login = true};

Millis election_timeout(const Host& host) {
  return std::chrono::duration_cast<Millis>(host.settings.tick *
                                            host.settings.raft.timing.election_timeout_min);
}

// Returns when the host has noticed that it has no leader.
void isolate(TestCluster& cluster, Host& host, Millis duration = seconds(60)) {
  for (const Host& other : cluster.hosts()) {
    cluster.cut(other, host, duration);
    cluster.cut(host, other, duration);
  }
  cluster.run_until([&] { return host.member->status().leader == 0; });
}

TEST(AnOutage, EndsTheStreamOfANewWatchWhichCanThenResume) {
  TestCluster cluster;
  Host& host = cluster.follower();
  cluster.put(host, "k", "before");
  crash_all(cluster);
  cluster.start(host);
  const Watcher first(cluster, host, {});
  EXPECT_FALSE(first.canceled);
  EXPECT_EQ(first.ended, Error::timeout);

  start_all(cluster);
  const Watcher second(cluster, host, {});
  cluster.put(host, "k", "after");
  EXPECT_THAT(second.values, testing::ElementsAre("before", "after"));
}

TEST(ARestartedMember, ReportsALostLeaderToWatchersOnlyAfterItHadOne) {
  TestCluster cluster;
  Host& host = cluster.follower();
  crash_all(cluster);
  cluster.start(host);
  const Watcher early(cluster, host, {});
  EXPECT_FALSE(early.leader_lost);
  EXPECT_EQ(early.ended, Error::timeout);

  start_all(cluster);
  const Watcher late(cluster, host, {});
  EXPECT_FALSE(late.leader_lost);
  for (const Host& other : cluster.hosts()) cluster.cut(other, host, seconds(60));
  cluster.run_for(seconds(10));
  EXPECT_TRUE(late.leader_lost);
}

TEST(AnIsolatedMember, EndsItsStreamsAfterThreeElectionTimeouts) {
  for (const bool leads : {false, true}) {
    TestCluster cluster;
    Host& host = leads ? *cluster.leader() : cluster.follower();
    const Watcher watcher(cluster, host, {});
    isolate(cluster, host);
    const Responses renewal = cluster.submit(host, KeepAliveRequest{1}, needs_leader);
    EXPECT_EQ(error_of(cluster.call(host, login, needs_leader)), Error::no_leader);
    cluster.run_for(3 * election_timeout(host) - Millis(200));
    EXPECT_FALSE(watcher.leader_lost);
    EXPECT_TRUE(renewal->empty());

    cluster.run_for(Millis(400));
    EXPECT_TRUE(watcher.leader_lost);
    ASSERT_FALSE(renewal->empty());
    EXPECT_EQ(error_of(renewal->front()), Error::no_leader);
  }
}

store::Revision revision_of_backup(const Response& response) {
  return std::get<Backup>(response.result.value())->store().revision();
}

TEST(AnIsolatedMember, GivesOnlyALocalBackup) {
  TestCluster cluster;
  Host& host = cluster.follower();
  isolate(cluster, host);
  cluster.put(*cluster.leader(), "k");
  EXPECT_EQ(error_of(cluster.call(host, BackupRequest{})), Error::timeout);

  // By now, no election can explain the missing leader.
  const Responses later = cluster.submit(host, BackupRequest{});
  cluster.run_for(Millis(100));
  ASSERT_FALSE(later->empty());
  EXPECT_EQ(error_of(later->front()), Error::no_leader);
  EXPECT_EQ(revision_of_backup(cluster.call(host, BackupRequest{.local = true})), 1);
}

TEST(AnIsolatedLeader, GivesNoBackupWhileItStillBelievesThatItLeads) {
  TestCluster cluster;
  Host& host = *cluster.leader();
  for (const Host& other : cluster.hosts()) cluster.cut(other, host, seconds(60));
  EXPECT_EQ(error_of(cluster.call(host, BackupRequest{})), Error::timeout);
}

TEST(AShortOutage, DelaysABackupUntilItIsCurrent) {
  TestCluster cluster;
  Host& host = cluster.follower();
  isolate(cluster, host, 3 * election_timeout(host));
  const store::Revision written = cluster.put(*cluster.leader(), "k").header.revision;
  EXPECT_EQ(revision_of_backup(cluster.call(host, BackupRequest{})), written);
}

TEST(AShortOutage, EndsNoStream) {
  TestCluster cluster;
  Host& host = cluster.follower();
  cluster.call(host, WriteRequest{store::LeaseGrant{.id = 1, .ttl = 60}});
  const Watcher watcher(cluster, host, {});
  isolate(cluster, host, 3 * election_timeout(host));
  const Response renewal = cluster.call(host, KeepAliveRequest{1}, needs_leader);
  EXPECT_EQ(error_of(renewal), std::nullopt);
  cluster.run_for(seconds(10));
  EXPECT_FALSE(watcher.leader_lost);
}

TEST(AFounderThatNeverHadALeader, LetsWatchesAndLoginsWait) {
  TestCluster cluster;
  Host& host = cluster.follower();
  crash_all(cluster);
  host.disk = {};
  cluster.start(host);
  const Watcher watcher(cluster, host, {});
  EXPECT_EQ(error_of(cluster.call(host, login, needs_leader)), Error::timeout);
  EXPECT_FALSE(watcher.leader_lost);
}

TEST(ARestartedMember, DoesNotReportALostLeaderToLoginsOrRenewals) {
  TestCluster cluster;
  Host& host = cluster.follower();
  crash_all(cluster);
  cluster.start(host);
  const Millis sent = cluster.now();
  EXPECT_EQ(error_of(cluster.call(host, KeepAliveRequest{1}, needs_leader)), Error::timeout);
  EXPECT_LT(cluster.now() - sent, 3 * election_timeout(host));
  EXPECT_EQ(error_of(cluster.call(host, login, needs_leader)), Error::timeout);
}

TEST(AStoppingMember, NeverReportsALostLeader) {
  TestCluster cluster;
  Host& host = *cluster.leader();
  const Watcher watcher(cluster, host, {});
  isolate(cluster, host);
  cluster.input(host, [](Member& member) { member.begin_shutdown(); });
  cluster.run_for(seconds(10));
  EXPECT_FALSE(watcher.leader_lost);
  EXPECT_EQ(error_of(cluster.call(host, login, needs_leader)), Error::stopped);
  EXPECT_EQ(error_of(cluster.call(host, KeepAliveRequest{1}, needs_leader)), Error::stopped);
}

TEST(AnOutage, EndsTheStreamIfTheMemberCannotLookUpTheToken) {
  const security::GuardedStore state = state_with_alice();
  TestCluster cluster({}, &state);
  Host& host = cluster.follower();
  const RequestContext unknown_token{SimpleToken{"unknown"}};
  const Watcher with_quorum(cluster, host, unknown_token);
  EXPECT_TRUE(with_quorum.canceled);
  EXPECT_EQ(with_quorum.ended, std::nullopt);

  for (const Host& other : cluster.hosts()) cluster.cut(other, host, seconds(60));
  const Watcher without_quorum(cluster, host, unknown_token);
  EXPECT_FALSE(without_quorum.canceled);
  EXPECT_EQ(without_quorum.ended, Error::timeout);
}

TEST(AStoppingMember, EndsTheStreamOfANewWatch) {
  TestCluster cluster;
  Host& host = cluster.follower();
  cluster.input(host, [](Member& member) { member.stop_serving(); });
  const Watcher watcher(cluster, host, {});
  EXPECT_FALSE(watcher.canceled);
  EXPECT_EQ(watcher.ended, Error::stopped);
}

TEST(AStartingMember, DoesNotRejectAnonymousClientsBecauseOfItsSnapshot) {
  const security::GuardedStore state = state_with_alice();
  TestCluster cluster({}, &state);
  Host& host = cluster.follower();
  ASSERT_TRUE(cluster.call(host, AuthRequest{security::DisableAuth{}}, as_root).result);
  crash_all(cluster);
  cluster.start(host);
  const Watcher watcher(cluster, host, {});
  EXPECT_FALSE(watcher.canceled);
  EXPECT_EQ(error_of(cluster.put(host, "k")), Error::timeout);
}

TEST(AStartingMember, RaisesNoAlarmBecauseOfTheSizeOfItsSnapshot) {
  security::GuardedStore state;
  prepare(state, store::Request(store::Put{"large", std::string(2000, 'v')}));
  prepare(state, store::Request(store::Put{"small"}));
  ClusterSettings settings;
  settings.member.quota_bytes = 1000;
  TestCluster cluster(settings, &state);
  Host& host = cluster.follower();
  cluster.call(host, WriteRequest{store::DeleteRange{"large"}});
  const store::Revision revision =
      cluster.call(host, WriteRequest{store::DeleteRange{"small"}}).header.revision;
  ASSERT_TRUE(cluster.call(host, WriteRequest{store::Compact{revision}}).result);
  cluster.run_for(seconds(1));
  cluster.crash(host, false);
  cluster.start(host);
  EXPECT_EQ(error_of(cluster.put(host, "k")), std::nullopt);
}

TEST(AStartingMember, LooksForTheLeaderBeforeItReportsNone) {
  TestCluster cluster;
  Host& host = cluster.follower();
  const WriteRequest put{store::Put{"k", "v"}};
  cluster.crash(host, false);
  cluster.start(host);
  EXPECT_EQ(error_of(cluster.call(host, put, {.require_leader = true})), std::nullopt);

  crash_all(cluster);
  cluster.start(host);
  for (const Millis limit : {Millis(1400), Millis(100)}) {
    const Millis sent = cluster.now();
    EXPECT_EQ(error_of(cluster.call(host, put, {.require_leader = true})), Error::no_leader);
    EXPECT_LT(cluster.now() - sent, limit);
  }
}

}  // namespace
}  // namespace raft::member
