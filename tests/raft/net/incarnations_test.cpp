/// @file
/// The rules of coordination/incarnations.h. tests/raft/replica_sim/ runs them in clusters.

#include "raft/coordination/incarnations.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <utility>

#include "raft/core/random.h"
#include "raft/net/handshake.h"

namespace raft::net::incarnations_test {
namespace {

using coordination::Incarnations;
using Kind = Incarnations::Conflict::Kind;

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

// Why server 1 rejects server 2, and over whose number.
std::optional<std::pair<Kind, std::uint64_t>> conflict(const Incarnations& ours,
                                                       const Incarnations& theirs) {
  const auto merged = ours.merge(member(1), member(2), theirs);
  if (merged) return std::nullopt;
  return std::pair(merged.error().kind, merged.error().member.id);
}

TEST(Incarnations, include_those_of_an_accepted_peer) {
  EXPECT_EQ(numbers({{1, 10}}).merge(member(1), member(2), numbers({{0, 5}, {2, 20}, {3, 30}})),
            numbers({{0, 5}, {1, 10}, {2, 20}, {3, 30}}));
}

TEST(Incarnations, stop_the_one_server_whose_directory_differs) {
  EXPECT_EQ(conflict(numbers({{1, 10}, {2, 20}}), numbers({{2, 21}})),
            std::pair(Kind::peer_replaced, std::uint64_t{2}));
  EXPECT_EQ(conflict(numbers({{0, 5}, {1, 11}}), numbers({{1, 10}, {2, 20}})),
            std::pair(Kind::self_replaced, std::uint64_t{1}));
  // The survivor of a recovery starts in an empty directory, and founds a cluster alone.
  EXPECT_EQ(conflict(numbers({{0, 5}, {1, 11}}), numbers({{0, 6}, {1, 10}, {2, 20}})),
            std::pair(Kind::self_replaced, std::uint64_t{1}));
}

TEST(Incarnations, stop_neither_side_of_two_histories) {
  EXPECT_EQ(conflict(numbers({{1, 10}, {3, 30}}), numbers({{2, 20}, {3, 31}})),
            std::pair(Kind::two_histories, std::uint64_t{3}));
  // A forgotten machine of an earlier cluster returns.
  EXPECT_EQ(conflict(numbers({{1, 10}, {2, 20}}), numbers({{1, 11}, {2, 21}})),
            std::pair(Kind::two_histories, std::uint64_t{1}));
  EXPECT_EQ(conflict(numbers({{0, 5}, {1, 10}}), numbers({{0, 6}, {2, 20}})),
            std::pair(Kind::two_histories, std::uint64_t{0}));
}

TEST(Incarnations, keep_the_founders_and_fit_in_a_handshake_after_any_number_of_members) {
  constexpr std::uint64_t last = 3000;
  const Incarnations::Member self = member(70);
  Incarnations known = numbers({{0, 5}, {self.id, self.id}});
  for (std::uint64_t id = 1; id <= last; ++id) {
    const Incarnations next = known.merge(self, member(id), numbers({{id, id}})).value();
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
      one_by_one = one_by_one.merge(member(1), member(id), numbers({{id, id}})).value();
    }
    EXPECT_EQ(Incarnations{}.merge(member(1), member(2), all), one_by_one);
    EXPECT_EQ(one_by_one.merge(member(1), member(2), all), one_by_one);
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
