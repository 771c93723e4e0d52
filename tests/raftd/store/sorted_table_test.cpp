// A table that is copied by sharing, beside one that is not.

#include "raftd/store/sorted_table.h"

#include <gtest/gtest.h>

#include <map>

#include "raft/core/random.h"

namespace raft::store {
namespace {

struct Row {
  int place = 0;
  int value = 0;
  friend bool operator==(const Row&, const Row&) = default;
};
using Rows = SortedTable<Row, &Row::place>;
using Twin = std::multimap<int, int>;

bool same(const Rows& rows, const Twin& twin) {
  return rows.size() == twin.size() &&
         std::equal(rows.begin(), rows.end(), twin.begin(), [](const Row& row, const auto& one) {
           return row.place == one.first && row.value == one.second;
         });
}

TEST(ASortedTable, DoesWhatAMultimapDoesAndItsCopiesStayWhatTheyWere) {
  Random random(1);
  Rows rows;
  Twin twin;
  std::vector<std::pair<Rows, Twin>> copies;
  for (int i = 0; i < 20'000; ++i) {
    const int place = static_cast<int>(random.between(0, 500));
    const auto found = rows.from(place);
    const auto twins = twin.lower_bound(place);
    ASSERT_EQ(found == rows.end(), twins == twin.end());
    ASSERT_EQ(rows.find(place) == nullptr, !twin.contains(place));
    const bool erase = random.happens(i < 10'000 ? 300'000 : 700'000);
    if (erase && found != rows.end()) {
      rows.erase(found);
      twin.erase(twins);
    } else if (random.happens(200'000) && found != rows.end()) {
      rows.edit(found).value = i;
      twins->second = i;
    } else {
      rows.insert({place, i});
      twin.emplace(place, i);
    }
    if (i % 2'000 == 0) copies.emplace_back(rows, twin);
  }
  EXPECT_TRUE(same(rows, twin));
  for (const auto& [copy, its_twin] : copies) EXPECT_TRUE(same(copy, its_twin));
}

TEST(ASortedTable, IsEqualToOneThatWasFilledOtherwise) {
  Rows forward, backward;
  for (int i = 0; i < 1'000; ++i) forward.insert({i, i});
  for (int i = 999; i >= 0; --i) backward.insert({i, i});
  EXPECT_EQ(forward, backward);
  backward.edit(backward.from(500)).value = 0;
  EXPECT_NE(forward, backward);
}

TEST(ASortedTable, IsFilledWithoutGapsInItsOrder) {
  Rows rows;
  for (int i = 0; i < 6'400; ++i) rows.insert({i, i});
  EXPECT_EQ(rows.chunks(), 100u);
  EXPECT_EQ(rows.back().place, 6'399);
}

}  // namespace
}  // namespace raft::store
