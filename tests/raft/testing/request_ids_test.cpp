/// @file
/// Request IDs in the test cluster, and their table.

#include <map>
#include <sstream>

#include "raft/core/random.h"
#include "raft/replica/request_id_table.h"
#include "raft/testing/machines.h"

namespace cluster_tests::request_ids {
namespace {

using enum Error::Cause;

Result once(const SimulatedReplica& replica, const std::string& id) {
  return replica.propose({.request_id = id}, "add");
}

TEST(ARequestId, returns_the_first_result_at_any_replica_after_snapshots_and_crashes) {
  Cluster cluster({.machine = counter()});
  cluster.leader();
  cluster.replica(3).crash();  // a founder does not hold the first ID back
  ASSERT_EQ(once(cluster.leader(), "a"), "1");
  count(cluster.leader(), 40);
  for (ReplicaId id = 1; id <= 3; ++id) cluster.replica(id).lose_power();
  for (ReplicaId id = 1; id <= 3; ++id) cluster.replica(id).restart();
  for (ReplicaId id = 1; id <= 3; ++id) {
    ASSERT_EQ(cluster.replica(id).read(""), "41");
    ASSERT_TRUE(cluster.replica(id).transfer_leadership(id));
    EXPECT_EQ(once(cluster.replica(id), "a"), "1");
    EXPECT_EQ(once(cluster.follower(), "a"), "1");
    EXPECT_GT(counter_of(cluster.replica(id)).restored.index, 0U);
  }
}

TEST(ARequestId, is_rejected_with_another_command_or_beyond_its_size) {
  Cluster cluster({.machine = counter()});
  const std::string longest(raft::net::max_request_id_bytes, '\0');
  ASSERT_EQ(once(cluster.follower(), longest), "1");
  for (const SimulatedReplica& replica : {cluster.leader(), cluster.follower()}) {
    EXPECT_THAT(replica.propose({.request_id = longest}, "sub"),
                is_rejected(invalid, "another command"));
    EXPECT_THAT(once(replica, longest + "x"), is_rejected(invalid, "256 bytes"));
  }
  EXPECT_EQ(cluster.leader().read(""), "1");
}

TEST(ARequestId, lets_the_library_retry_until_it_has_a_result) {
  int unknown_without = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    for (const std::string id : {"", "a"}) {
      Cluster cluster({.machine = counter(), .seed = seed});
      const SimulatedReplica leader = cluster.leader();
      const SimulatedReplica follower = cluster.follower();
      std::optional<Result> result;
      follower.propose({.request_id = id}, "add", [&](const Result& own) { result = own; });
      cluster.run_for(10ms * (seed % 8 + 1));
      leader.crash();
      ASSERT_TRUE(cluster.run_until([&] { return result.has_value(); }));
      if (id.empty()) {
        unknown_without += result->has_value() ? 0 : 1;
        continue;
      }
      EXPECT_EQ(result, "1") << seed;
      EXPECT_EQ(follower.read(""), "1") << seed;
    }
  }
  EXPECT_GT(unknown_without, 10);
}

TEST(ARequestId, replaces_a_lost_response) {
  Cluster cluster({.machine = counter()});
  const SimulatedReplica follower = cluster.follower();
  cluster.lose_messages(15);
  for (int i = 1; i <= 60; ++i) {
    EXPECT_EQ(follower.propose({.request_id = std::to_string(i), .timeout = 20s}, "add"),
              std::to_string(i));
  }
}

TEST(ARequestId, is_never_rejected_after_an_unknown_attempt) {
  Cluster cluster({.machine = counter()});
  const SimulatedReplica leader = cluster.leader();
  const SimulatedReplica follower = cluster.follower();
  const SimulatedReplica third = cluster.replica(6 - leader.id() - follower.id());
  std::optional<Result> result;
  follower.propose({.request_id = "a"}, "add", [&](const Result& own) { result = own; });
  cluster.run_for(10ms);
  leader.crash();
  const std::uint64_t term = follower.status().term;
  ASSERT_TRUE(cluster.run_until([&] { return follower.status().term > term; }));
  third.crash();
  ASSERT_TRUE(cluster.run_until([&] { return result.has_value(); }));
  EXPECT_THAT(*result, is_unknown(no_leader));
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): it misses the options' destructor
TEST(ARequestId, lasts_for_its_lifetime_through_changes_of_leader) {
  Cluster cluster({.machine = counter(), .request_id_lifetime = 10s});
  cluster.run_for(20s);
  ASSERT_EQ(once(cluster.follower(), "a"), "1");
  const auto start = cluster.now();
  while (cluster.now() - start < 9500ms) {
    ASSERT_TRUE(cluster.leader().transfer_leadership());
    cluster.run_for(200ms);
    ASSERT_EQ(once(cluster.leader(), "a"), "1");
  }
  cluster.run_for(10s);
  EXPECT_EQ(once(cluster.follower(), "a"), "2");
}

TEST(ARequestId, ends_its_retries_before_it_can_expire) {
  Cluster cluster({.machine = counter(), .request_id_lifetime = 1s});
  const SimulatedReplica follower = cluster.follower();
  cluster.partition({follower.id()});
  const auto start = cluster.now();
  EXPECT_FALSE(follower.propose({.request_id = "a", .timeout = 1h}, "add"));
  EXPECT_LE(cluster.now() - start, 520ms);
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

TEST(AFullTable, rejects_new_ids_and_forgets_none_early) {
  Cluster cluster(
      {.machine = counter(), .request_id_lifetime = 10s, .request_id_table_bytes = 1000});
  const SimulatedReplica follower = cluster.follower();
  int accepted = 0;
  while (accepted < 100 && once(follower, std::to_string(accepted))) ++accepted;
  EXPECT_EQ(accepted, 11);  // each counts for about 91 bytes
  EXPECT_THAT(once(follower, "new"), is_rejected(overloaded, "table of request IDs is full"));
  EXPECT_EQ(once(follower, "0"), "1");
  EXPECT_EQ(follower.propose("add"), "12");
  cluster.run_for(10s);
  EXPECT_EQ(once(follower, "new"), "13");
}

TEST(AFullTable, is_full_at_all_replicas_even_if_their_results_differ) {
  std::size_t padding = 0;
  const auto machine = [&] {
    return counter({.deterministic = false, .suffix = std::string(padding += 100, ' ')})();
  };
  Cluster cluster({.machine = machine, .request_id_table_bytes = 2000});
  int accepted = 0;
  for (int i = 0; i < 30; ++i) accepted += once(cluster.leader(), std::to_string(i)) ? 1 : 0;
  EXPECT_LT(accepted, 15);
  for (ReplicaId id = 1; id <= 3; ++id)
    EXPECT_EQ(cluster.replica(id).read(""), std::to_string(accepted));
}

std::string bytes_of(raft::net::SnapshotView view) {
  std::ostringstream out;
  view(out);
  return out.str();
}

TEST(TheTableOfRequestIds, matches_a_map_through_snapshots) {
  struct Known {
    std::uint64_t expiry;
    std::string result;
  };
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    raft::Random random(seed);
    raft::net::RequestIdTable table;
    std::map<std::string, Known> naive;
    raft::Term term{1};
    std::uint64_t time = 0;
    std::uint64_t leader_ms = 0;
    raft::net::SnapshotView old_view = table.view();
    std::string old_bytes = bytes_of(table.view());
    for (int step = 0; step < 2000; ++step) {
      if (random.between(1, 50) == 1) term = {term.value + 1}, leader_ms = 0;
      const std::uint64_t elapsed = random.between(0, 3);
      time += elapsed;
      table.advance(term, leader_ms += elapsed);
      std::erase_if(naive, [&](const auto& entry) { return entry.second.expiry < time; });

      const std::string id = std::to_string(random.between(1, 200));
      const raft::wire::IdentifiedCommand command{.lifetime_ms = 150, .id = id, .command = id};
      const auto found = table.find(command);
      ASSERT_EQ(found.has_value(), naive.contains(id)) << seed;
      if (found) {
        ASSERT_EQ(found->result, naive[id].result);
      } else {
        const std::string result(random.between(0, step % 40 == 0 ? 40'000 : 300), id.back());
        table.add(command, result);
        naive[id] = {time + 150, result};
      }
      if (random.between(1, 100) != 1) continue;
      ASSERT_EQ(bytes_of(std::exchange(old_view, table.view())), old_bytes);
      old_bytes = bytes_of(table.view());
      std::istringstream in(old_bytes);
      const std::uint64_t size = table.bytes();
      table = {};
      ASSERT_EQ(table.restore(in, old_bytes.size()), old_bytes.size());
      ASSERT_EQ(table.bytes(), size);
    }
  }
}

TEST(TheTableOfRequestIds, trusts_no_size_in_a_snapshot) {
  raft::net::RequestIdTable table;
  table.add({.id = "a", .command = "add"}, "result");
  const std::string whole = bytes_of(table.view());
  const auto restores = [](const std::string& bytes) {
    std::istringstream in(bytes);
    return raft::net::RequestIdTable().restore(in, bytes.size()).has_value();
  };
  EXPECT_TRUE(restores(whole));
  for (std::size_t size = 0; size < whole.size(); ++size)
    EXPECT_FALSE(restores(whole.substr(0, size)));
  for (const std::size_t size_field : {24U, 48U}) {
    EXPECT_FALSE(restores(std::string(whole).replace(size_field, 8, 8, '\xff')));
  }
}

}  // namespace
}  // namespace cluster_tests::request_ids
