// Keys that end with a lease, and a lease that ends when the log says so.

#include "raftd/store/leases.h"

#include <gtest/gtest.h>

#include <chrono>
#include <set>

#include "raftd/store/client.h"
#include "raftd/store/lease_deadlines.h"

namespace raft::store {
namespace {

using namespace std::chrono_literals;
using Ids = std::vector<LeaseId>;

TEST(ALease, TakesItsKeysWithItInOneRevision) {
  Client client;
  client.apply(LeaseGrant{.id = 7, .ttl = 10});
  client.put("a", "1", 7);
  client.put("b", "1", 7);
  client.put("c");
  EXPECT_EQ(client.store.leases().keys_of(7), (std::vector<std::string>{"a", "b"}));
  EXPECT_EQ(client.ask(LeaseRevoke{.id = 7})->revision, 5);
  EXPECT_EQ(client.names({.key = "a", .range_end = to_the_last}), "c");
  EXPECT_EQ(client.refused(LeaseRevoke{.id = 7}), Error::lease_not_found);
}

TEST(ALease, WithoutKeysEndsWithoutARevision) {
  Client client;
  client.apply(LeaseGrant{.id = 7, .ttl = 10});
  EXPECT_EQ(client.ask(LeaseRevoke{.id = 7})->revision, 1);
}

TEST(ALease, LosesAKeyThatIsPutAnewOrDeleted) {
  Client client;
  client.apply(LeaseGrant{.id = 7, .ttl = 10});
  client.apply(LeaseGrant{.id = 8, .ttl = 10});
  for (const char* key : {"a", "b", "c", "d"}) client.put(key, "1", 7);
  client.put("a");
  client.put("b", "2", 8);
  client.remove("c");
  EXPECT_EQ(client.store.leases().keys_of(7), std::vector<std::string>{"d"});
  client.apply(LeaseRevoke{.id = 7});
  EXPECT_EQ(client.names({.key = "a", .range_end = to_the_last}), "a b");
}

TEST(ALease, HasTheIdThatWasAskedForOrOneThatWasNeverThere) {
  Client client;
  EXPECT_EQ(client.ask<LeaseGrantResponse>(LeaseGrant{.id = 7, .ttl = 10}).id, 7);
  EXPECT_EQ(client.refused(LeaseGrant{.id = 7, .ttl = 10}), Error::lease_exists);
  std::set<LeaseId> ids;
  for (int i = 0; i < 100; ++i) {
    const LeaseId id = client.ask<LeaseGrantResponse>(LeaseGrant{.ttl = 10}).id;
    EXPECT_GT(id, 0);
    EXPECT_TRUE(ids.insert(id).second);
    client.apply(LeaseRevoke{.id = id});
  }
}

TEST(ALease, LivesForASecondAtLeastAnd285YearsAtMost) {
  Client client;
  EXPECT_EQ(client.ask<LeaseGrantResponse>(LeaseGrant{.ttl = -5}).ttl, 1);
  EXPECT_EQ(client.refused(LeaseGrant{.ttl = 9'000'000'001}), Error::lease_ttl_too_large);
}

// ---- the leader's clock

Leases leases_of(std::vector<Lease> leases) { return {leases, 0}; }

TEST(ALeader, RevokesWhatHasExpiredTheEarliestFirst) {
  LeaseDeadlines deadlines(leases_of({{.id = 1, .ttl = 20}, {.id = 2, .ttl = 10}}), 100s);
  EXPECT_EQ(deadlines.next(), 110s);
  EXPECT_EQ(deadlines.expired(109'999ms), Ids{});
  EXPECT_EQ(deadlines.expired(110s), Ids{2});
  EXPECT_EQ(deadlines.expired(200s), (Ids{2, 1})) << "until they are forgotten";
  deadlines.forget(2);
  EXPECT_EQ(deadlines.expired(200s), Ids{1});
}

TEST(ALeader, GivesALeaseAllOfItsTimeWhenItsClientIsHeard) {
  LeaseDeadlines deadlines(leases_of({{.id = 1, .ttl = 10}}), 0s);
  EXPECT_EQ(deadlines.remaining(1, 3'500ms), 7);
  deadlines.renew({.id = 1, .ttl = 10}, 5s);
  EXPECT_EQ(deadlines.expired(14s), Ids{});
  EXPECT_EQ(deadlines.remaining(1, 99s), 0);
  EXPECT_EQ(deadlines.remaining(2, 0s), std::nullopt);
}

TEST(ANewLeader, BeginsWhereTheLogSaysThatTheLastOneWas) {
  Client client;
  client.apply(LeaseGrant{.id = 1, .ttl = 100});
  client.apply(LeaseGrant{.id = 2, .ttl = 100});
  const LeaseDeadlines old_leader(client.store.leases(), 0s);
  client.apply(LeaseGrant{.id = 3, .ttl = 100});
  client.apply(old_leader.checkpoint(60s));
  const LeaseDeadlines new_leader(client.store.leases(), 1000s);
  EXPECT_EQ(new_leader.remaining(1, 1000s), 40);
  EXPECT_EQ(new_leader.remaining(3, 1000s), 100) << "it was not written down";
}

}  // namespace
}  // namespace raft::store
