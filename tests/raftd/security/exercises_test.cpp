// What the exercises of chapter 12 say of roles is so. They show no run of the stage, so it is
// played here.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <optional>
#include <sstream>
#include <string>

#include "raftd/security/guarded.h"

namespace raft::security {
namespace {

using store::Put;
using store::Range;
using store::Txn;
using testing::HasSubstr;

std::string solution_of(const std::string& exercise) {
  std::ifstream opened(std::filesystem::path(RAFT_SOURCE_DIR) / "exercises/12-security" / exercise /
                       "solution/answers.txt");
  EXPECT_TRUE(opened) << exercise;
  std::stringstream text;
  text << opened.rdbuf();
  return text.str();
}

const Permission all_coats{Access::read_write, "coats/", "coats0"};

// A request that was let in at the door under some revision. If it is refused because that is old,
// the member recognises its caller anew, if it can.
bool is_done(Guarded& guarded, const Recognised& caller, const store::Request& request) {
  auto error = Guarded::error_of(guarded.ask(caller, request));
  if (error == store::Error::auth_old_revision) {
    const auto again = guarded.machine.users().again(caller);
    if (!again) return false;
    error = Guarded::error_of(guarded.ask(*again, request));
  }
  return !error;
}

TEST(WhoWasLetIn, IsWhatTheExerciseSays) {
  const std::string solution = solution_of("01-who-was-let-in");
  Guarded guarded = Guarded::locked();
  guarded.must("root", AddUser{.name = "counter", .password_hash = "a hash"});
  guarded.must("root", AddUser{.name = "ben", .password_hash = "a hash"});
  guarded.add("coats", {all_coats});
  guarded.add("cleaners", {{Access::read, all_coats.key, all_coats.range_end}});
  guarded.must("root", GrantRole{.user = "counter", .role = "coats"});
  guarded.must("root", GrantRole{.user = "ben", .role = "cleaners"});
  const Recognised counter{"counter", guarded.machine.users().revision()};
  const Recognised ben{"ben", guarded.machine.users().revision()};
  const auto expect = [&](const std::string& question, const Recognised& caller,
                          const store::Request& request) {
    const char* const answer = is_done(guarded, caller, request) ? "yes" : "no";
    EXPECT_THAT(solution, HasSubstr(question + " = " + answer + "\n"));
  };

  expect("does request 21 eventually succeed", counter, Put{.key = "coats/7"});
  expect("does request 22 eventually succeed", ben, store::DeleteRange{.key = "coats/7"});
  expect("does request 23 eventually succeed, given that coats/7 exists", ben,
         Txn{.compare = {{.result = store::CompareResult::greater, .key = "coats/7"}},
             .success = {{Range{.key = "coats/7"}}},
             .failure = {{Put{.key = "coats/7"}}}});
  guarded.must("root", RevokeRole{.user = "counter", .role = "coats"});
  expect("does request 25 eventually succeed", counter, Put{.key = "coats/8"});
  expect("does request 26 eventually succeed", ben, Txn{.success = {{Range{.key = "coats/7"}}}});
  guarded.must("root", DeleteUser{"ben"});
  guarded.must("root", AddUser{.name = "ben", .password_hash = "another hash"});
  guarded.must("root", GrantRole{.user = "ben", .role = "coats"});
  expect("does request 30 eventually succeed", ben, Put{.key = "coats/9"});
}

// ---- two people with one name

struct Theatre {
  Guarded guarded = Guarded::locked();
  Recognised first_alice = {};

  Theatre() {
    guarded.add("guards", {{Access::read_write, "safe/code", ""}});
    guarded.add("counter", {all_coats});
    guarded.must("root", Put{.key = "safe/code", .value = "4711"});
    hire_alice();
    first_alice = {"alice", guarded.machine.users().revision()};
  }
  void hire_alice() {
    guarded.must("root", AddUser{.name = "alice", .password_hash = "a hash"});
    guarded.must("root", GrantRole{.user = "alice", .role = "guards"});
  }
  std::string code() const {
    const auto answer = guarded.machine.store().read(Range{.key = "safe/code"});
    return std::get<store::RangeResponse>(answer.value().body).kvs.front()->value;
  }
};

TEST(TheOtherAlice, FaresAsTheExerciseSays) {
  const std::string solution = solution_of("04-the-other-alice");
  const store::Request change = Put{.key = "safe/code", .value = "0000"};
  Theatre theatre;
  const Recognised counter{"counter", theatre.first_alice.revision};
  theatre.guarded.must("root", DeleteUser{"alice"});
  theatre.hire_alice();

  Theatre without = theatre;  // asked by name alone: whoever has it now
  EXPECT_TRUE(
      is_done(without.guarded, {"alice", without.guarded.machine.users().revision()}, change));
  EXPECT_THAT(
      solution,
      HasSubstr("without the rule: what is the code after entry 44 = " + without.code() + "\n"));

  EXPECT_FALSE(is_done(theatre.guarded, theatre.first_alice, change));
  EXPECT_THAT(
      solution,
      HasSubstr("\nwith the rule: what is the code after entry 44 = " + theatre.code() + "\n"));
  EXPECT_EQ(Guarded::error_of(theatre.guarded.ask(counter, Put{.key = "coats/7"})),
            store::Error::auth_old_revision);
  EXPECT_TRUE(is_done(theatre.guarded, counter, Put{.key = "coats/7"})) << "answer c";
}

TEST(TheOtherAlice, IsNotTheOnlyReasonForTheRule) {
  Theatre theatre;
  theatre.guarded.must("root", ChangePassword{.name = "alice", .password_hash = "a new hash"});
  EXPECT_FALSE(is_done(theatre.guarded, theatre.first_alice, Put{.key = "safe/code"}))
      << "who had stolen the old password has asked for this";
}

}  // namespace
}  // namespace raft::security
