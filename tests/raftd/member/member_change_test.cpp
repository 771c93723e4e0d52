#include "raftd/member/member_change.h"

#include <gmock/gmock.h>

namespace raft::member {
namespace {

using Kind = MemberChange::Kind;
using store::Error;

// What the node makes of it, when it has taken it.
Configuration after(const Configuration& now, const MemberChange& change) {
  const auto wanted = reconfiguration(now, change);
  EXPECT_TRUE(wanted) << store::describe(wanted.error()).text;
  Configuration next{.voters = wanted->voters, .learners = wanted->learners, .roster = now.roster};
  for (const Roster::Place& place : wanted->newcomers.places()) next.roster.give(place);
  EXPECT_TRUE(is_made(change, next));
  return next;
}

Error refusal(const Configuration& now, const MemberChange& change) {
  return reconfiguration(now, change).error();
}

class AClusterOfTwo : public testing::Test {
 protected:
  AClusterOfTwo() {
    const auto book = AddressBook::parse("a=http://127.0.0.1:1,b=http://127.0.0.1:2", "");
    now = {.voters = ServerSet::first(2), .roster = book->roster()};
    b = book->id_of(ServerId{2});
  }
  MemberChange newcomer(const char* url) const {
    return {Kind::add, {.peer_urls = {url}, .id = next_id(now.roster, 7)}};
  }

  Configuration now;
  std::uint64_t b = 0;
};

TEST_F(AClusterOfTwo, GetsALearnerAndThenAVoter) {
  const MemberChange add = newcomer("http://127.0.0.1:3");
  EXPECT_FALSE(is_made(add, now));
  now = after(now, add);
  EXPECT_EQ(now.learners, ServerSet{ServerId{3}});
  now = after(now, {Kind::promote, {.id = add.member.id}});
  EXPECT_EQ(now.voters, ServerSet::first(3));
  EXPECT_EQ(refusal(now, {Kind::promote, {.id = b}}), Error::member_not_learner);
}

TEST_F(AClusterOfTwo, GivesAVoteToWhoIsReadyAndIsToHaveOne) {
  const auto all_are_ready = [](ServerId) { return true; };
  MemberChange stays = newcomer("http://127.0.0.1:3");
  stays.member.stays_learner = true;
  now = after(now, stays);
  EXPECT_FALSE(next_vote(now, all_are_ready));
  now = after(now, newcomer("http://127.0.0.1:4"));
  EXPECT_FALSE(next_vote(now, [](ServerId) { return false; }));
  EXPECT_EQ(next_vote(now, all_are_ready)->voters, ServerSet::first(2).with({4}));
}

TEST_F(AClusterOfTwo, LosesAMemberAndGivesItsSeatLast) {
  now = after(now, {Kind::remove, {.id = b}});
  EXPECT_TRUE(was_removed({2}, {b}, now));
  EXPECT_EQ(refusal(now, {Kind::remove, {.id = b}}), Error::member_not_found);
  now = after(now, newcomer("http://127.0.0.1:2"));
  EXPECT_EQ(now.learners, ServerSet{ServerId{3}});
  EXPECT_FALSE(was_removed({3}, {next_id(now.roster, 0)}, now)) << "it is yet to come";
  EXPECT_EQ(refusal(now, {Kind::remove, {.id = now.roster.holder({1}).value}}),
            Error::not_enough_started_members);
}

TEST_F(AClusterOfTwo, HasOneMemberAtAnAddress) {
  EXPECT_EQ(refusal(now, newcomer("http://127.0.0.1:2")), Error::peer_url_exists);
  now = after(now, {Kind::update, {.peer_urls = {"http://127.0.0.1:9"}, .id = b}});
  now = after(now, newcomer("http://127.0.0.1:2"));
}

// Its votes are in its directory; with another one it would give them again.
TEST_F(AClusterOfTwo, LetsAMemberStartForTheFirstTimeOnce) {
  const MemberChange add = newcomer("http://127.0.0.1:3");
  now = after(now, add);
  const MemberChange start{Kind::start, {.name = "c", .first_start = 5, .id = add.member.id}};
  now = after(now, start);
  now = after(now, start);
  MemberChange again = start;
  again.member.first_start = 6;
  EXPECT_EQ(refusal(now, again), Error::member_exists);
  EXPECT_EQ(refusal(now, {Kind::start, {.name = "b", .first_start = 6, .id = b}}),
            Error::member_exists);
}

TEST(AMemberChange, ComesBackFromItsBytes) {
  const MemberChange change{Kind::add, {.peer_urls = {"http://127.0.0.1:1"}, .id = 7}};
  EXPECT_EQ(member_change_in(encoded(change))->member, change.member);
  EXPECT_FALSE(member_change_in(encoded(change) + "x"));
  EXPECT_FALSE(member_change_in("nonsense"));
}

}  // namespace
}  // namespace raft::member
