#include "raftd/base/duration.h"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <random>
#include <string>

namespace raft::service {
namespace {

using namespace std::chrono_literals;

TEST(Duration, AcceptsGoSyntax) {
  EXPECT_EQ(parse_duration("0"), 0ns);
  EXPECT_EQ(parse_duration("+.5s"), 500ms);
  EXPECT_EQ(parse_duration("1.s"), 1s);
  EXPECT_EQ(parse_duration("1h30m0.25s"), 90min + 250ms);
  EXPECT_EQ(parse_duration("3\u00b5s2us1ns"), 5001ns);
  EXPECT_EQ(parse_duration("9223372036854775807ns"), std::chrono::nanoseconds::max());
}

TEST(Duration, RejectsMalformedNegativeAndHugeValues) {
  for (const char* text : {"", "+", "5", "s", ".s", "1d", "1 s", "1s2", "1.2.3s", "-1s",
                           "9223372036854775808ns", "2562048h", "2562047.9h", "2562047h1h"}) {
    EXPECT_EQ(parse_duration(text), std::nullopt) << text;
  }
}

TEST(Duration, AgreesWithArithmeticAndWithItsOwnFormat) {
  std::mt19937 random(1);
  for (int i = 0; i < 1000; ++i) {
    const auto hours = static_cast<std::int64_t>(random() % 100'000);
    const auto thousandths = static_cast<std::int64_t>(random() % 1000);
    const auto millis = static_cast<std::int64_t>(random() % 3);
    const std::string text = std::to_string(hours) + "." +
                             std::to_string(1000 + thousandths).substr(1) + "h" +
                             std::to_string(millis) + "ms";
    const std::chrono::milliseconds expected(hours * 3'600'000 + thousandths * 3600 + millis);
    EXPECT_EQ(parse_duration(text), expected) << text;
    EXPECT_EQ(parse_duration(format_duration(expected)), expected) << text;
  }
}

TEST(Duration, InSecondsRoundsUpAndRejectsZero) {
  EXPECT_EQ(duration_in("90s"), 90s);
  EXPECT_EQ(duration_in("1500ms"), 2s);
  EXPECT_EQ(duration_in("0s"), std::nullopt);
}

}  // namespace
}  // namespace raft::service
