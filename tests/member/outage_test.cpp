// No request may get a final error only because its member starts, stops or has no leader.

#include <gmock/gmock.h>

#include <optional>
#include <string>
#include <vector>

#include "member/test_cluster.h"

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
