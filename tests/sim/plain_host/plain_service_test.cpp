// Chapter 11's state machine against a naive model, and its watches and leases under faults.

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "../../../chapters/11-store/local_cluster.h"
#include "sim/plain_host/switchable/availability.h"

namespace raft::chapter_11 {
namespace {

using plain_store::Reader;
using plain_store::Store;
using std::to_string;

// The first response that a check found wrong, or "" if there was none.
using Failure = std::string;

// Keeps every write forever, and computes each response from that list.
struct Model {
  struct Write {
    std::string key;
    std::string value;  // empty for a delete
    std::size_t lease = 0;
  };
  std::vector<Write> writes;
  std::vector<std::size_t> renewals;  // of each lease that was ever granted
  std::set<std::size_t> expired;

  static std::string at(std::size_t revision) { return " at revision " + to_string(revision); }

  std::size_t revision_of(const std::string& key) const {
    for (std::size_t i = writes.size(); i > 0; --i) {
      if (writes[i - 1].key == key) return writes[i - 1].value.empty() ? 0 : i;
    }
    return 0;
  }
  std::string value_of(const std::string& key) const {
    return revision_of(key) == 0 ? "nothing" : writes[revision_of(key) - 1].value;
  }
  bool is_live(std::size_t lease) const {
    return lease >= 1 && lease <= renewals.size() && !expired.contains(lease);
  }
  std::string write(const Write& change) {
    writes.push_back(change);
    return "ok" + at(writes.size());
  }
  std::optional<std::string> next_change(const std::string& prefix, std::size_t after,
                                         std::size_t limit) const {
    if (after + limit < writes.size()) return "compacted: list the keys again";
    for (std::size_t i = after; i < writes.size(); ++i) {
      const auto& [key, value, lease] = writes[i];
      if (!key.starts_with(prefix)) continue;
      return key + (value.empty() ? " deleted" : "=" + value) + at(i + 1);
    }
    return std::nullopt;
  }
};

// In order. Some look like the words of a snapshot.
const std::vector<std::string> keys = {"1:x", "a", "ab", "event", "key", "lease"};

constexpr const char* no_lease = "no such lease";

// A command, and its effect on the model, which returns the expected response.
using Operation = std::pair<std::string, std::function<std::string()>>;

Operation random_operation(std::minstd_rand& random, Model& model) {
  const std::string& key = keys[random() % keys.size()];
  const std::string value = to_string(random() % 3);
  const std::size_t lease =
      model.renewals.size() + 1 - random() % std::min<std::size_t>(model.renewals.size() + 2, 5);
  const std::size_t count = random() % 2;
  switch (random() % 12) {
    case 0:
      return {key + "=" + value, [=, &model] { return model.write({key, value}); }};
    case 1:
      return {"del " + key,
              [=, &model] { return model.revision_of(key) ? model.write({key, ""}) : "nothing"; }};
    case 2:
      return {"get " + key,
              [=, &model] { return model.value_of(key) + Model::at(model.revision_of(key)); }};
    case 3:
      return {"book " + key + " " + value,
              [=, &model] { return model.revision_of(key) ? "taken" : model.write({key, value}); }};
    case 4:
      return {"cas " + key + " 1 " + value, [=, &model] {
                return model.value_of(key) == "1" ? model.write({key, value}) : "failed";
              }};
    case 5:
      return {"add " + key + " 1", [=, &model] {
                const int old = model.revision_of(key) ? std::stoi(model.value_of(key)) : 0;
                model.write({key, to_string(old + 1)});
                return to_string(old + 1);
              }};
    case 6:
      return {"list a", [&model] {
                std::string text;
                for (const std::string each : {"a", "ab"}) {
                  if (model.revision_of(each)) text += " " + each + "=" + model.value_of(each);
                }
                return (text.empty() ? "nothing" : text.substr(1)) + Model::at(model.writes.size());
              }};
    case 7:
      return {"grant 5", [&model] {
                model.renewals.push_back(0);
                return "lease " + to_string(model.renewals.size());
              }};
    case 8:
      return {"lease " + to_string(lease) + " " + key + "=" + value, [=, &model] {
                return model.is_live(lease) ? model.write({key, value, lease}) : no_lease;
              }};
    case 9:
      return {"renew " + to_string(lease), [=, &model]() -> std::string {
                if (!model.is_live(lease)) return no_lease;
                ++model.renewals[lease - 1];
                return "ok";
              }};
    case 10:
      return {"expire " + to_string(lease) + " " + to_string(count), [=, &model]() -> std::string {
                if (!model.is_live(lease)) return no_lease;
                if (model.renewals[lease - 1] != count) return "failed";
                model.expired.insert(lease);
                for (const std::string& each : keys) {
                  const std::size_t last = model.revision_of(each);
                  if (last != 0 && model.writes[last - 1].lease == lease) model.write({each, ""});
                }
                return "ok";
              }};
    default: {
      const std::size_t revision = model.revision_of(key) + count;
      const Operation inner = random_operation(random, model);
      return {"if " + key + " " + to_string(revision) + " " + inner.first,
              [=] { return count == 0 ? inner.second() : "failed"; }};
    }
  }
}

Failure compare_with_the_model(unsigned seed) {
  std::minstd_rand random(seed);
  Model model;
  Store store, earlier;
  store.history_limit = earlier.history_limit = 8;
  for (int i = 0; i < 300; ++i) {
    const auto [command, expected] = random_operation(random, model);
    if (const auto found = store.apply(command); found != expected()) return command + ": " + found;

    const std::string& prefix = keys[random() % keys.size()];
    const std::size_t after = std::max<std::size_t>(model.writes.size(), 10) - random() % 11;
    if (store.next_change(prefix, after) != model.next_change(prefix, after, 8)) {
      return "watch " + prefix + " " + to_string(after);
    }
    if (random() % 10 != 0) continue;
    // A follower that installs a snapshot already has an older state.
    const std::string snapshot = store.snapshot();
    Reader in{snapshot};
    earlier.restore(in);
    if (in.more() || !in.ok || earlier.snapshot() != snapshot) return "restore" + snapshot;
    std::swap(store, earlier);
  }
  return "";
}

// Sends a request to random servers until it has a result. A fault may precede each attempt.
struct FaultyCluster {
  LocalCluster cluster;
  std::minstd_rand random;

  explicit FaultyCluster(unsigned seed) : cluster(seed), random(seed) {
    for (const unsigned id : {1U, 2U, 3U}) cluster[id].snapshot_interval = 7;
  }
  unsigned any_server() { return static_cast<unsigned>(random() % 3 + 1); }

  std::string call(const std::string& request) {
    for (int attempt = 0; attempt < 1000; ++attempt) {
      if (random() % 25 == 0) cluster.isolate({any_server()});
      if (random() % 25 == 0) cluster.restart(any_server());
      std::string response = cluster.call(any_server(), request);
      const bool lost = random() % 4 == 0;
      if (!lost && !response.starts_with("rejected:") && !response.starts_with("unknown:")) {
        return response;
      }
      cluster.run_until(cluster.now() + 20);
    }
    return "no result";
  }
};

TEST(PlainService, responds_like_the_model_across_snapshots) {
  for (unsigned seed = 1; seed <= 100; ++seed) EXPECT_EQ(compare_with_the_model(seed), "") << seed;
}

TEST(PlainService, applies_retried_writes_once_and_delivers_each_to_a_watch) {
  for (unsigned seed = 1; seed <= 10; ++seed) {
    FaultyCluster faulty(seed);
    ASSERT_EQ(faulty.cluster.call("open session"), "session 1 is open");
    std::size_t after = 0;
    for (std::size_t i = 1; i <= 30; ++i) {
      const std::string put = "x=" + to_string(i);
      ASSERT_EQ(faulty.call("1#" + to_string(i) + " if x " + to_string(i - 1) + " " + put),
                "ok" + Model::at(i));
      while (i % 3 == 0 && after < i) {
        const std::string response = faulty.call("watch x " + to_string(after));
        if (response == "nothing new" + Model::at(after)) continue;  // from a server that lags
        ++after;
        ASSERT_EQ(response, "x=" + to_string(after) + Model::at(after)) << seed;
      }
    }
  }
}

TEST(PlainService, keeps_a_lease_for_its_ttl_after_each_renewal_and_then_ends_it) {
  for (unsigned seed = 1; seed <= 10; ++seed) {
    FaultyCluster faulty(seed);
    LocalCluster& cluster = faulty.cluster;
    std::size_t renewed = cluster.now();
    ASSERT_EQ(cluster.call("grant 1"), "lease 1");
    ASSERT_EQ(cluster.call("lease 1 lock=A"), "ok at revision 1");
    for (int i = 0; i < 20; ++i) {
      cluster.run_until(renewed + 700 + faulty.random() % 300);
      for (const unsigned id : {1U, 2U, 3U}) {
        if (cluster.now() > renewed + 1000) break;
        ASSERT_LT(cluster[id].store.revision, 2U) << seed;
      }
      const std::size_t sent = cluster.now();
      if (faulty.call("renew 1") != "ok") break;
      renewed = sent;
    }
    cluster.isolate({});
    cluster.run_until(cluster.now() + 3000);
    for (const unsigned id : {1U, 2U, 3U}) {
      EXPECT_EQ(cluster.call(id, "watch lock 1"), "lock deleted at revision 2") << seed;
    }
  }
}

// An earlier release accepted these commands, so they may be in a log.
TEST(PlainService, still_applies_a_mistake_that_is_in_the_log) {
  Store store;
  EXPECT_EQ(store.apply("x+=1"), "ok at revision 1");
  EXPECT_EQ(store.apply("y=nothing"), "ok at revision 2");
  EXPECT_TRUE(store.apply("z=1 ").starts_with("error: "));
  EXPECT_EQ(store.list(""), "x+=1 y=nothing at revision 2");
}

TEST(PlainService, expires_many_leases_on_time_with_ten_proposals_in_flight) {
  LocalCluster cluster;
  const unsigned leader = cluster.leader();
  const plain_store::Replica& replica = cluster[leader];
  for (const unsigned id : {1U, 2U, 3U}) {
    for (int i = 0; i < 500; ++i) cluster[id].store.apply("grant 1");
  }
  cluster.step();
  EXPECT_EQ(replica.timers.running.size(), 10U);
  cluster.run_until(1000);
  EXPECT_EQ(replica.store.leases.size(), 500U);
  while (cluster.now() < 1300) {
    cluster.step();
    ASSERT_LE(replica.raft.last_index() - replica.raft.commit_index, 10U);
  }
  EXPECT_EQ(replica.store.leases.size(), 0U);
  EXPECT_EQ(replica.timers.running.size(), 0U);
}

TEST(PlainService, proposes_an_expiry_again_after_its_entry_was_overwritten) {
  LocalCluster cluster;
  const unsigned first = cluster.leader();
  cluster.call("grant 1");
  cluster.run_until(950);
  cluster.isolate({first});
  for (int i = 0; i < 20; ++i) cluster.send(first, "x=lost");
  cluster.run_until(1600);
  cluster.isolate({});
  cluster.run_until(1700);
  ASSERT_EQ(cluster.call("transfer " + to_string(first)), "started");
  cluster.run_until(2600);
  ASSERT_EQ(cluster.leader(), first);
  EXPECT_EQ(cluster[first].store.leases.size(), 1U);
  cluster.run_until(2800);
  EXPECT_EQ(cluster[first].store.leases.size(), 0U);
}

std::string revision_in(const std::string& response) { return plain_store::split(response).back(); }

// The recipe for waiting on a lock. Listing before the attempt means that no release can be missed.
// Other clients act in `meanwhile`, before each watch. Returns the response with the fencing token.
std::string acquire_lock(LocalCluster& cluster, const std::function<void()>& meanwhile) {
  while (cluster.now() < 10'000) {
    std::string response = cluster.call("list lock");
    std::string attempt = cluster.call("if lock 0 lease 2 lock=B");
    if (attempt != "failed") return attempt;
    while (!response.starts_with("lock deleted") && !response.starts_with("compacted:")) {
      if (cluster.now() >= 10'000) break;
      meanwhile();
      response = cluster.call("watch lock " + revision_in(response));
    }
  }
  return "still waiting";
}

TEST(PlainService, gives_a_lock_to_a_waiter_despite_similar_keys_and_compaction) {
  // The history has five events, so nine writes between two watches pass the waiter's cursor.
  for (const int writes : {0, 1, 9}) {
    LocalCluster cluster;
    for (const unsigned id : {1U, 2U, 3U}) cluster[id].store.history_limit = 5;
    for (const char* command : {"grant 1", "grant 60", "lease 1 lock=A"}) cluster.call(command);
    for (int i = 0; i < 9; ++i) cluster.call("add coats 1");
    ASSERT_EQ(cluster.call("watch lock " + revision_in(cluster.call("get lock"))),
              "compacted: list the keys again");

    const std::size_t before = cluster[cluster.leader()].raft.last_index();
    const std::string granted = acquire_lock(cluster, [&] {
      for (int i = 0; i < writes; ++i) cluster.call("add locker3 1");
    });
    if (writes == 0) {
      // The waiter did not poll: the log has two listings, two attempts and the expiry.
      EXPECT_EQ(cluster[cluster.leader()].raft.last_index() - before, 5U);
    }
    EXPECT_EQ(cluster.call("get lock"), "B at revision " + revision_in(granted)) << writes;
    EXPECT_GT(cluster.now(), 1000U) << writes;
    EXPECT_LT(cluster.now(), 1100U) << writes;
  }
}

Failure renew_after_an_outage() {
  LocalCluster cluster;
  cluster.call("grant 1");
  cluster.run_until(100);
  cluster.isolate({1, 2, 3});
  cluster.run_until(2000);
  cluster.isolate({});
  const std::string response = cluster.call("renew 1");
  return response == "ok" ? "" : response;
}

TEST(PlainService, needs_each_marked_rule) {
  const auto first_failure = [] {
    Failure failure = renew_after_an_outage();
    for (unsigned seed = 1; seed <= 5 && failure.empty(); ++seed) {
      failure = compare_with_the_model(seed);
    }
    return failure;
  };
  EXPECT_EQ(first_failure(), "");
  std::set<std::string> rules;
  for (const auto& rule : plain_store::rules) rules.insert(rule.name);
  for (const auto& rule : plain_availability::rules) rules.erase(rule.name);
  EXPECT_EQ(rules.size(), 5U);
  for (const std::string& name : rules) {
    const DisabledRule disabled(name);
    EXPECT_NE(first_failure(), "") << name;
  }
}

}  // namespace
}  // namespace raft::chapter_11
