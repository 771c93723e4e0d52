#include "decide.h"
#include "frame.h"

namespace raft {
namespace {

const char* name_of(Order order) { return order == Order::attack ? "attack" : "retreat"; }

Council council(ServerSet traitors, Order order, Treachery treachery) {
  return {.generals = 4,
          .rounds = 1,
          .traitors = traitors,
          .order = order,
          .treachery = std::move(treachery),
          .decide = decide};
}

TEST(LoyalLieutenants, follow_the_order_if_there_is_no_traitor) {
  for (const Order order : {Order::attack, Order::retreat}) {
    const Council all_loyal = council({}, order, flips);
    EXPECT_TRUE(holds_ic2(all_loyal, deliberate(all_loyal)))
        << "There is no traitor and the order is " << name_of(order)
        << ", but a lieutenant decides otherwise.";
  }
}

TEST(LoyalLieutenants, follow_a_loyal_commander_despite_one_traitor) {
  for (const Order order : {Order::attack, Order::retreat}) {
    for (const ServerId traitor : ServerSet{{2}, {3}, {4}}) {
      const Council one = council({traitor}, order, flips);
      EXPECT_TRUE(holds_ic2(one, deliberate(one)))
          << "The loyal commander orders " << name_of(order) << " and " << to_string(traitor)
          << " forwards the opposite. A loyal lieutenant disobeys the commander.";
    }
  }
}

TEST(LoyalLieutenants, agree_even_if_the_commander_is_the_traitor) {
  for (unsigned bits = 0; bits < 8; ++bits) {
    const Order sent[] = {Order(bits & 1), Order(bits >> 1 & 1), Order(bits >> 2 & 1)};
    const Council bad = council({ServerId{1}}, Order::attack, [&](const OralMessage& message) {
      return sent[message.to.value - 2];
    });
    EXPECT_TRUE(holds_ic1(deliberate(bad)))
        << "The commander sends " << name_of(sent[0]) << ", " << name_of(sent[1]) << " and "
        << name_of(sent[2]) << " to the three lieutenants, and they make different decisions.";
  }
}

}  // namespace
}  // namespace raft
