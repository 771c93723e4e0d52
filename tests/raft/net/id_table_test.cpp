#include "raft/replica/id_table.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <iterator>
#include <map>

#include "raft/core/random.h"

namespace raft::net::id_table_test {
namespace {

using Map = std::map<std::uint64_t, std::uint64_t>;

void check_against_a_map(std::uint64_t seed) {
  Random random(seed);
  std::uint64_t last_id = seed % 2 == 0 ? 0 : random.next() >> 17U;
  IdTable<std::uint64_t> table(last_id);
  Map expected;
  for (std::uint64_t step = 0; step < 2000; ++step) {
    const std::uint64_t percent_added = step / 250 % 2 == 0 ? 70 : 25;
    if (expected.empty() || random.next() % 100 < percent_added) {
      const std::uint64_t id = table.add();
      *table.find(id) = step;
      ASSERT_GT(id, last_id);
      last_id = id;
      expected[id] = step;
    } else {
      const auto erased =
          std::next(expected.begin(), static_cast<int>(random.next() % expected.size()));
      table.erase(erased->first);
      expected.erase(erased);
    }
    const std::uint64_t probe = last_id + 20 - random.next() % 600;
    const std::uint64_t* const found = table.find(probe);
    ASSERT_EQ(found != nullptr, expected.contains(probe));
    ASSERT_TRUE(found == nullptr || *found == expected[probe]);
    if (random.next() % 20 != 0) continue;
    Map visited;
    const auto is_dropped = [&](std::uint64_t id) { return (id + step) % 50 == 0; };
    table.for_each([&](std::uint64_t id, std::uint64_t value) {
      EXPECT_TRUE(visited.emplace(id, value).second);
      if (!is_dropped(id)) return;
      table.erase(id);
    });
    ASSERT_EQ(visited, expected);
    std::erase_if(expected, [&](const auto& entry) { return is_dropped(entry.first); });
    ASSERT_EQ(table.size(), expected.size());
  }
}

TEST(IdTable, agrees_with_a_map) {
  for (std::uint64_t seed = 1; seed <= 40; ++seed) check_against_a_map(seed);
}

}  // namespace
}  // namespace raft::net::id_table_test
