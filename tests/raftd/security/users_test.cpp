#include "raftd/security/users.h"

#include <gtest/gtest.h>

#include "raftd/security/guarded.h"

namespace raft::security {
namespace {

using store::Error;
using store::Put;
using store::Range;

TEST(Users, AreAskedForNothingUntilAuthenticationIsEnabled) {
  Guarded guarded;
  guarded.must("", Put{.key = "k"});
  EXPECT_EQ(guarded.refusal("", EnableAuth{}), Error::root_user_not_exist);
  guarded.must("", AddUser{.name = "root"});
  EXPECT_EQ(guarded.refusal("", EnableAuth{}), Error::root_role_not_exist);
  guarded.must("", GrantRole{.user = "root", .role = "root"});
  guarded.must("", EnableAuth{});
  EXPECT_EQ(guarded.refusal("", Put{.key = "k"}), Error::user_empty);
  EXPECT_EQ(guarded.refusal_to_read("", Range{.key = "k"}), Error::user_empty);
  guarded.must("root", Put{.key = "k"});
  guarded.must("root", DisableAuth{});
  guarded.must("", Put{.key = "k"});
}

TEST(Users, MayDoWhatOneOfTheirRolesPermits) {
  Guarded guarded = Guarded::locked();
  guarded.add("alice", {{.access = Access::read, .key = "a", .range_end = "c"}});
  EXPECT_FALSE(guarded.refusal_to_read("alice", Range{.key = "b"}));
  EXPECT_EQ(guarded.refusal("alice", Put{.key = "b"}), Error::permission_denied);
  guarded.must("root", AddRole{"writer"});
  guarded.must("root", GrantPermission{.role = "writer",
                                       .permission = {.access = Access::write, .key = "b"}});
  EXPECT_EQ(guarded.refusal("alice", Put{.key = "b"}), Error::permission_denied);
  guarded.must("root", GrantRole{.user = "alice", .role = "writer"});
  guarded.must("alice", Put{.key = "b"});
  guarded.must("root", RevokeRole{.user = "alice", .role = "writer"});
  EXPECT_EQ(guarded.refusal("alice", Put{.key = "b"}), Error::permission_denied);
  guarded.must("root", DeleteRole{"alice"});
  EXPECT_EQ(guarded.refusal_to_read("alice", Range{.key = "b"}), Error::permission_denied);
}

TEST(Users, AreChangedByRootAlone) {
  Guarded guarded = Guarded::locked();
  guarded.add("alice", {{.access = Access::read_write, .key = zero, .range_end = zero}});
  const Users before = guarded.machine.users();
  const std::vector<UsersRequest> changes = {
      EnableAuth{},
      DisableAuth{},
      AddUser{.name = "mallory"},
      ChangePassword{.name = "root", .password_hash = "mine"},
      DeleteUser{"alice"},
      GrantRole{.user = "alice", .role = "root"},
      RevokeRole{.user = "alice", .role = "alice"},
      AddRole{"more"},
      DeleteRole{"alice"},
      GrantPermission{.role = "alice", .permission = {.key = "k"}},
      RevokePermission{.role = "alice", .key = zero, .range_end = zero}};
  for (const UsersRequest& change : changes) {
    EXPECT_EQ(guarded.refusal("alice", change), Error::permission_denied) << change.index();
    EXPECT_EQ(guarded.refusal("", change), Error::user_empty) << change.index();
  }
  EXPECT_EQ(guarded.machine.users(), before);
}

TEST(Users, CannotLockEverybodyOut) {
  Guarded guarded = Guarded::locked();
  guarded.must("root", AddRole{"root"});
  EXPECT_EQ(guarded.refusal("root", DeleteUser{"root"}), Error::invalid_auth_management);
  EXPECT_EQ(guarded.refusal("root", DeleteRole{"root"}), Error::invalid_auth_management);
  EXPECT_EQ(guarded.refusal("root", RevokeRole{.user = "root", .role = "root"}),
            Error::invalid_auth_management);
}

TEST(Users, HaveWhatIsMissingOrThereAlreadyNamed) {
  Guarded guarded = Guarded::locked();
  guarded.add("alice", {{.key = "k"}});
  const auto refusal = [&](const UsersRequest& request) {
    return guarded.refusal("root", request);
  };
  EXPECT_EQ(refusal(AddUser{}), Error::user_empty);
  EXPECT_EQ(refusal(AddUser{.name = "alice"}), Error::user_exists);
  EXPECT_EQ(refusal(DeleteUser{"bob"}), Error::user_not_found);
  EXPECT_EQ(refusal(ChangePassword{.name = "bob"}), Error::user_not_found);
  EXPECT_EQ(refusal(GrantRole{.user = "bob", .role = "alice"}), Error::user_not_found);
  EXPECT_EQ(refusal(GrantRole{.user = "alice", .role = "none"}), Error::role_not_found);
  EXPECT_EQ(refusal(RevokeRole{.user = "bob", .role = "alice"}), Error::user_not_found);
  EXPECT_EQ(refusal(RevokeRole{.user = "alice", .role = "none"}), Error::role_not_granted);
  EXPECT_EQ(refusal(AddRole{}), Error::role_empty);
  EXPECT_EQ(refusal(AddRole{"alice"}), Error::role_exists);
  EXPECT_EQ(refusal(DeleteRole{"none"}), Error::role_not_found);
  EXPECT_EQ(refusal(GrantPermission{.role = "none", .permission = {.key = "k"}}),
            Error::role_not_found);
  EXPECT_EQ(refusal(RevokePermission{.role = "none", .key = "k"}), Error::role_not_found);
  EXPECT_EQ(refusal(RevokePermission{.role = "alice", .key = "j"}), Error::permission_not_granted);
  EXPECT_EQ(refusal(GrantPermission{.role = "alice", .permission = {.key = "b", .range_end = "a"}}),
            Error::invalid_auth_management)
      << "no key is in it, and who wrote it meant something else";
}

TEST(APermission, TakesThePlaceOfTheOneForTheSameRange) {
  Guarded guarded = Guarded::locked();
  guarded.add("alice", {{.access = Access::read_write, .key = "k"}});
  guarded.must(
      "root", GrantPermission{.role = "alice", .permission = {.access = Access::read, .key = "k"}});
  EXPECT_EQ(guarded.machine.users().roles().at("alice").permissions.size(), 1u);
  EXPECT_EQ(guarded.refusal("alice", Put{.key = "k"}), Error::permission_denied);
}

// What makes the check where the log is executed necessary: between the door and this place, others
// have written.
TEST(ARequest, OfSomebodyWhoWasDeletedIsNotExecutedForTheNextOfHisName) {
  Guarded guarded = Guarded::locked();
  guarded.add("alice");
  const Caller at_the_door = guarded.known("alice");
  guarded.must("root", DeleteUser{"alice"});
  guarded.must("root", AddUser{.name = "alice"});
  guarded.must("root", GrantRole{.user = "alice", .role = "root"});
  const auto answer = guarded.ask(at_the_door, store::Request(Put{.key = "k"}));
  EXPECT_EQ(Guarded::error_of(answer), Error::auth_old_revision);
  const auto again = guarded.machine.users().again(std::get<Recognised>(at_the_door));
  EXPECT_EQ(again.error(), Error::invalid_auth_token) << "he is another";
}

TEST(ARequest, MadeBeforeARoleChangedIsMadeAgainByTheSameUser) {
  Guarded guarded = Guarded::locked();
  guarded.add("alice", {{.access = Access::write, .key = "k"}});
  const Caller at_the_door = guarded.known("alice");
  guarded.must("root", AddRole{"another"});
  EXPECT_EQ(Guarded::error_of(guarded.ask(at_the_door, store::Request(Put{.key = "k"}))),
            Error::auth_old_revision);
  const auto again = guarded.machine.users().again(std::get<Recognised>(at_the_door));
  ASSERT_TRUE(again);
  EXPECT_TRUE(guarded.ask(*again, store::Request(Put{.key = "k"})));
}

// ---- sessions

TEST(ASession, StandsForItsUserUntilItsTimeHasPassed) {
  Guarded guarded = Guarded::locked();
  guarded.add("alice");
  guarded.must("alice", KeepSession{.token_hash = "x", .now = 100, .until = 400});
  const Session* const session = guarded.machine.users().session("x");
  ASSERT_NE(session, nullptr);
  EXPECT_EQ(session->user.user, "alice");
  EXPECT_EQ(guarded.machine.users().session("y"), nullptr);
  guarded.must("root", KeepSession{.token_hash = "y", .now = 400, .until = 700});
  EXPECT_EQ(guarded.machine.users().session("x"), nullptr) << "nobody needs it any more";
}

TEST(ASession, IsNobodysWhenThePasswordHasChanged) {
  Guarded guarded = Guarded::locked();
  guarded.add("alice");
  guarded.must("alice", KeepSession{.token_hash = "x", .until = 400});
  const Recognised user = guarded.machine.users().session("x")->user;
  guarded.must("root", AddRole{"another"});
  EXPECT_TRUE(guarded.machine.users().again(user));
  guarded.must("root", ChangePassword{.name = "alice", .password_hash = "new"});
  EXPECT_FALSE(guarded.machine.users().again(user));
}

TEST(ASession, CannotBeHadWithoutAUser) {
  Guarded guarded = Guarded::locked();
  const KeepSession wanted{.token_hash = "x", .until = 400};
  EXPECT_EQ(guarded.refusal("", wanted), Error::user_empty);
  EXPECT_EQ(guarded.refusal("nobody", wanted), Error::permission_denied);
  EXPECT_EQ(Guarded{}.refusal("", wanted), Error::auth_not_enabled);
}

}  // namespace
}  // namespace raft::security
