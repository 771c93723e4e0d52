/// @file
/// The rules of coordination/incarnations.h. admission_test.cpp has the verdicts that follow.

#include "raft/coordination/incarnations.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "raft/core/random.h"
#include "raft/transport/handshake.h"

namespace raft::net::incarnations_test {
namespace {

using coordination::Incarnations;

// ID 0 is the origin, and IDs that are equal modulo 64 share a slot.
Incarnations::Member member(std::uint64_t id) {
  if (id == 0) return Incarnations::origin;
  return {{static_cast<std::uint8_t>(((id - 1) % ServerId::highest) + 1)}, id};
}

Incarnations numbers(std::initializer_list<std::pair<std::uint64_t, std::uint64_t>> entries) {
  Incarnations known;
  for (const auto& [id, number] : entries) known.set(member(id), number);
  return known;
}

Incarnations merged(Incarnations ours, const Incarnations& theirs,
                    Incarnations::Member self = member(1)) {
  ours.merge(theirs, self);
  return ours;
}

TEST(Incarnations, add_a_peers_numbers_and_replace_none) {
  EXPECT_EQ(merged(numbers({{1, 10}, {3, 30}}), numbers({{0, 5}, {2, 20}, {3, 31}})),
            numbers({{0, 5}, {1, 10}, {2, 20}, {3, 30}}));
}

TEST(Incarnations, differ_only_in_numbers_that_both_have) {
  const Incarnations ours = numbers({{0, 5}, {1, 10}, {2, 20}, {3, 30}});
  EXPECT_EQ(ours.differences(numbers({{0, 6}, {1, 10}, {2, 21}, {4, 40}, {67, 31}})),
            (std::set{member(0), member(2)}));
}

TEST(Incarnations, share_no_number_through_the_origin_alone) {
  const Incarnations ours = numbers({{0, 5}, {1, 10}, {2, 20}});
  EXPECT_FALSE(ours.shares_a_number(numbers({{0, 5}, {1, 11}, {3, 20}})));
  EXPECT_TRUE(ours.shares_a_number(numbers({{1, 11}, {2, 20}})));
}

TEST(Incarnations, keep_the_founders_and_fit_in_a_handshake_after_any_number_of_members) {
  constexpr std::uint64_t last = 3000;
  const Incarnations::Member self = member(70);
  Incarnations known = numbers({{0, 5}, {self.id, self.id}});
  for (std::uint64_t id = 1; id <= last; ++id) {
    const Incarnations next = merged(known, numbers({{id, id}}), self);
    ASSERT_TRUE(next.includes(known));
    ASSERT_FALSE(id > self.id && known.includes(next));
    known = next;
  }
  for (std::uint64_t i = 1; i <= ServerId::highest; ++i) {
    EXPECT_EQ(known.find(member(i)), i);
    EXPECT_EQ(known.find(member(last + 1 - i)), last + 1 - i);
  }
  EXPECT_EQ(known.find(self), self.id);
  EXPECT_LT(known.encode().size(), max_handshake_bytes);
}

// Each change is sent on, so servers that never agreed would never stop sending.
TEST(Incarnations, do_not_depend_on_the_order_of_arrival) {
  Random random(1);
  for (int round = 0; round < 50; ++round) {
    Incarnations all;
    Incarnations one_by_one;
    for (int i = 0; i < 40; ++i) {
      const std::uint64_t id = 2 + (ServerId::highest * random.between(0, 30));
      all.set(member(id), id);
      one_by_one = merged(one_by_one, numbers({{id, id}}));
    }
    EXPECT_EQ(merged({}, all), one_by_one);
    EXPECT_EQ(merged(one_by_one, all), one_by_one);
  }
}

TEST(Incarnations, decode_only_what_was_encoded) {
  const Incarnations known = numbers({{0, 5}, {1, 10}, {65, 11}, {2, 20}});
  const std::string bytes = known.encode();
  EXPECT_EQ(Incarnations::decode(bytes), known);
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    std::string changed = bytes;
    changed[i] ^= 1;
    EXPECT_EQ(Incarnations::decode(changed), std::nullopt) << i;
    EXPECT_EQ(Incarnations::decode(bytes.substr(0, i)), std::nullopt) << i;
  }
  Incarnations no_such_slot;
  no_such_slot.set({{ServerId::highest + 1}, 1}, 1);
  EXPECT_EQ(Incarnations::decode(no_such_slot.encode()), std::nullopt);
}

}  // namespace
}  // namespace raft::net::incarnations_test
