/// @file
/// Who sits where, as a value.

#include "raft/core/roster.h"

#include <gtest/gtest.h>

#include <string>

namespace raft {
namespace {

constexpr ServerId S2{2}, S3{3}, last{ServerId::highest};

Roster with_three() {
  Roster roster;
  roster.give({last, {~std::uint64_t{0}}, ""});
  roster.give({S3, {70}, "ada, 10.0.0.7:4100"});
  roster.give({S2, {65}, std::string("\0\xff", 2)});
  return roster;
}

TEST(Roster, the_latest_holder_has_the_seat) {
  Roster roster = with_three();
  EXPECT_EQ(roster.holder(S3), MemberId{70});
  EXPECT_EQ(roster.holder(ServerId{1}), MemberId{}) << "the first holder needs no number";
  roster.give({S3, {71}});
  EXPECT_EQ(roster.holder(S3), MemberId{71});
  EXPECT_EQ(roster.places().size(), 3u);
}

TEST(Roster, does_not_depend_on_the_order_in_which_seats_were_given) {
  const Roster roster = with_three();
  Roster other;
  for (const Roster::Place& place : roster.places()) other.give(place);
  EXPECT_EQ(other, roster);
}

TEST(Roster, comes_back_from_bytes_as_it_was) {
  EXPECT_EQ(decode_roster(encode(with_three())), with_three());
  EXPECT_EQ(decode_roster(""), Roster());
}

TEST(Roster, is_not_read_from_what_is_none) {
  const std::string bytes = encode(with_three());
  for (std::size_t size = 1; size < bytes.size(); ++size) {
    const auto some = decode_roster(bytes.substr(0, size));
    EXPECT_TRUE(!some || encode(*some).size() == size) << size;
  }
  EXPECT_FALSE(decode_roster(bytes + "x"));
  std::string nobody = bytes;
  nobody[0] = 0;
  EXPECT_FALSE(decode_roster(nobody));
  std::string twice = encode(with_three());
  EXPECT_FALSE(decode_roster(twice + twice)) << "a seat has one holder";
}

}  // namespace
}  // namespace raft
