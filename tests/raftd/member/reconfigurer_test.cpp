#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <variant>

#include "raftd/member/test_cluster.h"

namespace raft::member {
namespace {

MemberChangeRequest removal_of(const Host& host) {
  return {{.kind = MemberChange::Kind::remove, .member = {.id = host.id}}};
}

MemberChangeRequest addition(bool learner) {
  return {{.member = {.peer_urls = {"http://new:2380"}, .stays_learner = learner}}};
}

TEST(WithOneOfThreeMembersDown, OnlyThatMemberCanBeRemoved) {
  TestCluster cluster;
  Host& dead = cluster.follower(0);
  Host& live = cluster.follower(1);
  cluster.crash(dead, false);
  EXPECT_EQ(error_of(cluster.call(live, removal_of(live))), store::Error::unhealthy);
  EXPECT_EQ(error_of(cluster.call(live, removal_of(*cluster.leader()))), store::Error::unhealthy);
  EXPECT_TRUE(cluster.put(live, "k").result);
  EXPECT_TRUE(cluster.call(live, removal_of(dead)).result);

  cluster.start(dead);
  cluster.run_until([&] { return dead.removed; });
}

TEST(WithOneOfThreeMembersDown, OnlyALearnerCanBeAdded) {
  TestCluster cluster;
  cluster.crash(cluster.follower(), false);
  EXPECT_EQ(error_of(cluster.call(cluster.follower(), addition(false))), store::Error::unhealthy);
  EXPECT_TRUE(cluster.call(cluster.follower(), addition(true)).result);
}

TEST(AVoterWhoseDiskHangs, CountsAsDown) {
  for (const int writes : {0, 1, 200}) {
    SCOPED_TRACE(std::to_string(writes) + " writes since the disk hung");
    TestCluster cluster;
    Host& leader = *cluster.leader();
    Host& hung = cluster.follower(0);
    const Host& healthy = cluster.follower(1);
    cluster.slow_disk(hung, seconds(60), seconds(60));
    for (int i = 0; i < writes; ++i) cluster.put(leader, "k");
    for (const auto& change : {removal_of(healthy), removal_of(leader), addition(false)}) {
      EXPECT_EQ(error_of(cluster.call(leader, change)), store::Error::unhealthy);
    }
    EXPECT_TRUE(cluster.put(leader, "k").result);
    EXPECT_TRUE(cluster.call(leader, removal_of(hung)).result);
  }
}

TEST(ALeaderWhoseDiskHangs, DoesNotCountItself) {
  TestCluster cluster;
  Host& hung = *cluster.leader();
  Host& host = cluster.follower(0);
  cluster.slow_disk(hung, seconds(60), seconds(60));
  EXPECT_EQ(error_of(cluster.call(host, removal_of(cluster.follower(1)))), store::Error::unhealthy);
  EXPECT_TRUE(cluster.put(host, "k").result);
}

TEST(AVoterWithASlowDisk, CountsIfItStoresAnEntryWithinAnElectionTimeout) {
  TestCluster cluster;
  cluster.slow_disk(cluster.follower(0), Millis(300), seconds(60));
  EXPECT_TRUE(cluster.call(*cluster.leader(), removal_of(cluster.follower(1))).result);
}

TEST(AMembershipChange, IsRejectedIfItsUrlsAreTooLong) {
  TestCluster cluster;
  Host& host = cluster.follower();
  const auto error_with = [&](MemberChange::Kind kind, std::size_t bytes) {
    const std::string url = "http://" + std::string(bytes, 'x') + ":2380";
    return error_of(
        cluster.call(host, MemberChangeRequest{{kind, {.peer_urls = {url}, .id = host.id}}}));
  };
  EXPECT_EQ(error_with(MemberChange::Kind::add, 2048), store::Error::bad_member_urls);
  EXPECT_EQ(error_with(MemberChange::Kind::update, 2048), store::Error::bad_member_urls);
  EXPECT_EQ(error_with(MemberChange::Kind::add, 1900), std::nullopt);
}

TEST(AMembershipChange, IsNotSentAgainAfterItsUserWasDeleted) {
  for (const bool another_change : {false, true}) {
    security::GuardedStore state = state_with_alice();
    prepare(state, security::UsersRequest(security::GrantRole{"alice", "root"}));
    TestCluster cluster({}, &state);
    Host& leader = *cluster.leader();
    Host& host = cluster.follower();
    int lost = 0;
    cluster.hooks.copies = [&](const Host&, const Host&, const Packet& packet) {
      return peer_message_in<LeaderRequest>(packet) != nullptr && lost++ == 0 ? 0U : 1U;
    };
    const Responses removal = cluster.submit(host, removal_of(cluster.follower(1)), as_alice);
    cluster.run_until([&] { return lost > 0; });
    ASSERT_TRUE(cluster.call(leader, AuthRequest{security::DeleteUser{"alice"}}, as_root).result);
    if (another_change) {
      ASSERT_TRUE(cluster.call(leader, addition(true), as_root).result);
    }
    // The first attempt could still arrive, unless the configuration has changed since.
    EXPECT_EQ(error_of(cluster.await(removal)),
              another_change ? store::Error::permission_denied : store::Error::timeout);
    EXPECT_EQ(leader.member->configuration().voters.size(), 3U);
  }
}

TEST(ANewMember, VotesOnceItHasJoinedAndCaughtUp) {
  TestCluster cluster;
  const Response added = cluster.call(cluster.follower(), addition(false));
  cluster.run_for(seconds(1));
  const auto voters = [&] { return cluster.leader()->member->configuration().voters.size(); };
  EXPECT_EQ(voters(), 3u);
  cluster.join(cluster.follower(), std::get<MemberId>(added.result.value()).value, [] {});
  cluster.run_until([&] { return voters() == 4; });
}

// Adds a member, and starts it.
Host& join_learner(TestCluster& cluster, bool stays_learner = true) {
  const Response added = cluster.call(cluster.follower(), addition(stays_learner));
  const std::uint64_t id = std::get<MemberId>(added.result.value()).value;
  cluster.join(cluster.follower(), id, [] {});
  cluster.run_until([&] { return cluster.find(id) != nullptr; });
  return *cluster.find(id);
}

TEST(ANewMember, ServesNoReadBeforeItHasCaughtUp) {
  TestCluster cluster;
  cluster.put(cluster.follower(), "k");
  const Response read = cluster.call(join_learner(cluster), ReadRequest{store::Range{"k"}, true});
  EXPECT_EQ(body_of<store::RangeResponse>(read).count, 1);
}

TEST(ALearner, NoticesThatItHasLostItsLeader) {
  TestCluster cluster;
  Host& learner = join_learner(cluster);
  cluster.run_until([&] { return learner.member->status().leader != 0; });
  cluster.cut(*cluster.leader(), learner, seconds(2));
  cluster.run_for(Millis(1500));
  EXPECT_EQ(learner.member->status().leader, 0u);
  cluster.run_for(seconds(1));
  EXPECT_EQ(learner.member->status().leader, cluster.leader()->id);
}

MemberChangeRequest promotion_of(const Host& host) {
  return {{.kind = MemberChange::Kind::promote, .member = {.id = host.id}}};
}

// Replicates 95 entries, so that a learner that misses a few more still has 90% of the log.
void catch_up(TestCluster& cluster) {
  Host& leader = *cluster.leader();
  while (leader.member->status().last_index.value < 95) cluster.put(leader, "k");
  cluster.run_for(seconds(1));
}

// Expects a rejection within two of the shortest election timeouts.
void expect_not_ready(TestCluster& cluster, const Host& learner) {
  const Millis sent = cluster.now();
  EXPECT_EQ(error_of(cluster.call(cluster.follower(), promotion_of(learner))),
            store::Error::learner_not_ready);
  EXPECT_LT(cluster.now() - sent, Millis(1200));
}

TEST(APromotion, IsRejectedIfTheLearnerAnswersPingsButHasAStuckDisk) {
  TestCluster cluster;
  Host& learner = join_learner(cluster);
  catch_up(cluster);
  cluster.slow_disk(learner, seconds(8), seconds(8));
  cluster.put(*cluster.leader(), "k");
  expect_not_ready(cluster, learner);

  cluster.run_for(seconds(10));
  EXPECT_EQ(cluster.leader()->member->configuration().voters.size(), 3U);
  // The next promotion has a whole election timeout again.
  cluster.slow_disk(learner, Millis(400), Millis(400));
  cluster.put(*cluster.leader(), "k");
  EXPECT_TRUE(cluster.call(cluster.follower(), promotion_of(learner)).result);
}

TEST(APromotion, IsRejectedIfTheDiskOfALearnerWithTheWholeLogHangs) {
  TestCluster cluster;
  Host& learner = join_learner(cluster);
  catch_up(cluster);
  cluster.slow_disk(learner, seconds(8), seconds(8));
  expect_not_ready(cluster, learner);
}

TEST(APromotion, WaitsForTheLearnersFirstReplyToANewLeader) {
  TestCluster cluster;
  Host& learner = join_learner(cluster);
  catch_up(cluster);
  Host& successor = cluster.follower();
  cluster.pause(learner, Millis(300));
  ASSERT_TRUE(cluster.call(*cluster.leader(), MoveLeaderRequest{successor.id}).result);
  EXPECT_EQ(error_of(cluster.call(successor, promotion_of(learner))), std::nullopt);
}

TEST(APromotion, ContinuesAtTheNextLeader) {
  TestCluster cluster;
  Host& learner = join_learner(cluster);
  catch_up(cluster);
  Host& leader = *cluster.leader();
  cluster.hooks.copies = [&](const Host& from, const Host& to, const Packet& packet) {
    return &from == &leader && &to == &learner && std::holds_alternative<Message>(packet) ? 0U : 1U;
  };
  const Responses promotion = cluster.submit(leader, promotion_of(learner));
  cluster.run_for(Millis(100));
  ASSERT_TRUE(cluster.call(leader, MoveLeaderRequest{cluster.follower().id}).result);
  EXPECT_EQ(error_of(cluster.await(promotion)), std::nullopt);
}

// The node's own timeout starts again at every chunk.
TEST(APromotion, IsRejectedWhileTheLearnerReceivesALongSnapshot) {
  ClusterSettings settings{.min_latency = Millis(20), .max_latency = Millis(20)};
  settings.member.raft.entries_per_snapshot = 100;
  settings.member.raft.entries_kept = 0;
  settings.member.raft.bytes_per_piece = 64;
  TestCluster cluster(settings);
  Host& learner = join_learner(cluster);
  catch_up(cluster);
  cluster.crash(learner, false);
  for (int i = 0; i < 6; ++i) cluster.put(*cluster.leader(), "k", std::string(30000, 'v'));
  cluster.run_for(seconds(5));
  cluster.start(learner);
  cluster.run_for(Millis(500));
  expect_not_ready(cluster, learner);

  cluster.run_until([&] { return learner.installed_snapshot.value > 0; });
  cluster.run_for(seconds(1));
  EXPECT_TRUE(cluster.call(cluster.follower(), promotion_of(learner)).result);
}

TEST(AnAutomaticPromotion, DoesNotBlockOtherChangesIfTheLearnerStalls) {
  TestCluster cluster;
  bool stalled = false;  // until then, the new member gets entries but no pings
  cluster.hooks.copies = [&](const Host&, const Host& to, const Packet& packet) {
    if (to.slot().value <= 3) return 1U;
    const bool lost = stalled ? std::holds_alternative<Message>(packet)
                              : peer_message_in<Ping>(packet) != nullptr;
    return lost ? 0U : 1U;
  };
  const Host& learner = join_learner(cluster, false);
  catch_up(cluster);
  stalled = true;
  cluster.run_for(Millis(300));
  const Millis sent = cluster.now();
  EXPECT_TRUE(cluster.call(cluster.follower(), removal_of(learner)).result);
  EXPECT_LT(cluster.now() - sent, Millis(1200));
}

TEST(ALeaderThatIsRemoved, HandsOverToAMemberThatIsUp) {
  for (std::size_t dead = 0; dead < 4; ++dead) {
    TestCluster cluster({.members = 5});
    Host& leader = *cluster.leader();
    cluster.crash(cluster.follower(dead), false);
    const Millis sent = cluster.now();
    EXPECT_TRUE(cluster.call(cluster.follower(), removal_of(leader)).result);
    EXPECT_LT(cluster.now() - sent, Millis(300)) << "it waited for a timeout";
    cluster.run_until([&] { return leader.removed; });
  }
}

TEST(ARead, FinishesIfTheMemberThatItWaitsForIsRemoved) {
  TestCluster cluster({.members = 2, .min_latency = Millis(5)});
  Host& leader = *cluster.leader();
  int rounds = 0;  // only the first, which is the removal's own, gets through
  cluster.hooks.copies = [&](const Host&, const Host&, const Packet& packet) {
    const auto* const message = std::get_if<Message>(&packet);
    const bool confirms = message != nullptr && std::holds_alternative<VerifyLeader>(message->body);
    return confirms && ++rounds > 1 ? 0u : 1u;
  };
  const Responses removal = cluster.submit(leader, removal_of(cluster.follower()));
  cluster.run_until([&] { return rounds == 1; });
  const Responses read = cluster.submit(leader, ReadRequest{store::Range{"k"}});
  EXPECT_TRUE(cluster.await(removal).result);
  EXPECT_TRUE(cluster.await(read).result);
}

// Such a member answers pings, but cannot win an election.
TEST(ALeaderThatIsRemoved, TriesAnotherSuccessorIfTheFirstHasAStuckDisk) {
  for (std::size_t stuck = 0; stuck < 4; ++stuck) {
    TestCluster cluster({.members = 5, .max_latency = Millis(1), .max_turn_delay = Millis(0)});
    cluster.slow_disk(cluster.follower(stuck), seconds(60), seconds(60));
    const Response removed =
        cluster.call(cluster.follower((stuck + 1) % 4), removal_of(*cluster.leader()));
    EXPECT_TRUE(removed.result) << "follower " << stuck;
  }
}

TEST(ALeaderThatResigns, TriesItsSuccessorsAgainAfterEachHasFailedOnce) {
  TestCluster cluster;
  Host& leader = *cluster.leader();
  std::set<std::uint64_t> tried;
  std::uint64_t last_tried = 0;
  bool second_round = false;
  cluster.hooks.copies = [&](const Host&, const Host& to, const Packet& packet) {
    const auto* const message = std::get_if<Message>(&packet);
    if (message == nullptr || !std::holds_alternative<TimeoutNow>(message->body)) return 1U;
    second_round = second_round || (tried.size() == 2 && to.id != last_tried);
    tried.insert(last_tried = to.id);
    return second_round ? 1U : 0U;
  };
  for (int attempt = 0; attempt < 200 && leader.leads(); ++attempt) {
    cluster.input(leader, [](Member& member) { member.resign(); });
    cluster.run_for(Millis(50));
  }
  EXPECT_TRUE(second_round);
  EXPECT_FALSE(leader.leads());
}

}  // namespace
}  // namespace raft::member
