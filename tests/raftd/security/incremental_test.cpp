// Users updates only the rights and sessions that a request affects, and Guard checks a lease's
// keys range by range. These tests compare both with recomputing and checking everything.

#include <gtest/gtest.h>

#include <map>
#include <optional>
#include <string>

#include "raft/core/random.h"
#include "raftd/security/guard.h"
#include "raftd/security/users.h"
#include "raftd/store/leases.h"

namespace raft::security::incremental_test {
namespace {

std::string letter(Random& random, std::uint64_t count) {
  return {static_cast<char>('a' + random.between(0, count - 1))};
}

UsersRequest random_request(Random& random) {
  const std::string user = letter(random, 3);
  const std::string role = random.happens(20'000) ? std::string(root) : letter(random, 3);
  const std::string key = letter(random, 6);
  const std::string end = random.happens(300'000)   ? ""
                          : random.happens(200'000) ? std::string(1, '\0')
                                                    : letter(random, 7);
  const std::uint64_t kind = random.between(0, 99);
  if (kind < 8) return AddUser{.name = user};
  if (kind < 10) return DeleteUser{.name = user};
  if (kind < 18) return AddRole{.name = role};
  if (kind < 21) return DeleteRole{.name = role};
  if (kind < 36) return GrantRole{.user = user, .role = role};
  if (kind < 44) return RevokeRole{.user = user, .role = role};
  if (kind < 65) return RevokePermission{.role = role, .key = key, .range_end = end};
  const auto access = static_cast<Access>(random.between(0, 2));
  return GrantPermission{.role = role, .permission = {access, key, end}};
}

TEST(IncrementalRights, EqualThoseComputedFromScratch) {
  Random random(1);
  Users users(UsersState{.enabled = true});
  for (int step = 0; step < 5'000; ++step) {
    if (!users.execute(TheCluster{}, random_request(random))) continue;
    ASSERT_TRUE(users == Users(users.state())) << "step " << step;
  }
  EXPECT_GT(users.revision(), 1'000U);
}

TEST(LeasePermissions, EqualThoseOfCheckingEveryKey) {
  Random random(2);
  Users users(UsersState{.enabled = true});
  int allowed = 0;
  for (int step = 0; step < 5'000;) {
    if (!users.execute(TheCluster{}, random_request(random))) continue;
    ++step;
    store::Leases leases;
    for (int i = 0; i < 10; ++i) {
      const std::string suffix(random.between(0, 1), '\0');
      leases.move(letter(random, 7) + suffix, 0, 1 + i % 3);
    }
    const Caller caller = Recognised{letter(random, 3), users.revision()};
    const auto access = static_cast<Access>(random.between(0, 2));
    std::optional<store::Error> expected;
    for (const std::string& key : leases.keys_of(2)) {
      if (!expected) expected = users.objection_to(caller, access, {key, ""});
    }
    ASSERT_EQ(Guard(caller, users, leases).objection_to_keys_of(2, access), expected);
    if (!expected) ++allowed;
  }
  EXPECT_GT(allowed, 250);
  EXPECT_LT(allowed, 4'750);
}

TEST(Sessions, ExpireAsIfEachLoginCheckedAllOfThem) {
  Random random(3);
  Users users(UsersState{.enabled = true, .users = {{.name = "user"}}});
  std::map<std::string, std::int64_t> expected;
  for (std::int64_t now = 0; now < 2'000; ++now) {
    const auto until = now + static_cast<std::int64_t>(random.between(0, 30));
    const KeepSession request{.token_hash = letter(random, 20), .now = now, .until = until};
    ASSERT_TRUE(users.execute(Recognised{"user", users.revision()}, request));
    std::erase_if(expected, [&](const auto& session) { return session.second <= now; });
    expected[request.token_hash] = until;

    const UsersState state = users.state();
    std::map<std::string, std::int64_t> found;
    for (const Session& session : state.sessions) found[session.token_hash] = session.until;
    ASSERT_EQ(found, expected);
    ASSERT_TRUE(users == Users(state));
  }
}

}  // namespace
}  // namespace raft::security::incremental_test
