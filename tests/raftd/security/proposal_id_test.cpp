#include <gtest/gtest.h>

#include <string>

#include "raftd/security/caller.h"
#include "raftd/security/guarded.h"
#include "raftd/store/encoding.h"

namespace raft::security::proposal_id_test {
namespace {

const std::string put_request = store::encoded(store::Request(store::Put{"k", "v"}));

TEST(AProposalId, IsFoundInItsCommand) {
  const Caller alice = Recognised{"alice", 3};
  const std::string command = command_prefix({.origin = 7, .request = 9}, alice) + put_request;
  const auto id = proposal_id_of(command);
  ASSERT_TRUE(id);
  EXPECT_EQ(id->origin, 7U);
  EXPECT_EQ(id->request, 9U);
  EXPECT_EQ(signed_in(command).caller, alice);
  EXPECT_EQ(signed_in(command).request, put_request);
}

TEST(AProposalId, IsAbsentFromOlderAndTruncatedCommands) {
  EXPECT_FALSE(proposal_id_of(signed_by(TheCluster{}, put_request)));
  const std::string truncated = command_prefix({7, 9}, TheCluster{}).substr(0, 16);
  EXPECT_FALSE(proposal_id_of(truncated));
  EXPECT_EQ(signed_in(truncated).caller, Caller(Nobody{}));
}

TEST(AProposalId, DoesNotAffectTheState) {
  GuardedStore with_id;
  GuardedStore without_id;
  EXPECT_EQ(with_id.apply(command_prefix({7, 9}, Nobody{}) + put_request),
            without_id.apply(signed_by(Nobody{}, put_request)));
  EXPECT_EQ(with_id, without_id);
  EXPECT_EQ(with_id.store().revision(), 2);
}

TEST(ALargeTransaction, IsAppliedOnlyIfAMemberHasCheckedIt) {
  store::Txn txn;
  for (int i = 0; i < 129; ++i) txn.success.push_back({store::Put{std::to_string(i), "v"}});
  const std::string request = store::encoded(store::Request(txn));
  GuardedStore machine;
  machine.apply(signed_by(Nobody{}, request));
  EXPECT_EQ(machine.store().revision(), 1);
  machine.apply(command_prefix({7, 9}, Nobody{}) + request);
  EXPECT_EQ(machine.store().revision(), 2);
}

TEST(AnExpiredSession, IsEndedByTheClusterWithoutAffectingOthers) {
  Guarded guarded = Guarded::locked();
  guarded.must("root", KeepSession{.token_hash = "x", .until = 400});
  guarded.must("root", KeepSession{.token_hash = "y", .until = 400});
  const RolesRevision revision = guarded.machine.users().revision();
  EXPECT_FALSE(guarded.machine.execute(Nobody{}, UsersRequest(KeepSession{.token_hash = "y"})));
  EXPECT_TRUE(guarded.machine.execute(TheCluster{}, UsersRequest(KeepSession{.token_hash = "x"})));
  EXPECT_EQ(guarded.machine.users().session("x"), nullptr);
  EXPECT_NE(guarded.machine.users().session("y"), nullptr);
  EXPECT_EQ(guarded.machine.users().revision(), revision);
  EXPECT_EQ(Users(guarded.machine.users().state()), guarded.machine.users());
}

}  // namespace
}  // namespace raft::security::proposal_id_test
