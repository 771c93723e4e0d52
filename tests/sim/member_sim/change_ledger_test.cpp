// The known bugs reach only one of these checks, so they get faulty changes directly.

#include "sim/member_sim/change_ledger.h"

#include <gtest/gtest.h>

#include <optional>
#include <utility>
#include <vector>

namespace raft::member_sim {
namespace {

// S1 is a voter, and S2 a learner that gets a vote only on request.
class TheChangeLedger : public testing::Test {
 protected:
  using Kind = member::MemberChange::Kind;

  TheChangeLedger() {
    before.roster.give(member::place_of({.peer_urls = {"one"}, .id = 1, .seat = {1}}));
    before.roster.give(
        member::place_of({.peer_urls = {"two"}, .stays_learner = true, .id = 2, .seat = {2}}));
  }

  void commit(const member::MemberChange& change) {
    const Reconfigure next = member::reconfiguration(before, change).value();
    Configuration after{.voters = next.voters, .learners = next.learners, .roster = before.roster};
    for (const Roster::Place& place : next.newcomers.places()) after.roster.give(place);
    ledger.committed(before, after, {});
  }

  const std::vector<member::MemberChange> changes{{Kind::add, {.peer_urls = {"three"}, .id = 3}},
                                                  {Kind::remove, {.id = 2}},
                                                  {Kind::update, {.peer_urls = {"new"}, .id = 2}},
                                                  {Kind::promote, {.id = 2}}};
  Configuration before{.voters = {ServerId{1}}, .learners = {ServerId{2}}};
  Report report;
  ChangeLedger ledger{report};
};

TEST_F(TheChangeLedger, AcceptsAChangeIfOneOfItsRequestsIsNotRejected) {
  for (const member::MemberChange& change : changes) {
    ledger.requested(change);
    ledger.requested(change);
    ledger.rejected(change, store::Error::unhealthy, {});
    commit(change);
    ledger.acknowledged(change, {});
  }
  EXPECT_FALSE(report.failure);
}

TEST_F(TheChangeLedger, FailsIfAChangeCommitsAfterItsRejection) {
  for (const member::MemberChange& change : changes) {
    ledger.requested(change);
    ledger.rejected(change, store::Error::unhealthy, {});
    commit(change);
    EXPECT_TRUE(std::exchange(report.failure, std::nullopt));
  }
}

TEST_F(TheChangeLedger, FailsIfAChangeIsRejectedAfterItHasCommitted) {
  for (const member::MemberChange& change : changes) {
    ledger.requested(change);
    commit(change);
    ledger.rejected(change, store::Error::unhealthy, {});
    EXPECT_TRUE(std::exchange(report.failure, std::nullopt));
  }
}

TEST_F(TheChangeLedger, FailsIfAChangeIsAcknowledgedBeforeItHasCommitted) {
  for (const member::MemberChange& change : changes) {
    ledger.requested(change);
    ledger.acknowledged(change, {});
    EXPECT_TRUE(std::exchange(report.failure, std::nullopt));
  }
}

}  // namespace
}  // namespace raft::member_sim
