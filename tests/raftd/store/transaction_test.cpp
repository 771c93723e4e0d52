// If all of this holds, do that, at once; otherwise something else.

#include <gtest/gtest.h>

#include "raftd/store/client.h"
#include "raftd/store/encoding.h"
#include "raftd/store/request_check.h"

namespace raft::store {
namespace {

Compare version_of(std::string key, std::int64_t version) {
  return {.target = CompareTarget::version, .key = std::move(key), .number = version};
}
Operation put(std::string key, std::string value = "v") {
  return {Put{.key = std::move(key), .value = std::move(value)}};
}
Operation remove(std::string key, std::string range_end = "") {
  return {DeleteRange{.key = std::move(key), .range_end = std::move(range_end)}};
}
Operation get(std::string key, Revision revision = 0) {
  return {Range{.key = std::move(key), .revision = revision}};
}

bool succeeds(Client& client, const Compare& compare) {
  return client.ask<TxnResponse>(Txn{.compare = {compare}}).succeeded;
}

TEST(ATransaction, IsALockWithoutLocks) {
  Client client;
  const Txn take{.compare = {version_of("lock", 0)}, .success = {put("lock", "mine")}};
  EXPECT_TRUE(client.ask<TxnResponse>(take).succeeded);
  EXPECT_FALSE(client.ask<TxnResponse>(take).succeeded) << "an answer, and no error";
}

TEST(ATransaction, IsOneRevisionWhateverItChanges) {
  Client client;
  client.put("c");
  const auto response = client.ask(Txn{.success = {put("a"), put("b"), remove("c")}});
  EXPECT_EQ(response->revision, 3);
  EXPECT_EQ(client.get("a").mod_revision, 3);
  EXPECT_EQ(client.get("b").mod_revision, 3);
}

TEST(ATransaction, ThatChangesNothingIsNoRevision) {
  Client client;
  client.put("a");
  EXPECT_EQ(client.ask(Txn{.success = {get("a"), remove("b")}})->revision, 2);
}

TEST(ATransaction, SeesWhatItHasWritten) {
  Client client;
  client.put("a", "old");
  const auto response =
      client.ask<TxnResponse>(Txn{.success = {get("a"), put("a", "new"), get("a"), get("a", 2)}});
  ASSERT_EQ(response.responses.size(), 4u);
  const auto value = [&](std::size_t i) {
    return std::get<RangeResponse>(response.responses[i].body).kvs.at(0)->value;
  };
  EXPECT_EQ(value(0), "old");
  EXPECT_EQ(value(2), "new");
  EXPECT_EQ(value(3), "old") << "the past stays what it was";
  EXPECT_EQ(response.responses[0].revision, 2);
  EXPECT_EQ(response.responses[2].revision, 3);
}

TEST(ACondition, ComparesWhatItIsAskedTo) {
  Client client;
  client.apply(LeaseGrant{.id = 7, .ttl = 10});
  client.put("x");
  client.put("a", "1");
  client.put("a", "2", 7);
  using enum CompareResult;
  using enum CompareTarget;
  const auto holds = [&](CompareTarget target, CompareResult result, std::int64_t number) {
    return succeeds(client, {.result = result, .target = target, .key = "a", .number = number});
  };
  EXPECT_TRUE(holds(version, equal, 2));
  EXPECT_TRUE(holds(create, less, 4));
  EXPECT_FALSE(holds(create, less, 3));
  EXPECT_TRUE(holds(mod, greater, 3));
  EXPECT_FALSE(holds(mod, greater, 4));
  EXPECT_TRUE(holds(lease, not_equal, 0));
  EXPECT_TRUE(succeeds(client, {.target = value, .key = "a", .value = "2"}));
  EXPECT_TRUE(succeeds(client, {.result = greater, .target = value, .key = "a", .value = "1"}));
}

TEST(ACondition, OfAMissingKeyComparesZerosButNoValue) {
  Client client;
  EXPECT_TRUE(succeeds(client, {.target = CompareTarget::mod, .key = "a"}));
  EXPECT_FALSE(succeeds(client, {.target = CompareTarget::value, .key = "a"}));
  EXPECT_FALSE(succeeds(client, {.result = CompareResult::not_equal,
                                 .target = CompareTarget::value,
                                 .key = "a",
                                 .value = "1"}));
}

TEST(ACondition, OfARangeHoldsForEachKey) {
  Client client;
  client.put("a");
  client.put("b");
  client.put("b");
  EXPECT_FALSE(succeeds(client, {.key = "a", .range_end = "c", .number = 1}));
  EXPECT_TRUE(succeeds(client, {.result = CompareResult::greater, .key = "a", .range_end = "c"}));
}

// ---- one inside another

TEST(ANestedTransaction, DecidesByTheStateBeforeTheWhole) {
  Client client;
  const Txn inner{.compare = {version_of("a", 0)}, .success = {put("b")}, .failure = {put("c")}};
  client.apply(Txn{.success = {put("a"), {inner}}});
  EXPECT_EQ(client.names({.key = "a", .range_end = to_the_last}), "a b");
  EXPECT_EQ(client.store.revision(), 2);
}

TEST(ATransaction, IsDoneWholeOrNotAtAll) {
  Client client;
  client.put("a");
  client.put("a");
  client.apply(Compact{.revision = 3});
  const Operation bad_lease{Put{.key = "z", .lease = 5}};
  const Operation keeps_nothing{Put{.key = "z", .ignore_value = true}};
  EXPECT_EQ(client.refused(Txn{.success = {put("b"), bad_lease}}), Error::lease_not_found);
  EXPECT_EQ(client.refused(Txn{.success = {put("b"), {Txn{.success = {keeps_nothing}}}}}),
            Error::key_not_found);
  EXPECT_EQ(client.refused(Txn{.success = {put("b"), get("a", 2)}}), Error::compacted);
  EXPECT_EQ(client.refused(Txn{.success = {put("b"), get("a", 4)}}), Error::future_revision);
  EXPECT_TRUE(client.ask(Txn{.success = {put("b")}, .failure = {bad_lease}}))
      << "what is in the branch that is not taken does not matter";
}

TEST(ATransaction, ChangesAKeyOnceAtMost) {
  Client client;
  const auto refused = [&](std::vector<Operation> operations) {
    return client.refused(Txn{.failure = std::move(operations)});
  };
  EXPECT_EQ(refused({put("a"), put("a")}), Error::duplicate_key);
  EXPECT_EQ(refused({put("b"), remove("a", "c")}), Error::duplicate_key);
  EXPECT_EQ(refused({remove("a", to_the_last), put("b")}), Error::duplicate_key);
  EXPECT_EQ(refused({remove("b"), put("b")}), Error::duplicate_key);
  EXPECT_EQ(refused({remove("a", "c"), remove("b", "f"), put("e")}), Error::duplicate_key);
  EXPECT_EQ(refused({put("a"), {Txn{.failure = {put("a")}}}}), Error::duplicate_key);
  EXPECT_EQ(refused({{Txn{.success = {put("a")}}}, {Txn{.failure = {remove("a")}}}}),
            Error::duplicate_key);
  EXPECT_EQ(refused({{Txn{.success = {put("b"), put("b")}}}}), Error::duplicate_key);
}

TEST(ATransaction, MayTouchAKeyTwiceIfItCannotChangeItTwice) {
  Client client;
  client.put("b");
  EXPECT_TRUE(client.ask(Txn{.success = {{Txn{.success = {put("a")}, .failure = {put("a")}}}}}))
      << "one of the branches is taken";
  EXPECT_TRUE(client.ask(Txn{.success = {remove("b"), remove("a", "c")}}));
  EXPECT_TRUE(client.ask(Txn{.success = {remove("c", "a"), put("b"), remove("b0", "c"), put("c")}}))
      << "a range that ends before it begins has nothing in it";
}

TEST(ATransaction, HasAtMost128OperationsAndWhatIsInsideHasTheRest) {
  Client client;
  const auto reads = [](std::size_t count) { return std::vector<Operation>(count, get("a")); };
  EXPECT_TRUE(client.ask(Txn{.success = reads(128), .failure = reads(128)}));
  EXPECT_EQ(client.refused(Txn{.failure = reads(129)}), Error::too_many_operations);
  EXPECT_EQ(client.refused(Txn{.compare = std::vector(129, version_of("a", 0))}),
            Error::too_many_operations);
  std::vector<Operation> outer = reads(27);
  outer.push_back({Txn{.success = reads(100)}});
  EXPECT_TRUE(client.ask(Txn{.success = outer}));
  outer.push_back(get("a"));
  EXPECT_EQ(client.refused(Txn{.success = outer}), Error::too_many_operations);
}

TEST(ATransaction, IsExecutedWhateverLimitItsServerHas) {
  const Request large = Txn{.success = std::vector<Operation>(200, get("a"))};
  EXPECT_EQ(objection_to(large), Error::too_many_operations);
  EXPECT_EQ(objection_to(large, 199), Error::too_many_operations);
  EXPECT_EQ(objection_to(large, 200), std::nullopt);
  EXPECT_TRUE(Store().execute(large, {.max_operations = 200}));
  EXPECT_TRUE(Store().preview(large, unlimited, 200));
  EXPECT_TRUE(Store().read(std::get<Txn>(large), unlimited, 200));
}

TEST(ATransaction, HasTheDefaultLimitInEveryFunctionOfTheStore) {
  const Txn large = {.success = std::vector<Operation>(129, get("a"))};
  const Answer rejected = std::unexpected(Error::too_many_operations);
  EXPECT_EQ(Store().execute(large), rejected);
  EXPECT_EQ(Store().execute(large, {}), rejected);
  EXPECT_EQ(Store().preview(large, unlimited), rejected);
  EXPECT_EQ(Store().read(large), rejected);
  EXPECT_EQ(Store().read(large, unlimited), rejected);
  EXPECT_EQ(Store().get(encoded(Question(large))), encoded(rejected));
}

TEST(ATransaction, IsNoDeeperWithAHigherLimit) {
  Txn txn{.success = {}};
  for (std::size_t depth = 0; depth < most_operations; ++depth) txn = {.success = {{txn}}};
  EXPECT_EQ(objection_to(Request(txn), any_operations), std::nullopt);
  EXPECT_EQ(objection_to(Request(Txn{.success = {{txn}}}), any_operations),
            Error::too_many_operations);
}

TEST(ATransaction, CanBeAsDeepAsItMayHaveOperations) {
  Client client;
  Txn txn{.success = {}};
  for (std::size_t depth = 0; depth < most_operations; ++depth) txn = {.success = {{txn}}};
  EXPECT_TRUE(client.ask(txn));
  EXPECT_EQ(client.refused(Txn{.success = {{txn}}}), Error::too_many_operations);
}

TEST(ATransaction, NamesAKeyInEachOfItsParts) {
  Client client;
  EXPECT_EQ(client.refused(Txn{.compare = {{}}}), Error::empty_key);
  EXPECT_EQ(client.refused(Txn{.success = {get("")}}), Error::empty_key);
  EXPECT_EQ(client.refused(Txn{.failure = {{Txn{.success = {remove("")}}}}}), Error::empty_key);
}

// ---- without the log

TEST(ATransaction, ThatOnlyReadsNeedsNoEntry) {
  Client client;
  client.put("a", "1");
  const Txn txn{.compare = {version_of("a", 1)}, .success = {get("a"), {Txn{}}}};
  EXPECT_TRUE(only_reads(txn));
  EXPECT_EQ(client.look(txn), client.ask(txn));
}

TEST(ATransaction, ThatMayChangeSomethingIsNoQuestion) {
  const Client client;
  const Txn txn{.success = {get("a")}, .failure = {{Txn{.failure = {put("a")}}}}};
  EXPECT_FALSE(only_reads(txn));
  EXPECT_EQ(client.look(txn).error(), Error::no_command);
}

}  // namespace
}  // namespace raft::store
