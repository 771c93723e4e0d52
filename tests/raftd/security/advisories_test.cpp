// What went wrong in etcd, each by the number under which it was published, as far as it is about
// who may do what. Where it was not the store that was wrong, tests/raftd/service/auth_test.py has
// it.

#include <gtest/gtest.h>

#include "raftd/security/guard.h"
#include "raftd/security/guarded.h"

namespace raft::security {
namespace {

using store::Compare;
using store::DeleteRange;
using store::Error;
using store::Operation;
using store::Put;
using store::Range;
using store::Txn;

constexpr auto denied = Error::permission_denied;

// Alice may read and write what begins with "a/", and there is a secret.
class Advisory : public testing::Test {
 protected:
  Advisory() {
    guarded.add("alice", {{.access = Access::read_write, .key = "a/", .range_end = "a0"}});
    guarded.must("root", Put{.key = "secret", .value = "42"});
    guarded.must("alice", Put{.key = "a/mine"});
  }

  Guarded guarded = Guarded::locked();
};

TEST_F(Advisory, Cve2026_33343_ANestedTransactionIsJudgedLikeAnyOther) {
  for (const Operation& hidden :
       {Operation{Range{.key = "secret"}}, Operation{Put{.key = "secret"}},
        Operation{DeleteRange{.key = "secret"}},
        Operation{Txn{.compare = {Compare{.key = "secret"}}}}}) {
    const Txn inner{.success = {hidden}};
    const Txn outer{.success = {Operation{Txn{.failure = {Operation{inner}}}}}};
    EXPECT_EQ(guarded.refusal("alice", outer), denied) << hidden.request.index();
  }
  guarded.must("alice",
               Txn{.success = {Operation{Txn{.success = {Operation{Put{.key = "a/b"}}}}}}});
}

TEST_F(Advisory, Cve2026_44283_WhatWasThereBeforeIsForThoseWhoMayReadIt) {
  guarded.add("writer", {{.access = Access::write, .key = "secret"}});
  const Put curious{.key = "secret", .prev_kv = true};
  EXPECT_EQ(guarded.refusal("writer", curious), denied);
  EXPECT_EQ(guarded.refusal("writer", Txn{.success = {Operation{curious}}}), denied);
  EXPECT_EQ(guarded.refusal("writer", DeleteRange{.key = "secret", .prev_kv = true}), denied);
  guarded.must("writer", Put{.key = "secret"});
}

TEST_F(Advisory, Cve2026_44283_ALeaseIsForThoseWhoMayWriteAllItsKeys) {
  guarded.must("root", store::LeaseGrant{.id = 7, .ttl = 60});
  guarded.must("root", Put{.key = "secret", .lease = 7});
  const Put attached{.key = "a/b", .lease = 7};
  EXPECT_EQ(guarded.refusal("alice", attached), denied);
  EXPECT_EQ(guarded.refusal("alice", Txn{.success = {Operation{attached}}}), denied);
}

TEST_F(Advisory, Cve2026_33413_WhatHasNoKeyIsGuardedToo) {
  guarded.must("root", store::LeaseGrant{.id = 7, .ttl = 60});
  guarded.must("root", Put{.key = "secret", .lease = 7});
  const store::Alarm alarm{.member = 1, .type = store::AlarmType::no_space};
  EXPECT_EQ(guarded.refusal("alice", store::RaiseAlarm{alarm}), denied);
  EXPECT_EQ(guarded.refusal("alice", store::ClearAlarm{alarm}), denied);
  EXPECT_EQ(guarded.refusal("alice", store::Compact{2}), denied);
  EXPECT_EQ(guarded.refusal("alice", store::LeaseRevoke{7}), denied);
  EXPECT_EQ(guarded.refusal("", store::LeaseGrant{.ttl = 60}), Error::user_empty);
  EXPECT_EQ(guarded.refusal("", store::LeaseRevoke{8}), Error::user_empty) << "nor is it told";
  guarded.must("alice", store::LeaseGrant{.id = 8, .ttl = 60});
  guarded.must("alice", store::LeaseRevoke{8});
}

TEST_F(Advisory, Cve2023_32082_TheNamesOfALeasesKeysAreForThoseWhoMayReadThem) {
  guarded.must("root", store::LeaseGrant{.id = 7, .ttl = 60});
  guarded.must("root", Put{.key = "secret", .lease = 7});
  const auto objection = [&](const std::string& user) {
    const Caller caller = guarded.known(user);
    return Guard(caller, guarded.machine.users(), guarded.machine.store().leases())
        .objection_to_keys_of(7, Access::read);
  };
  EXPECT_EQ(objection("alice"), denied);
  EXPECT_FALSE(objection("root"));
}

// GHSA-xg4h-6gfc-h4m8: who was granted one key watched all behind it.
TEST_F(Advisory, GhsaXg4h_OneKeyIsNotAllThatStandBehindIt) {
  guarded.add("bob", {{.access = Access::read, .key = "b"}});
  const Users& users = guarded.machine.users();
  const auto objection = [&](const std::string& range_end) {
    return users.objection_to(guarded.known("bob"), Access::read, {"b", range_end});
  };
  EXPECT_FALSE(objection(""));
  EXPECT_EQ(objection(zero), denied);
  EXPECT_EQ(objection("c"), denied);
}

// Pull request 22386 of etcd: with an alarm, nobody was asked who he is.
TEST_F(Advisory, Etcd22386_AnAlarmOpensNoDoor) {
  guarded.must("root", store::RaiseAlarm{{.member = 1, .type = store::AlarmType::no_space}});
  EXPECT_EQ(guarded.refusal("alice", DeleteRange{.key = "secret"}), denied);
  EXPECT_EQ(guarded.refusal("alice", DisableAuth{}), denied);
  guarded.must("root", store::RaiseAlarm{{.member = 1, .type = store::AlarmType::corrupt}});
  EXPECT_EQ(guarded.refusal_to_read("alice", Range{.key = "secret"}), denied);
}

// Both branches are judged, as which one is taken says something about the keys.
TEST_F(Advisory, ATransactionAsksForNothingInEitherBranch) {
  const Compare true_enough{.key = "a/mine", .number = 1};
  EXPECT_EQ(guarded.refusal("alice", Txn{.compare = {true_enough},
                                         .failure = {Operation{Put{.key = "secret"}}}}),
            denied);
  EXPECT_EQ(guarded.refusal_to_read("alice", Txn{.compare = {Compare{.key = "secret"}}}), denied);
}

}  // namespace
}  // namespace raft::security
