/// @file
/// The histories of coordination/starts.h.

#include "raft/coordination/starts.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/random.h"
#include "raft/replica/replica_membership.h"

namespace raft::net::starts_test {
namespace {

using coordination::PeerStarts;
using coordination::StartHistory;
using Starts = std::vector<std::uint32_t>;

StartHistory history(const Starts& starts) {
  StartHistory result;
  for (const std::uint32_t start : starts) result = result.with(start);
  return result;
}

template <class Value>
std::string encoded(const Value& value) {
  std::string bytes;
  storage::Encoder out(bytes);
  value.encode(out);
  return bytes;
}

template <class Value>
bool decodes(const std::string& bytes) {
  storage::Decoder in(bytes);
  return Value{}.decode(in);
}

TEST(StartHistory, counts_every_start_and_keeps_the_latest_ids) {
  const StartHistory kept = history({1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17});
  EXPECT_EQ(kept.count, 17U);
  EXPECT_EQ(kept.ids, (Starts{2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17}));
}

TEST(StartHistory, can_leave_out_its_latest_start) {
  EXPECT_EQ(history({7, 8}).without_latest(), history({7}));
  EXPECT_EQ(StartHistory{}.without_latest(), StartHistory{});
}

TEST(StartHistory, lacks_later_starts_but_not_earlier_ones) {
  EXPECT_TRUE(history({7}).lacks(history({7, 8})));
  EXPECT_FALSE(history({7, 8}).lacks(history({7, 8})));
  EXPECT_FALSE(history({7, 8}).lacks(history({7})));
  EXPECT_FALSE(history({7, 8}).lacks({}));
}

TEST(StartHistory, of_a_copy_lacks_a_start_even_if_the_copy_has_started_more_often) {
  EXPECT_TRUE(history({7, 20, 21}).lacks(history({7, 8})));
}

// The reference keeps every start. The bounded history may miss a divergence only if the longer
// side has forgotten the shorter one's last position, and must never invent one.
TEST(StartHistory, agrees_with_an_unbounded_list) {
  Random random(1);
  std::uint32_t next_id = 0;
  const auto extended = [&](Starts starts) {
    const std::uint64_t more = random.happens(300'000) ? 0 : random.between(1, 24);
    for (std::uint64_t i = 0; i < more; ++i) starts.push_back(++next_id);
    return starts;
  };
  std::set<std::pair<bool, bool>> cases;
  for (int round = 0; round < 5000; ++round) {
    const Starts shared = extended({});
    const Starts ours = extended(shared);
    const Starts theirs = extended(shared);
    const bool diverge = ours.size() > shared.size() && theirs.size() > shared.size();
    const auto gap = std::max(ours.size(), theirs.size()) - std::min(ours.size(), theirs.size());
    const bool can_tell = gap < StartHistory::max_ids;
    cases.emplace(diverge, can_tell);
    ASSERT_EQ(history(ours).diverges_from(history(theirs)), diverge && can_tell) << round;
    const bool lacks = std::ranges::mismatch(ours, theirs).in2 != theirs.end();
    const bool is_far_ahead = !can_tell && ours.size() > theirs.size();
    ASSERT_EQ(history(ours).lacks(history(theirs)), lacks && !is_far_ahead) << round;
  }
  EXPECT_EQ(cases.size(), 4U);
}

TEST(StartHistory, rejects_more_ids_than_starts_or_than_its_limit) {
  EXPECT_TRUE(decodes<StartHistory>(encoded(StartHistory{2, {7, 8}})));
  EXPECT_FALSE(decodes<StartHistory>(encoded(StartHistory{1, {7, 8}})));
  EXPECT_FALSE(decodes<StartHistory>(encoded(StartHistory{99, Starts(StartHistory::max_ids + 1)})));
}

PeerStarts knowing(ReplicaId id, const Starts& starts, PeerStarts known = {}) {
  known.merge(member_of(id), history(starts));
  return known;
}

TEST(PeerStarts, take_only_a_history_that_continues_theirs) {
  const PeerStarts known = knowing(2, {7, 8});
  EXPECT_EQ(knowing(2, {7, 8, 9}, known).of(member_of(2)), history({7, 8, 9}));
  EXPECT_EQ(knowing(2, {7}, known), known);
  EXPECT_EQ(knowing(2, {7, 20, 21}, known), known);
}

// 2 and 66 share a slot.
TEST(PeerStarts, keep_only_the_highest_id_of_a_slot) {
  const PeerStarts known = knowing(66, {30}, knowing(2, {7, 8}));
  EXPECT_EQ(known.of(member_of(66)), history({30}));
  EXPECT_EQ(known.of(member_of(2)), StartHistory{});
  EXPECT_EQ(knowing(2, {7, 8, 9}, known), known);
}

TEST(PeerStarts, do_not_give_a_slot_to_a_member_without_a_start) {
  EXPECT_EQ(knowing(66, {}, knowing(2, {7})), knowing(2, {7}));
}

TEST(PeerStarts, take_all_of_a_peers_histories_but_their_own) {
  PeerStarts known;
  known.merge(knowing(1, {5}, knowing(2, {7}, knowing(3, {9}))), member_of(1));
  EXPECT_EQ(known, knowing(2, {7}, knowing(3, {9})));
}

TEST(PeerStarts, differ_only_where_histories_of_one_member_diverge) {
  const PeerStarts ours = knowing(2, {7, 8}, knowing(3, {9}, knowing(4, {11}, knowing(5, {13}))));
  const PeerStarts theirs = knowing(2, {7, 20}, knowing(3, {9, 10}, knowing(68, {12})));
  EXPECT_EQ(ours.differences(theirs), std::set{member_of(2)});
  EXPECT_EQ(theirs.differences(ours), std::set{member_of(2)});
}

// Each change is sent on, so servers that never agreed would never stop sending.
TEST(PeerStarts, do_not_depend_on_the_order_of_arrival) {
  Random random(1);
  for (int round = 0; round < 200; ++round) {
    std::vector<std::pair<ReplicaId, Starts>> reports(12);
    for (auto& [id, starts] : reports) {
      id = 2 + (ServerId::highest * random.between(0, 2));
      starts.resize(random.between(0, 40));
      std::iota(starts.begin(), starts.end(), id);
    }
    PeerStarts forward;
    PeerStarts backward;
    for (const auto& [id, starts] : reports) forward = knowing(id, starts, forward);
    std::ranges::reverse(reports);
    for (const auto& [id, starts] : reports) backward = knowing(id, starts, backward);
    ASSERT_EQ(forward, backward) << round;
  }
}

TEST(PeerStarts, reject_a_slot_that_does_not_exist) {
  std::string bytes = encoded(knowing(ServerId::highest, {7}));
  EXPECT_TRUE(decodes<PeerStarts>(bytes));
  for (const int slot : {0, ServerId::highest + 1}) {
    bytes[1] = static_cast<char>(slot);
    EXPECT_FALSE(decodes<PeerStarts>(bytes)) << slot;
  }
}

}  // namespace
}  // namespace raft::net::starts_test
