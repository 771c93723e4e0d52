// A member whose log has the wrong members or addresses must still rejoin, and do no harm.

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "raftd/member/test_cluster.h"

namespace raft::member::cluster_test {
namespace {

using Kind = MemberChange::Kind;

constexpr ServerId fourth_slot{4};
const MemberChangeRequest add_learner{
    {Kind::add, {.peer_urls = {"http://new:2380"}, .stays_learner = true}}};

// The leader appends the change, saves it, and crashes before any other member has received it.
// Returns the configuration that is left in its log.
Configuration lose_change(TestCluster& cluster, const MemberChangeRequest& change) {
  Host& leader = *cluster.leader();
  const Configuration before = leader.member->configuration();
  cluster.hooks.copies = [&](const Host& from, const Host&, const Packet&) {
    return &from == &leader && leader.member->configuration() != before ? 0U : 1U;
  };
  cluster.submit(leader, change);
  cluster.run_until([&] { return leader.member->configuration() != before; });
  cluster.run_for(Millis(50));
  Configuration lost = leader.member->configuration();
  cluster.crash(leader, false);
  cluster.hooks.copies = {};
  cluster.run_until([&] { return cluster.leader() != nullptr; });
  return lost;
}

void make_leader(TestCluster& cluster, Host& host) {
  cluster.run_for(seconds(2));
  ASSERT_TRUE(cluster.call(*cluster.leader(), MoveLeaderRequest{host.id}).result);
  ASSERT_TRUE(cluster.put(host, "k").result);
}

// The old leader has a lost member in the slot of a voter, and the lost member has the higher ID.
class AnOverwrittenAddition : public testing::Test {
 protected:
  void SetUp() override {
    std::uint64_t id = 0;
    for (std::uint64_t seed = 1; id >= lost_id; ++seed) {
      cluster.emplace(ClusterSettings{.seed = seed});
      old = cluster->leader();
      lost_id = lose_change(*cluster, add_learner).roster.holder(fourth_slot).value;
      id = std::get<MemberId>(cluster->call(*cluster->leader(), add_learner).result.value()).value;
    }
    cluster->join(*cluster->leader(), id, [] {});
    cluster->run_for(seconds(1));
    added = cluster->find(id);
    ASSERT_TRUE(cluster->call(*added, MemberChangeRequest{{Kind::promote, {.id = id}}}).result);
  }

  std::optional<TestCluster> cluster;
  Host* old = nullptr;
  Host* added = nullptr;
  std::uint64_t lost_id = 0;
};

TEST_F(AnOverwrittenAddition, DoesNotKeepTheOldLeaderFromFollowingTheNewMember) {
  make_leader(*cluster, *added);
  cluster->start(*old);
  EXPECT_TRUE(cluster->put(*old, "k").result);
  EXPECT_EQ(old->member->status().leader, added->id);
  EXPECT_EQ(old->member->book().find(lost_id), nullptr);
}

TEST_F(AnOverwrittenAddition, DoesNotMakeTheNewMemberStop) {
  Host& third = cluster->hosts().at(old->slot().value % 3);
  for (Host& host : cluster->hosts()) {
    if (&host != added) cluster->crash(host, false);
  }
  cluster->start(*old);
  cluster->run_for(seconds(10));
  ASSERT_FALSE(added->removed);
  cluster->start(third);
  cluster->run_for(seconds(3));
  for (Host* const host : {old, added, &third}) EXPECT_TRUE(cluster->put(*host, "k").result);
}

TEST_F(AnOverwrittenAddition, IsNotPassedOnToOtherMembers) {
  for (Host& host : cluster->hosts()) cluster->crash(host, false);
  int reports = 0;
  cluster->hooks.received.emplace_back([&](const PeerMessage& message) {
    const auto* const news = std::get_if<MembershipNews>(&message);
    if (news == nullptr) return;
    ++reports;
    EXPECT_NE(decode_roster(news->roster).value().holder(fourth_slot).value, lost_id);
  });
  cluster->start(*old);
  cluster->start(cluster->hosts().at(old->slot().value % 3));
  cluster->run_for(seconds(4));
  EXPECT_GE(reports, 2);
}

TEST(AnOverwrittenRemoval, StopsNoMember) {
  TestCluster cluster({.members = 5});
  Host& old = *cluster.leader();
  Host& target = cluster.follower();
  lose_change(cluster, {{Kind::remove, {.id = target.id}}});
  for (const Host& other : cluster.hosts()) {
    if (&other == &old || &other == &target) continue;
    for (const Host* const cut_off : {&old, &target}) cluster.cut(other, *cut_off, seconds(6));
  }
  cluster.start(old);
  cluster.run_for(seconds(8));
  ASSERT_FALSE(target.removed);
  EXPECT_TRUE(cluster.put(target, "k").result);
}

TEST(ARemovedMember, IsNotDialedAnyMoreEvenAfterARestart) {
  TestCluster cluster;
  Host& removed = cluster.follower(0);
  const std::vector rest{cluster.leader(), &cluster.follower(1)};
  ASSERT_TRUE(
      cluster.call(*rest[0], MemberChangeRequest{{Kind::remove, {.id = removed.id}}}).result);
  cluster.run_for(Millis(300));
  EXPECT_TRUE(removed.removed) << "the leader did not tell it";
  cluster.run_for(seconds(3));
  for (const Host* const host : rest) EXPECT_FALSE(host->has_route_to(removed));

  for (Host* const host : rest) cluster.crash(*host, false);
  for (Host* const host : rest) cluster.start(*host);
  cluster.run_for(seconds(6));
  for (const Host* const host : rest) EXPECT_FALSE(host->has_route_to(removed));
  EXPECT_TRUE(cluster.put(*rest[0], "k").result);
}

TEST(ARemovedMember, FindsOutAlthoughItIsNotDialed) {
  TestCluster cluster;
  Host& away = cluster.follower();
  Host& leader = *cluster.leader();
  cluster.crash(away, false);
  ASSERT_TRUE(cluster.call(leader, MemberChangeRequest{{Kind::remove, {.id = away.id}}}).result);
  cluster.run_for(seconds(3));
  ASSERT_FALSE(leader.has_route_to(away));
  cluster.start(away);
  cluster.run_for(seconds(5));
  EXPECT_TRUE(away.removed);
}

MemberChangeRequest new_address_of(const Host& host) {
  return {{Kind::update, {.peer_urls = {"http://moved:2380"}, .id = host.id}}};
}

TEST(AnOverwrittenAddress, DoesNotCutTheOldLeaderOffFromTheNewOne) {
  TestCluster cluster;
  Host& old = *cluster.leader();
  Host& next = cluster.follower();
  lose_change(cluster, new_address_of(next));
  make_leader(cluster, next);
  cluster.start(old);
  EXPECT_TRUE(cluster.put(old, "k").result);
  EXPECT_EQ(old.member->urls_of(*old.member->book().find(next.id)), std::vector{next.url});
}

TEST(AMemberThatWasDown, FollowsALeaderThatHasMovedMeanwhile) {
  TestCluster cluster;
  Host& away = cluster.follower(0);
  Host& moved = cluster.follower(1);
  cluster.crash(away, false);
  ASSERT_TRUE(cluster.call(*cluster.leader(), new_address_of(moved)).result);
  cluster.move(moved, "http://moved:2380");
  make_leader(cluster, moved);
  cluster.start(away);
  EXPECT_TRUE(cluster.put(away, "k").result);
  EXPECT_EQ(away.member->urls_of(*away.member->book().find(moved.id)), std::vector{moved.url});
}

}  // namespace
}  // namespace raft::member::cluster_test
