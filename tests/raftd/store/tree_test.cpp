// SortedTable at sizes where it has several levels, compared with a sorted vector.

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>
#include <vector>

#include "raft/core/random.h"
#include "raftd/store/sequence_set.h"
#include "raftd/store/sorted_table.h"

namespace raft::store::tree_test {
namespace {

using Pair = std::pair<int, int>;  // the place and a weight

struct Item {
  int place = 0;
  int weight = 0;
  std::array<char, 64> padding = {};  // large items get small leaves, so the tree is deeper
};

struct Weight {
  long sum = 0;

  static Weight of(const Item& item) { return {item.weight}; }
  void add(const Weight& other) { sum += other.sum; }
  void remove(const Weight& other) { sum -= other.sum; }
};

using Table = SortedTable<Item, &Item::place, Weight>;

std::vector<Pair> contents(const Table& table) {
  std::vector<Pair> pairs;
  for (const Item& item : table) pairs.emplace_back(item.place, item.weight);
  return pairs;
}

void check_range(const Table& table, const std::vector<Pair>& model, int low, int high) {
  const std::vector<Pair> expected(std::ranges::lower_bound(model, low, {}, &Pair::first),
                                   std::ranges::lower_bound(model, high, {}, &Pair::first));
  long sum = 0;
  for (const Pair& pair : expected) sum += pair.second;
  table.scan(
      table.from(low), table.from(high), Direction::ascending,
      [&](const Weight& subtree) {
        sum -= subtree.sum;
        return true;
      },
      [&](const Item& item) {
        sum -= item.weight;
        return true;
      });
  EXPECT_EQ(sum, 0);

  std::vector<Pair> reversed;
  table.scan(
      table.from(low), table.from(high), Direction::descending, [](const Weight&) { return false; },
      [&](const Item& item) {
        reversed.emplace_back(item.place, item.weight);
        return true;
      });
  std::ranges::reverse(reversed);
  EXPECT_EQ(reversed, expected);
  EXPECT_EQ(table.partition_point([&](const Item& item) { return item.place < low; }),
            table.from(low));
}

TEST(SortedTableTree, MatchesASortedVectorWhileItGrowsAndShrinks) {
  for (const int places : {20, 100'000}) {  // with and without long runs of equal places
    Random random(static_cast<std::uint64_t>(places));
    const auto below = [&](int end) { return static_cast<int>(random.next() >> 33) % end; };
    Table table;
    std::vector<Pair> model;
    std::vector<std::pair<Table, std::vector<Pair>>> copies;
    for (int step = 0; step < 48'000 && !HasFailure(); ++step) {
      const int place = below(places);
      const auto expected = std::ranges::lower_bound(model, place, {}, &Pair::first);
      ASSERT_EQ(table.from(place) == table.end(), expected == model.end());
      const bool growing = step % 24'000 < 11'000;
      if (expected == model.end() || below(100) < (growing ? 80 : 5)) {
        table.insert({.place = place, .weight = step});
        model.emplace(std::ranges::upper_bound(model, place, {}, &Pair::first), place, step);
      } else if (below(100) < 20) {
        table.update(table.from(place), [&](Item& item) { item.weight = step; });
        expected->second = step;
      } else {
        ASSERT_EQ(table.extract(table.from(place)).weight, expected->second);
        model.erase(expected);
      }
      ASSERT_EQ(table.size(), model.size());
      if (step % 100 == 0) check_range(table, model, place, place + below(places));
      if (step % 1'500 == 0) copies.emplace_back(table, model);
    }
    for (const auto& [copy, its_model] : copies) {
      EXPECT_EQ(contents(copy), its_model);
      check_range(copy, its_model, 0, places);
    }
  }
}

TEST(SortedTableTree, MergesLeavesAndKeepsItsOrderWithFourLevels) {
  constexpr int size = 80'000;
  Table table;
  for (int i = 0; i < size; ++i) table.insert({.place = i, .weight = i});
  std::size_t in_chunks = 0;
  for (std::size_t i = 0; i < table.chunks(); ++i) {
    ASSERT_TRUE(std::cmp_equal(table.chunk(i).front().place, in_chunks));
    in_chunks += table.chunk(i).size();
  }
  EXPECT_EQ(in_chunks, table.size());

  std::vector<Pair> model;
  for (int i = 0; i < size; ++i) {
    const int place = i * 7'919 % size;  // a permutation
    if (place % 100 != 0) table.erase(table.from(place));
    if (i % 100 == 0) model.emplace_back(i, i);
  }
  EXPECT_EQ(contents(table), model);
  for (int low = 0; low < size; low += 999) check_range(table, model, low, low + 20'000);
  EXPECT_LE(table.chunks(), table.size() / 4);

  while (!table.empty()) table.erase(table.begin());
  EXPECT_EQ(table.chunks(), 0U);
  EXPECT_EQ(table.begin(), table.end());
}

// When a node loses its last leaf, the previous leaf takes over its range. That must still hold
// after the node is merged with the next one.
TEST(SortedTableTree, FindsItemsInsertedWhereALeafWasRemoved) {
  constexpr int size = 8'192;
  Table table;
  for (int i = 0; i < size; ++i) table.insert({.place = i});
  for (int i = 0; i < size; ++i) {
    if (i % 64 >= 32) table.erase(table.from(i));  // every second leaf
  }
  for (int i = 50; i < size; i += 64) table.insert({.place = i});
  for (int i = 0; i < size; ++i) {
    if (i % 64 < 32) table.erase(table.from(i));
  }
  EXPECT_EQ(table.size(), size / 64U);
  for (int i = 50; i < size; i += 64) EXPECT_NE(table.find(i), nullptr) << i;
}

TEST(SequenceSet, PopsItsNumbersInAscendingOrder) {
  Random random(1);
  SequenceSet set;
  std::set<Sequence> model;
  for (int step = 0; step < 20'000; ++step) {
    if (model.empty() || random.happens(step < 10'000 ? 700'000 : 100'000)) {
      const Sequence number = random.next() >> (random.happens(500'000) ? 2 : 52);
      set.insert(number);
      model.insert(number);
    } else {
      ASSERT_EQ(set.pop(), model.extract(model.begin()).value());
    }
    ASSERT_EQ(set.empty(), model.empty());
  }
}

}  // namespace
}  // namespace raft::store::tree_test
