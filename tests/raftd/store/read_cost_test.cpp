// Large reads are recognized, and can run on another thread while the store changes.

#include "raftd/store/read_cost.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <thread>

#include "raftd/store/client.h"
#include "raftd/store/store_image.h"

namespace raft::store {
namespace {

constexpr std::size_t max_entries = 200;
constexpr Revision filled = 1'001;

std::string key_name(int number) { return "k" + std::to_string(1'000 + number); }

Store filled_store() {
  Store store;
  for (int i = 0; i < 1'000; ++i) EXPECT_TRUE(store.execute(Put{.key = key_name(i)}));
  return store;
}

TEST(IsLarge, DependsOnTheEntriesVisitedAndNotOnTheKeysReturned) {
  const Store store = filled_store();
  const auto large = [&](Range range) {
    range.key = "k";
    range.range_end = "l";
    return is_large(range, store, max_entries);
  };
  EXPECT_TRUE(large({}));
  EXPECT_TRUE(large({.limit = 500}));
  EXPECT_TRUE(large({.limit = 1, .sort_target = SortTarget::mod}));
  EXPECT_TRUE(large({.limit = 1, .min_mod_revision = 900}));
  EXPECT_TRUE(large({.limit = 1, .revision = 5, .sort_order = SortOrder::descend}));
  EXPECT_TRUE(large({.revision = 5, .count_only = true}));
  EXPECT_FALSE(large({.limit = 100}));
  EXPECT_FALSE(large({.limit = 1, .sort_order = SortOrder::descend, .min_mod_revision = 900}));
  EXPECT_FALSE(large({.count_only = true}));
  EXPECT_FALSE(large({.revision = filled + 1})) << "it fails at once";
  EXPECT_FALSE(is_large(Range{.key = key_name(1)}, store, 0));
}

TEST(IsLarge, CountsDeletedKeysOnlyAtPastRevisions) {
  Store store = filled_store();
  ASSERT_TRUE(store.execute(DeleteRange{.key = "k", .range_end = "l"}));
  EXPECT_FALSE(is_large(Range{.key = "k", .range_end = "l"}, store, max_entries));
  EXPECT_TRUE(is_large(Range{.key = "k", .range_end = "l", .revision = 2}, store, max_entries));
  const Range page{.key = "k", .range_end = "l", .limit = 10, .revision = filled};
  EXPECT_FALSE(is_large(page, store, max_entries));
  EXPECT_TRUE(is_large(Txn{.success = {{page}}}, store, max_entries));
}

TEST(IsLarge, AddsUpTheComparesAndRangesOfATransaction) {
  const Store store = filled_store();
  const Operation some{Range{.key = key_name(0), .range_end = key_name(150)}};
  EXPECT_FALSE(is_large(Txn{.success = {some}}, store, max_entries));
  EXPECT_TRUE(is_large(Txn{.failure = {some, {Txn{.success = {some}}}}}, store, max_entries));
  EXPECT_TRUE(is_large(Txn{.compare = {{.key = "k", .range_end = "l"}}}, store, max_entries));
}

TEST(HasLargeResponse, IsTrueForWritesThatReturnManyKeys) {
  const Store store = filled_store();
  const auto large = [&](const Request& one) {
    return has_large_response(one, store, max_entries);
  };
  const DeleteRange returning{.key = "k", .range_end = "l", .prev_kv = true};
  EXPECT_TRUE(large(returning));
  EXPECT_TRUE(large(Txn{.failure = {{returning}}}));
  EXPECT_TRUE(large(Txn{.success = {{Put{.key = "a"}}, {Range{.key = "k", .range_end = "l"}}}}));
  EXPECT_FALSE(large(DeleteRange{.key = "k", .range_end = "l"}));
  EXPECT_FALSE(large(Put{.key = key_name(0), .prev_kv = true}));
}

// ThreadSanitizer checks this for data races.
TEST(ACopyOfTheStore, IsReadOnAnotherThreadWhileTheOriginalChanges) {
  Store store = filled_store();
  for (int round = 0; round < 3; ++round) {
    const Range page{.key = "k", .range_end = "l", .limit = 500, .revision = store.revision()};
    const Answer page_before = store.read(page);
    for (int i = 0; i < 1'000; i += 2) ASSERT_TRUE(store.execute(DeleteRange{.key = key_name(i)}));
    ASSERT_TRUE(store.execute(Compact{.revision = page.revision}));
    const auto hash = store.hash();
    const Txn write{.success = {{Put{.key = "a"}},
                                {DeleteRange{.key = "k", .range_end = "l", .prev_kv = true}}}};
    const Answer written = Store(store).execute(write);
    const Store copy = store;
    ImageOf<Store> image(copy);
    const std::jthread reader([&] {
      EXPECT_EQ(copy.read(page).value().body, page_before.value().body);
      EXPECT_EQ(copy.preview(write, unlimited), written);
      EXPECT_EQ(copy.hash(), hash);
      while (image.size() > 0) image.next(1'000);
    });
    EXPECT_EQ(store.read(page).value().body, page_before.value().body);
    for (int i = 0; i < 1'000; ++i) ASSERT_TRUE(store.execute(Put{.key = key_name(i)}));
    ASSERT_TRUE(store.execute(Compact{.revision = store.revision() - 1}));
    while (store.needs_tidy()) store.tidy();
  }
}

}  // namespace
}  // namespace raft::store
