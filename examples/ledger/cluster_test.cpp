// The manual's examples. A SimulatedReplica has the same calls as a raft::net::Replica.

#include "raft/testing/cluster.h"

#include <gtest/gtest.h>

#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "ledger.h"
#include "raft/testing/fuzz.h"

namespace {

using namespace std::chrono_literals;

auto make_ledger() { return std::make_unique<Ledger>(); }
auto make_new_ledger() { return std::make_unique<NewLedger>(); }

TEST(Ledger, keeps_a_deposit_when_the_leader_loses_power) {
  raft::testing::Cluster cluster({.machine = make_ledger});
  const auto old_leader = cluster.leader();
  ASSERT_TRUE(old_leader.propose("deposit ada 5"));
  old_leader.lose_power();
  EXPECT_EQ(cluster.leader().read("ada"), "5");
}

class ALedger : public testing::Test {
 protected:
  raft::testing::Cluster cluster{{.machine = make_ledger}};
  raft::testing::SimulatedReplica leader = cluster.leader();
  raft::testing::SimulatedReplica replica = cluster.follower();
};

TEST_F(ALedger, is_paid_once) {
  const auto first = replica.propose({.request_id = "payment-7"}, "deposit ada 5");
  const auto again = leader.propose({.request_id = "payment-7"}, "deposit ada 5");
  EXPECT_EQ(again, first);
  EXPECT_EQ(replica.read("ada"), "5");
}

int http_status(const raft::net::Error& error) {
  using enum raft::net::Error::Cause;
  if (error.kind == raft::net::Error::Kind::unknown) return 504;  // it may have taken effect
  if (error.cause == invalid) return 400;
  return error.cause == overloaded ? 429 : 503;
}

TEST_F(ALedger, has_a_deadline) {
  cluster.partition({replica.id()});
  cluster.run_for(1s);
  const auto result = replica.propose({.timeout = 200ms}, "deposit ada 5");
  ASSERT_FALSE(result);
  EXPECT_EQ(http_status(result.error()), 503);
  cluster.heal();
  EXPECT_EQ(replica.read("ada"), "0");
}

TEST_F(ALedger, moves_its_leader) {
  ASSERT_TRUE(replica.transfer_leadership(replica.id()));
  EXPECT_EQ(replica.status().leader, replica.id());
  cluster.run_for(100ms);
  EXPECT_TRUE(dynamic_cast<const Ledger&>(replica.machine()).is_leader);
  EXPECT_FALSE(dynamic_cast<const Ledger&>(leader.machine()).is_leader);
}

bool is_ready(const raft::net::ReplicaStatus& status) {
  return status.entries_behind && *status.entries_behind < 100;
}

TEST_F(ALedger, is_ready_once_it_has_caught_up) {
  replica.restart();
  EXPECT_FALSE(is_ready(replica.status()));
  EXPECT_TRUE(cluster.run_until([&] { return is_ready(replica.status()); }));
}

TEST_F(ALedger, closes_accounts_once_every_member_can) {
  cluster.replica(1).restart(make_new_ledger);
  cluster.replica(2).restart(make_new_ledger);
  EXPECT_EQ(cluster.leader().propose("close ada"), "invalid");
  cluster.replica(3).restart(make_new_ledger);
  ASSERT_TRUE(cluster.run_until([&] { return replica.status().version == 1; }));
  EXPECT_EQ(replica.propose("close ada"), "closed");
}

std::optional<std::string> check_balance(const raft::net::StateMachine& ledger) {
  if (std::stoull(ledger.query("ada")) % 5 == 0) return std::nullopt;
  return "ada deposits only fives, but has " + ledger.query("ada");
}

TEST(Ledger, keeps_its_invariant) {
  const auto failure = raft::testing::fuzz({
      .machine = make_ledger,
      .command = [](raft::Random&) { return "deposit ada 5"; },
      .invariant = check_balance,
      .seeds = 10,
  });
  EXPECT_FALSE(failure) << *failure;
}

TEST(Ledger, survives_its_upgrade) {
  const auto command = [](raft::Random& random) {
    return random.between(1, 4) == 1 ? "close ada" : "deposit ada 5";
  };
  const auto failure = raft::testing::fuzz({
      .machine = make_ledger,
      .command = command,
      .query = [](raft::Random&) { return "ada"; },
      .upgraded_machine = make_new_ledger,
  });
  EXPECT_FALSE(failure) << *failure;
}

}  // namespace
