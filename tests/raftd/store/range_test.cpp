// Every way to read a range of keys.

#include <gtest/gtest.h>

#include "raftd/store/client.h"

namespace raft::store {
namespace {

// a: changed twice, with the smallest value; b and c: once; d: the last, and new.
Client four_keys() {
  Client client;
  client.put("a", "9");
  client.put("b", "5");
  client.put("c", "7");
  client.put("a", "1");
  client.put("d", "3");
  return client;
}

TEST(ARange, HasItsEndByTheRuleOfEtcd) {
  const Client client = four_keys();
  EXPECT_EQ(client.names({.key = "b"}), "b");
  EXPECT_EQ(client.names({.key = "b", .range_end = "d"}), "b c");
  EXPECT_EQ(client.names({.key = "b", .range_end = to_the_last}), "b c d");
  EXPECT_EQ(client.names({.key = from_the_first, .range_end = to_the_last}), "a b c d");
  EXPECT_EQ(client.names({.key = "c", .range_end = "b"}), "") << "it ends before it begins";
  EXPECT_EQ(client.names({.key = "b", .range_end = "b"}), "");
  EXPECT_EQ(client.look(Range{.range_end = "b"}).error(), Error::empty_key);
}

TEST(ARange, OfAPrefixEndsBeforeTheNextOne) {
  Client client;
  for (const char* key : {"job", "job/1", "job/2", "job0", "jobs"}) client.put(key);
  EXPECT_EQ(client.names({.key = "job/", .range_end = "job0"}), "job/1 job/2");
}

TEST(ARange, StopsAtTheLimitAndSaysThatThereIsMore) {
  const Client client = four_keys();
  const RangeResponse two = client.range({.key = "a", .range_end = to_the_last, .limit = 2});
  EXPECT_EQ(two.kvs.size(), 2u);
  EXPECT_TRUE(two.more);
  EXPECT_EQ(two.count, 4);
  const RangeResponse all = client.range({.key = "a", .range_end = to_the_last, .limit = 4});
  EXPECT_FALSE(all.more);
}

TEST(ARange, CanBeCountedOnly) {
  const RangeResponse response = four_keys().range(
      {.key = "b", .range_end = to_the_last, .count_only = true, .min_mod_revision = 1000});
  EXPECT_EQ(response, RangeResponse{.count = 3});
}

TEST(ARange, CanComeWithoutValues) {
  const RangeResponse response = four_keys().range({.key = "b", .keys_only = true});
  EXPECT_EQ(response.kvs.at(0)->mod_revision, 3);
  EXPECT_EQ(response.kvs.at(0)->value, "");
}

TEST(ARange, ComesInAnyOrder) {
  const Client client = four_keys();
  const auto sorted = [&](SortTarget target, SortOrder order) {
    return client.names(
        {.key = "a", .range_end = to_the_last, .sort_order = order, .sort_target = target});
  };
  EXPECT_EQ(sorted(SortTarget::key, SortOrder::ascend), "a b c d");
  EXPECT_EQ(sorted(SortTarget::key, SortOrder::descend), "d c b a");
  EXPECT_EQ(sorted(SortTarget::version, SortOrder::none), "b c d a") << "none is ascending";
  EXPECT_EQ(sorted(SortTarget::version, SortOrder::descend), "a b c d");
  EXPECT_EQ(sorted(SortTarget::create, SortOrder::descend), "d c b a");
  EXPECT_EQ(sorted(SortTarget::mod, SortOrder::ascend), "b c a d");
  EXPECT_EQ(sorted(SortTarget::value, SortOrder::ascend), "a d b c");
}

TEST(ARange, IsSortedBeforeItIsCut) {
  const Client client = four_keys();
  EXPECT_EQ(client.names({.key = "a",
                          .range_end = to_the_last,
                          .limit = 1,
                          .sort_order = SortOrder::descend,
                          .sort_target = SortTarget::value}),
            "c");
}

TEST(ARange, ShowsOnlyWhatWasChangedOrMadeInTime) {
  const Client client = four_keys();
  const auto names = [&](Range range) {
    range.key = "a";
    range.range_end = to_the_last;
    return client.names(range);
  };
  EXPECT_EQ(names({.min_mod_revision = 4}), "a c d");
  EXPECT_EQ(names({.max_mod_revision = 4}), "b c");
  EXPECT_EQ(names({.min_create_revision = 3, .max_create_revision = 4}), "b c");
  EXPECT_EQ(names({.limit = 1, .min_mod_revision = 6}), "d") << "the limit counts what is shown";
}

}  // namespace
}  // namespace raft::store
