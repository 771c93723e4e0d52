// The Byzantine generals: four can cope with one traitor, three cannot.

#include "sim/background/oral_messages.h"

#include <gtest/gtest.h>

#include <map>
#include <span>
#include <vector>

namespace raft::oral_messages_test {
namespace {

constexpr ServerId s1{1}, s2{2}, s3{3};
constexpr Order attack = Order::attack, retreat = Order::retreat;

/// A traitor whose nth message, in order of sending, is bit n of `bits`: counting `bits` through
/// gives everything that a traitor can do.
Treachery scripted(std::uint64_t bits) {
  return [bits, sent = 0](const OralMessage&) mutable {
    return ((bits >> sent++) & 1) != 0 ? attack : retreat;
  };
}

bool both_hold(const Council& council) {
  const CouncilResult result = deliberate(council);
  return holds_ic1(result) && holds_ic2(council, result);
}

/// Whether IC1 and IC2 hold whatever the one traitor does, for each traitor and each order.
bool copes_with_any_traitor(Council council) {
  const std::uint64_t most_messages = council.generals - 1;
  for (const ServerId traitor : ServerSet::first(council.generals)) {
    for (const Order order : {attack, retreat}) {
      for (std::uint64_t bits = 0; bits < (1u << most_messages); ++bits) {
        council.traitors = {traitor};
        council.order = order;
        council.treachery = scripted(bits);
        if (!both_hold(council)) return false;
      }
    }
  }
  return true;
}

/// A rule for three generals: `bits` says what to do for each of the four things to be heard.
Decide any_rule(unsigned bits) {
  return [bits](Order told, std::span<const Order> others) {
    const unsigned heard = (told == attack ? 2u : 0u) + (others[0] == attack ? 1u : 0u);
    return ((bits >> heard) & 1) != 0 ? attack : retreat;
  };
}

TEST(OralMessages, without_traitors_all_obey_however_many_rounds) {
  for (unsigned generals = 2; generals <= 6; ++generals) {
    for (unsigned rounds = 0; rounds <= 2; ++rounds) {
      for (const Order order : {attack, retreat}) {
        EXPECT_TRUE(both_hold({.generals = generals, .rounds = rounds, .order = order}));
      }
    }
  }
}

TEST(OralMessages, four_generals_cope_with_whatever_one_traitor_does) {
  EXPECT_TRUE(copes_with_any_traitor({.generals = 4, .rounds = 1}));
}

TEST(OralMessages, four_generals_who_just_believe_the_commander_do_not) {
  EXPECT_FALSE(copes_with_any_traitor({.generals = 4, .rounds = 0}));
}

TEST(OralMessages, of_three_generals_a_traitorous_lieutenant_makes_the_other_disobey) {
  const Council council{.generals = 3, .rounds = 1, .traitors = {s3}, .order = attack};
  const CouncilResult result = deliberate(council);
  EXPECT_EQ(result.decisions, (std::map<ServerId, Order>{{s2, retreat}}));
  EXPECT_FALSE(holds_ic2(council, result));
}

TEST(OralMessages, of_three_generals_who_always_obey_a_traitorous_commander_splits_the_others) {
  const Council council{.generals = 3,
                        .rounds = 1,
                        .traitors = {s1},
                        .treachery = sets_at_odds,
                        .decide = [](Order told, std::span<const Order>) { return told; }};
  const CouncilResult result = deliberate(council);
  EXPECT_EQ(result.decisions, (std::map<ServerId, Order>{{s2, attack}, {s3, retreat}}));
  EXPECT_FALSE(holds_ic1(result));
}

// Why three are too few: in both tests above S2 hears the same, "attack" from S1 and that S3 was
// told "retreat". There is no right answer to that, by whatever rule.
TEST(OralMessages, no_rule_helps_three_generals_against_one_traitor) {
  for (unsigned rule = 0; rule < 16; ++rule) {
    const Council council{.generals = 3, .rounds = 1, .decide = any_rule(rule)};
    EXPECT_FALSE(copes_with_any_traitor(council)) << "rule " << rule;
  }
}

TEST(OralMessages, six_generals_are_too_few_for_two_traitors_and_seven_are_enough) {
  Council council{.generals = 6, .rounds = 2, .traitors = {ServerId{5}, ServerId{6}}};
  EXPECT_FALSE(both_hold(council));
  council.generals = 7;
  EXPECT_TRUE(both_hold(council));
}

TEST(OralMessages, seven_generals_cope_with_any_two_traitors_of_many_kinds) {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    for (const ServerId one : ServerSet::first(7)) {
      for (const ServerId other : ServerSet::first(7)) {
        Council council{.generals = 7, .rounds = 2, .traitors = {one, other}};
        council.order = seed % 2 == 0 ? attack : retreat;
        for (const Treachery& treachery :
             {Treachery(flips), Treachery(sets_at_odds), unpredictable(seed)}) {
          council.treachery = treachery;
          ASSERT_TRUE(both_hold(council)) << to_string(council.traitors) << ", seed " << seed;
        }
      }
    }
  }
}

TEST(OralMessages, one_round_is_not_enough_against_two_traitors_even_among_seven) {
  Council council{.generals = 7, .rounds = 1};
  bool failed = false;
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    council.traitors = {s1, s2};
    council.treachery = unpredictable(seed);
    failed = failed || !both_hold(council);
  }
  EXPECT_TRUE(failed);
}

// (n-1) + (n-1)(n-2) + ... : why nobody runs this with many generals.
TEST(OralMessages, the_number_of_messages_explodes_with_the_rounds) {
  EXPECT_EQ(deliberate({.generals = 3, .rounds = 1}).messages, 4u);
  EXPECT_EQ(deliberate({.generals = 4, .rounds = 1}).messages, 9u);
  EXPECT_EQ(deliberate({.generals = 7, .rounds = 0}).messages, 6u);
  EXPECT_EQ(deliberate({.generals = 7, .rounds = 1}).messages, 36u);
  EXPECT_EQ(deliberate({.generals = 7, .rounds = 2}).messages, 156u);
  EXPECT_EQ(deliberate({.generals = 10, .rounds = 3}).messages, 9u + 72u + 504u + 3'024u);
}

TEST(OralMessages, a_tie_means_retreat) {
  const std::vector<Order> one_against{retreat}, two_for{attack, attack, retreat};
  EXPECT_EQ(majority(attack, one_against), retreat);
  EXPECT_EQ(majority(retreat, two_for), retreat);
  EXPECT_EQ(majority(attack, two_for), attack);
}

TEST(OralMessages, a_traitor_is_told_by_whom_the_order_came_to_him) {
  std::vector<std::vector<ServerId>> paths;
  Council council{.generals = 3, .rounds = 1, .traitors = {s3}};
  council.treachery = [&](const OralMessage& message) {
    paths.emplace_back(message.path.begin(), message.path.end());
    return message.order;
  };
  deliberate(council);
  EXPECT_EQ(paths, (std::vector<std::vector<ServerId>>{{s1, s3}}));
}

}  // namespace
}  // namespace raft::oral_messages_test
