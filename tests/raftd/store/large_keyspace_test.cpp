// The index's counts, the count cache, the change search and incremental compaction take shortcuts
// only when there are many keys. These tests compare them with a plain list of all changes.

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/random.h"
#include "raftd/store/change_search.h"
#include "raftd/store/client.h"
#include "raftd/store/range.h"
#include "raftd/store/watches.h"

namespace raft::store::large_keyspace_test {
namespace {

constexpr std::uint64_t key_count = 3'000;

// Short and long keys, and the one key that is also the marker for an unbounded range.
std::string key_name(std::uint64_t number) {
  if (number == 0) return from_the_first;
  return std::to_string(10'000 + number) + std::string(number % 3 * 8, 'k');
}

// Keeps every change, and answers each question by reading all of them.
struct Model {
  std::vector<Shared<KeyValue>> changes = {};

  std::map<std::string_view, const KeyValue*> last_changes(Revision revision) const {
    std::map<std::string_view, const KeyValue*> last;
    for (const auto& change : changes) {
      if (change->mod_revision <= revision) last[change->key] = &*change;
    }
    return last;
  }
  std::vector<const KeyValue*> keys(const KeyRange& range, Revision revision) const {
    std::vector<const KeyValue*> found;
    for (const auto& [key, kv] : last_changes(revision)) {
      if (!kv->deleted() && range.contains(key)) found.push_back(kv);
    }
    return found;
  }
  std::vector<Shared<KeyValue>> after_compaction(Revision revision) const {
    const auto state = last_changes(revision);
    std::vector<Shared<KeyValue>> kept;
    for (const auto& change : changes) {
      if (change->mod_revision >= revision ||
          (!change->deleted() && state.at(change->key) == &*change)) {
        kept.push_back(change);
      }
    }
    return kept;
  }
};

class Simulation {
 public:
  explicit Simulation(std::uint64_t seed) : random_(seed) {}

  void step() {
    write();
    if (random_.happens(150'000) && keys_.compacted() < keys_.revision()) {
      const Revision revision = random_.happens(500'000) ? last_delete_ : readable_revision();
      keys_.compact(std::max(revision, keys_.compacted() + 1));
    }
    keys_.tidy(random_.between(0, 250));
    if (random_.happens(40'000)) restore();
    if (random_.happens(100'000)) copies_.emplace_back(keys_, model_);
    check_pages();
    check_changes();
    if (random_.happens(200'000)) check_compaction(keys_, model_);
  }

  void check_copies() const {
    ASSERT_FALSE(copies_.empty());
    for (const auto& [keys, model] : copies_) check_compaction(keys, model);
  }

 private:
  Revision readable_revision() {
    const auto oldest = static_cast<std::uint64_t>(std::max(Revision{1}, keys_.compacted()));
    const auto newest = static_cast<std::uint64_t>(keys_.revision());
    return static_cast<Revision>(random_.between(oldest, newest));
  }
  Range random_range(std::uint64_t max_width) {
    const std::uint64_t first = random_.happens(200'000) ? 0 : random_.between(0, key_count);
    const std::string end = key_name(first + random_.between(1, max_width));
    return {.key = key_name(first), .range_end = random_.happens(100'000) ? to_the_last : end};
  }

  void write() {
    if (random_.happens(150'000)) {
      const Range range = random_range(800);
      for (const KeyValue* kv : model_.keys({range.key, range.range_end}, Keyspace::latest)) {
        keys_.remove(kv->key);
        last_delete_ = keys_.revision() + 1;
        model_.changes.push_back(keys_.history().back());
      }
    } else {
      const std::uint64_t first = random_.between(0, key_count);
      const std::uint64_t stride = random_.happens(500'000) ? 1 : 7;
      for (std::uint64_t i = random_.between(1, 400); i > 0; --i) {
        keys_.put(key_name((first + i * stride) % key_count), std::to_string(i % 10), 0);
        model_.changes.push_back(keys_.history().back());
      }
    }
    keys_.commit();
    for (std::uint64_t i = random_.between(0, 10); i > 0; --i) {  // keys with many revisions
      keys_.put(key_name(i % 2), "hot", 0);
      model_.changes.push_back(keys_.history().back());
      keys_.commit();
    }
  }

  void restore() {
    Keyspace restored(keys_.revision(), keys_.compacted());
    for (const Shared<KeyValue>& change : keys_.history()) restored.restore(change);
    keys_ = restored;
  }

  void check_pages() {
    Range page = random_range(key_count);
    page.revision = random_.happens(300'000) ? 0 : readable_revision();
    page.limit = static_cast<std::int64_t>(random_.between(1, 300));
    const bool descending = random_.happens(300'000);
    if (descending) page.sort_order = SortOrder::descend;
    auto expected = model_.keys({page.key, page.range_end},
                                page.revision == 0 ? Keyspace::latest : page.revision);
    if (descending) std::ranges::reverse(expected);
    for (std::size_t done = 0;;) {
      const RangeResponse response = read(page, keys_);
      const auto remaining = static_cast<std::int64_t>(expected.size() - done);
      ASSERT_EQ(response.count, remaining);
      ASSERT_EQ(response.more, remaining > page.limit);
      ASSERT_EQ(std::ssize(response.kvs), std::min(remaining, page.limit));
      for (const auto& kv : response.kvs) ASSERT_EQ(&*kv, expected[done++]);
      if (!response.more) return;
      if (descending) page.range_end = response.kvs.back()->key;
      if (!descending) page.key = response.kvs.back()->key + '\0';
    }
  }

  void check_changes() {
    Range range = random_range(random_.happens(500'000) ? 20 : 500);
    if (random_.happens(300'000)) range.range_end.clear();
    const KeyRange wanted(range.key, range.range_end);
    const Revision first = readable_revision();
    const std::uint64_t limit = random_.between(1, 300);
    std::vector<const KeyValue*> expected;
    for (const auto& change : model_.changes) {
      if (change->mod_revision < first || !wanted.contains(change->key)) continue;
      if (expected.size() < limit) expected.push_back(&*change);
    }
    std::vector<const KeyValue*> found;
    visit_changes(keys_, wanted, first, [&](const Change& change) {
      found.push_back(&*change);
      return found.size() < limit;
    });
    ASSERT_EQ(found, expected);
  }

  static void check_compaction(Keyspace keys, const Model& model) {
    const auto expected = model.after_compaction(keys.compacted());
    std::vector<Shared<KeyValue>> visible;
    for (const Shared<KeyValue>& change : keys.history()) {
      if (!keys.is_forgotten(*change)) visible.push_back(change);
    }
    ASSERT_TRUE(visible == expected) << "before tidying is complete";
    while (keys.needs_tidy()) keys.tidy(1'000);
    ASSERT_TRUE(
        std::equal(expected.begin(), expected.end(), keys.history().begin(), keys.history().end()));
    std::uint64_t bytes = 0;
    for (const auto& change : expected) bytes += change->bytes();
    ASSERT_EQ(keys.bytes(), bytes);
  }

  Random random_;
  Keyspace keys_;
  Model model_;
  Revision last_delete_ = 0;
  std::vector<std::pair<Keyspace, Model>> copies_;
};

TEST(LargeKeyspace, MatchesAListOfAllChanges) {
  for (std::uint64_t seed = 1; seed <= 2 && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Simulation simulation(seed);
    for (int i = 0; i < 100 && !HasFailure(); ++i) simulation.step();
    simulation.check_copies();
  }
}

Store store_with(std::uint64_t keys) {
  Store store;
  for (std::uint64_t i = 1; i <= keys; ++i) EXPECT_TRUE(store.execute(Put{.key = key_name(i)}));
  return store;
}

TEST(LargeKeyspace, CountsWithoutVisitingTheKeysUnlessTheyWereCreatedOrDeletedLater) {
  Store store = store_with(10'000);
  const Revision past = store.revision();
  for (std::uint64_t i = 1; i <= 10'000; ++i) ASSERT_TRUE(store.execute(Put{.key = key_name(i)}));
  ASSERT_TRUE(store.execute(DeleteRange{.key = key_name(5'000)}));
  for (const Revision revision : {past, store.revision()}) {
    const auto count = store.keys().index().count({key_name(10), key_name(9'010)}, revision);
    EXPECT_EQ(count.keys, revision == past ? 9'000 : 8'999);
    EXPECT_LE(count.entries_visited, 3 * 32U) << "the leaves at both ends and of the deleted key";
  }
}

TEST(LargeKeyspace, CountsCorrectlyWithMoreReadersThanTheCacheHolds) {
  Store store = store_with(1'000);
  const Revision past = store.revision();
  ASSERT_TRUE(store.execute(DeleteRange{.key = from_the_first, .range_end = to_the_last}));
  for (std::uint64_t first = 1; first < 500; first += 100) {
    for (std::uint64_t end = 900; end < 910 + CountCache::capacity; ++end) {
      const auto count = store.keys().count({key_name(first), key_name(end)}, past);
      ASSERT_TRUE(std::cmp_equal(count, end - first));
    }
  }
  EXPECT_EQ(store.keys().count({"", to_the_last}, past), 1'000);
  EXPECT_EQ(store.keys().count({from_the_first, to_the_last}, past), 1'000);
}

TEST(Compaction, FreesALargeDeleteInBoundedSteps) {
  Store store = store_with(10'000);
  ASSERT_TRUE(store.execute(DeleteRange{.key = from_the_first, .range_end = to_the_last}));
  ASSERT_TRUE(store.execute(Put{.key = "last"}));
  ASSERT_TRUE(store.execute(Compact{.revision = store.revision()}));
  for (int step = 0; step < 20; ++step) {
    const std::size_t before = store.keys().history().size();
    store.tidy();
    EXPECT_LE(before - store.keys().history().size(), 2'000U);
  }
  EXPECT_EQ(store.keys().history().size(), 1U);
  EXPECT_FALSE(store.needs_tidy());
}

TEST(Compaction, KeepsUpWithBatchesThatAreLargerThanAStep) {
  Store store;
  for (int batch = 0; batch < 20; ++batch) {
    for (int i = 0; i < 3'000; ++i) ASSERT_TRUE(store.execute(Put{.key = "key"}));
    ASSERT_TRUE(store.execute(Compact{.revision = store.revision()}));
    ASSERT_LE(store.keys().history().size(), 6'000U);
  }
}

TEST(Compaction, OfFewLargeValuesFreesThemAtOnce) {
  Store store;
  const Request put = Put{.key = "large", .value = std::string(10'000, 'v')};
  for (int round = 0; round < 3; ++round) {
    for (int i = 0; i < 900; ++i) ASSERT_TRUE(store.execute(put));
    ASSERT_TRUE(store.execute(Compact{.revision = store.revision()}));
    EXPECT_LT(store.bytes(), 11'000U);
  }
}

TEST(KeysOnlyRange, HoldsNoMemoryForValues) {
  Store store;
  ASSERT_TRUE(store.execute(Put{.key = "large", .value = std::string(100'000, 'v')}));
  const RangeResponse response = read({.key = "large", .keys_only = true}, store.keys());
  ASSERT_EQ(response.kvs.size(), 1U);
  EXPECT_EQ(response.kvs[0]->value.capacity(), std::string().capacity());
}

// The alphabet has adjacent bytes, including those on both sides of the sign bit.
std::string random_key(Random& random) {
  constexpr std::string_view alphabet("\0\1ab\x7f\x80\xff", 7);
  std::string key(random.between(1, 3), ' ');
  for (char& byte : key) byte = alphabet[random.between(0, alphabet.size() - 1)];
  return key;
}

TEST(RangeWatches, AreNotifiedOfExactlyTheKeysInTheirRangesInOrderOfId) {
  Random random(1);
  Store store;
  Watches watches;
  std::map<WatchId, WatchCreate> active;
  std::size_t events = 0;
  for (WatchId id = 1; id <= 1'500; ++id) {
    WatchCreate wanted{.key = random_key(random), .range_end = random_key(random), .id = id};
    if (random.happens(500'000)) {  // a prefix
      wanted.range_end = wanted.key;
      ++wanted.range_end.back();
    }
    watches.create(1, wanted, store);
    if (!watches.next(1, store).value().canceled) active.emplace(id, wanted);
    if (active.size() > 100) {
      watches.cancel(1, active.extract(active.begin()).key());
      ASSERT_TRUE(watches.next(1, store).value().canceled);
    }

    const std::string key = random_key(random);
    ASSERT_TRUE(store.execute(Put{.key = key}));
    watches.applied(store);
    std::vector<WatchId> expected;
    for (const auto& [number, watch] : active) {
      if (KeyRange(watch.key, watch.range_end).contains(key)) expected.push_back(number);
    }
    std::vector<WatchId> notified;
    while (const auto response = watches.next(1, store)) notified.push_back(response->id);
    ASSERT_EQ(notified, expected);
    events += notified.size();
  }
  EXPECT_GT(events, 1'500U);
}

}  // namespace
}  // namespace raft::store::large_keyspace_test
