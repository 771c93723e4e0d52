// Drawn roles, each request and each range: what the guard says, and what somebody says who looks
// at every key by itself.

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/random.h"
#include "raftd/security/guarded.h"
#include "raftd/store/request_check.h"

namespace raft::security {
namespace {

using store::KeyRange;

// All ranges begin and end at these. So there are two kinds of keys to tell apart for each: itself,
// and those between it and the next, of which the first may speak for the others.
const std::vector<std::string> places = {"a", "ab", "b", "c"};

std::vector<std::string> all_keys() {
  std::vector<std::string> keys;
  for (const std::string& place : places) {
    keys.push_back(place);
    keys.push_back(place + '\0');
  }
  return keys;
}

struct Keys {
  std::string key = {};
  std::string range_end = {};

  bool contain(const std::string& one) const { return KeyRange(key, range_end).contains(one); }
};

std::vector<Keys> all_ranges() {
  std::vector<Keys> ranges;
  for (const std::string& first : places) {
    ranges.push_back({first, ""});
    ranges.push_back({first, zero});
    for (const std::string& end : places) {
      if (first < end) ranges.push_back({first, end});
    }
  }
  return ranges;
}

class Drawn {
 public:
  explicit Drawn(std::uint64_t seed) : random_(seed) {}

  Permission permission() {
    const std::vector<Keys> ranges = all_ranges();
    const Keys& keys = ranges[random_.between(0, ranges.size() - 1)];
    return {.access = static_cast<Access>(random_.between(0, 2)),
            .key = keys.key,
            .range_end = keys.range_end};
  }
  std::vector<Permission> permissions() {
    std::vector<Permission> drawn(random_.between(0, 4));
    std::ranges::generate(drawn, [this] { return permission(); });
    return drawn;
  }

  Keys keys() {
    const std::vector<Keys> ranges = all_ranges();
    return ranges[random_.between(0, ranges.size() - 1)];
  }
  bool whether() { return random_.between(0, 1) == 1; }
  store::LeaseId lease() { return static_cast<store::LeaseId>(random_.between(0, 2)); }
  store::Txn transaction(int depth) {
    store::Txn txn;
    const auto [key, range_end] = keys();
    if (whether()) txn.compare = {{.key = key, .range_end = range_end}};
    for (auto* branch : {&txn.success, &txn.failure}) {
      branch->resize(random_.between(0, 1));
      std::ranges::generate(*branch, [&] { return operation(depth - 1); });
    }
    return txn;
  }

 private:
  store::Operation operation(int depth) {
    const auto [key, range_end] = keys();
    switch (random_.between(0, depth > 0 ? 6 : 2)) {
      case 0:
        return {store::Range{.key = key, .range_end = range_end}};
      case 1:
        return {store::Put{.key = key, .lease = lease(), .prev_kv = whether()}};
      case 2:
        return {store::DeleteRange{.key = key, .range_end = range_end, .prev_kv = whether()}};
      default:
        return {transaction(depth)};
    }
  }

  Random random_;
};

// One key after the other, and one permission after the other.
bool naively_permitted(const std::vector<Permission>& permissions, Access access,
                       const Keys& wanted) {
  return std::ranges::all_of(all_keys(), [&](const std::string& key) {
    return !wanted.contain(key) || std::ranges::any_of(permissions, [&](const Permission& one) {
      return (one.access == access || one.access == Access::read_write) && one.keys().contains(key);
    });
  });
}

struct Asked {
  const char* name;
  bool reads;
  bool writes;
  bool one_key;
  std::function<store::Request(const Keys&)> request;
};

store::Request in_transaction(store::Operation operation) {
  return store::Txn{.success = {store::Operation{store::Txn{.failure = {std::move(operation)}}}}};
}

const std::vector<Asked> requests = {
    {"read", true, false, false,
     [](const Keys& keys) {
       return in_transaction({store::Range{.key = keys.key, .range_end = keys.range_end}});
     }},
    {"compare", true, false, false,
     [](const Keys& keys) {
       return store::Txn{.compare = {{.key = keys.key, .range_end = keys.range_end}}};
     }},
    {"put", false, true, true, [](const Keys& keys) { return store::Put{.key = keys.key}; }},
    {"put and see", true, true, true,
     [](const Keys& keys) { return store::Put{.key = keys.key, .prev_kv = true}; }},
    {"delete", false, true, false,
     [](const Keys& keys) {
       return store::DeleteRange{.key = keys.key, .range_end = keys.range_end};
     }},
    {"delete and see", true, true, false,
     [](const Keys& keys) {
       return in_transaction(
           {store::DeleteRange{.key = keys.key, .range_end = keys.range_end, .prev_kv = true}});
     }},
};

TEST(TheGuard, SaysWhatFollowsFromEachKeyByItself) {
  int permitted = 0;
  int refused = 0;
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    const std::vector<Permission> permissions = Drawn(seed).permissions();
    Guarded guarded = Guarded::locked();
    guarded.add("alice");
    // In two roles, since what several permit together is permitted.
    guarded.must("root", AddRole{"other"});
    guarded.must("root", GrantRole{.user = "alice", .role = "other"});
    std::vector<Permission> granted;
    for (const Permission& one : permissions) {
      const char* const role = granted.size() % 2 == 0 ? "alice" : "other";
      const bool again = std::ranges::any_of(granted, [&](const Permission& before) {
        return before.key == one.key && before.range_end == one.range_end;
      });
      if (again) continue;  // it would take the place of the first, if it is the same role's
      guarded.must("root", GrantPermission{.role = role, .permission = one});
      granted.push_back(one);
    }
    for (const Asked& asked : requests) {
      for (const Keys& keys : all_ranges()) {
        if (asked.one_key && !keys.range_end.empty()) continue;
        const bool expected = (!asked.reads || naively_permitted(granted, Access::read, keys)) &&
                              (!asked.writes || naively_permitted(granted, Access::write, keys));
        const auto refusal = guarded.refusal("alice", asked.request(keys));
        ASSERT_EQ(refusal, expected ? std::nullopt : std::optional(store::Error::permission_denied))
            << asked.name << " " << keys.key << " to " << keys.range_end << ", seed " << seed;
        ++(expected ? permitted : refused);
      }
    }
  }
  EXPECT_GT(permitted, 3000);
  EXPECT_GT(refused, 3000);
}

// What one must be allowed to do for a request, listed by somebody who reads it word for word.
class Needs {
 public:
  explicit Needs(const store::Leases& leases) : leases_(leases) {}

  void list(const store::Range& one) { add(Access::read, one.key, one.range_end); }
  void list(const store::Put& one) {
    add(Access::write, one.key);
    if (one.prev_kv) add(Access::read, one.key);
    for (const std::string& key : leases_.keys_of(one.lease)) add(Access::write, key);
  }
  void list(const store::DeleteRange& one) {
    add(Access::write, one.key, one.range_end);
    if (one.prev_kv) add(Access::read, one.key, one.range_end);
  }
  void list(const store::Txn& txn) {
    for (const store::Compare& one : txn.compare) add(Access::read, one.key, one.range_end);
    for (const auto& branch : {txn.success, txn.failure}) {
      for (const store::Operation& one : branch) {
        std::visit([this](const auto& part) { list(part); }, one.request);
      }
    }
  }
  bool permitted_by(const std::vector<Permission>& permissions) const {
    return std::ranges::all_of(all_, [&](const auto& need) {
      return naively_permitted(permissions, need.first, need.second);
    });
  }

 private:
  void add(Access access, const std::string& key, const std::string& range_end = "") {
    all_.emplace_back(access, Keys{key, range_end});
  }

  const store::Leases& leases_;
  std::vector<std::pair<Access, Keys>> all_;
};

TEST(TheGuard, FindsEachPartOfATransactionHoweverDeep) {
  int permitted = 0;
  int refused = 0;
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    Drawn drawn(seed);
    Guarded guarded = Guarded::locked();
    guarded.must("root", store::LeaseGrant{.id = 1, .ttl = 60});
    guarded.must("root", store::LeaseGrant{.id = 2, .ttl = 60});
    for (const std::string& place : places) {
      guarded.must("root", store::Put{.key = place, .lease = drawn.lease()});
    }
    const std::vector<Permission> permissions = {drawn.permission()};
    guarded.add("alice", permissions);
    for (int i = 0; i < 20; ++i) {
      const Guarded before = guarded;
      const store::Txn txn = drawn.transaction(3);
      Needs needs(before.machine.store().leases());
      needs.list(txn);
      const bool expected = needs.permitted_by(permissions);
      // It may also be refused for what it is; but who may not ask is told no more than that.
      const bool denied = guarded.refusal("alice", txn) == store::Error::permission_denied;
      ASSERT_EQ(denied, !expected) << "transaction " << i << " of seed " << seed;
      if (denied) {
        ASSERT_EQ(guarded.machine.store().revision(), before.machine.store().revision());
      }
      if (store::only_reads(txn)) {
        ASSERT_EQ(guarded.refusal_to_read("alice", txn) == store::Error::permission_denied, denied);
      }
      ++(expected ? permitted : refused);
    }
  }
  EXPECT_GT(permitted, 1000);
  EXPECT_GT(refused, 1000);
}

TEST(TheGuard, AsksForAllKeysOfALeaseThatEnds) {
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    Drawn drawn(seed);
    Guarded guarded = Guarded::locked();
    guarded.must("root", store::LeaseGrant{.id = 1, .ttl = 60});
    const std::vector<Permission> permissions = {drawn.permission()};
    guarded.add("alice", permissions);
    bool expected = true;
    for (const std::string& place : places) {
      if (!drawn.whether()) continue;
      guarded.must("root", store::Put{.key = place, .lease = 1});
      expected = expected && naively_permitted(permissions, Access::write, {place, ""});
    }
    ASSERT_EQ(guarded.refusal("alice", store::LeaseRevoke{1}),
              expected ? std::nullopt : std::optional(store::Error::permission_denied))
        << "seed " << seed;
  }
}

}  // namespace
}  // namespace raft::security
