#include "frame.h"
#include "pre_vote.h"
#include "pre_vote_trials.h"

namespace raft {
namespace {

constexpr ServerId S1{1}, S2{2}, S3{3}, S4{4}, S5{5};
const ServerSet five{S1, S2, S3, S4, S5};

void expect(bool stands, bool should, const char* when) {
  if (stands == should) return;
  ADD_FAILURE() << "S1 should " << (should ? "" : "not ") << "start an election " << when
                << ", but you returned " << stands << ".";
}

// S1 is one of five, and its timer has run out.
Willing asking() {
  Willing willing;
  expect(timed_out(willing, S1, five), false, "before any other server has granted a pre-vote");
  return willing;
}

TEST(ATimeout, starts_a_poll_instead_of_an_election) { asking(); }

TEST(ASingleServer, starts_an_election_at_once) {
  Willing willing;
  expect(timed_out(willing, S1, {S1}), true, "when it times out in a cluster of one");
}

TEST(AMajorityOfGrants, starts_the_election) {
  Willing willing = asking();
  expect(answered(willing, S2, true, five), false, "with two pre-votes out of five");
  expect(answered(willing, S3, true, five), true, "with three pre-votes out of five");
}

TEST(ADenial, does_not_count) {
  Willing willing = asking();
  expect(answered(willing, S2, false, five), false, "after S2 denies its pre-vote");
  expect(answered(willing, S3, false, five), false, "after S2 and S3 deny their pre-votes");
  expect(answered(willing, S4, true, five), false, "after two denials and one grant");
}

TEST(ADuplicatedReply, counts_once) {
  Willing willing = asking();
  answered(willing, S2, true, five);
  expect(answered(willing, S2, true, five), false, "when S2's pre-vote arrives a second time");
}

TEST(ALateReply, is_ignored) {
  Willing willing = asking();
  answered(willing, S2, true, five);
  answered(willing, S3, true, five);
  expect(answered(willing, S4, true, five), false, "a second time when a fourth pre-vote arrives");
  Willing never_asked;
  expect(answered(never_asked, S2, true, {S1, S2}), false, "when it hasn't requested pre-votes");
}

TEST(ANewTimeout, discards_earlier_replies) {
  Willing willing = asking();
  answered(willing, S2, true, five);
  expect(timed_out(willing, S1, five), false, "when it times out a second time");
  expect(answered(willing, S3, true, five), false,
         "by counting S2's pre-vote from before the latest timeout");
}

TEST(AClusterWithYourCode, keeps_its_leader) {
  expect_no(trouble_with_pre_votes({timed_out, answered},
                                   "exercises/10-availability/02-ask-first/run.raft"));
}

}  // namespace
}  // namespace raft
