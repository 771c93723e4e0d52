/// @file
/// A command that comes again takes effect once, and is answered as it was.

#include "raft/clients/sessions.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "raft/background/key_value_image.h"

namespace raft {
namespace {

using Table = Sessions<KeyValueStore, 3>;

Table with_sessions(int count) {
  Table table;
  for (int i = 0; i < count; ++i) table.apply("open session");
  return table;
}

template <class Machine>
std::string bytes_of(const Machine& machine, std::uint64_t most = 1000) {
  ImageOf<Machine> image(machine);
  const std::uint64_t size = image.size();
  std::string all;
  for (std::string piece = image.next(most); !piece.empty(); piece = image.next(most)) {
    EXPECT_LE(piece.size(), most);
    all += piece;
  }
  EXPECT_EQ(all.size(), size);
  return all;
}

std::optional<Table> restored(const std::string& bytes, std::size_t cut = 1000) {
  RestoringOf<Table> restoring;
  for (std::size_t at = 0; at < bytes.size(); at += cut) restoring.add(bytes.substr(at, cut));
  return restoring.finish();
}

TEST(ASession, is_opened_by_a_command_and_gets_the_next_number) {
  Table table;
  EXPECT_EQ(table.apply("open session"), "session 1 is open");
  EXPECT_EQ(table.apply("open session"), "session 2 is open");
  EXPECT_EQ(opened_in("session 2 is open"), 2u);
  EXPECT_FALSE(opened_in("2"));
}

TEST(ACommand, that_comes_again_takes_no_effect_and_gets_its_first_answer) {
  Table table = with_sessions(2);
  EXPECT_EQ(table.apply("1#1 add x 1"), "1");
  EXPECT_EQ(table.apply("2#1 add x 1"), "2") << "another session has numbers of its own";
  EXPECT_EQ(table.apply("1#1 add x 1"), "1");
  EXPECT_EQ(table.machine().get("x"), "2");
}

TEST(ACommand, that_is_older_than_the_latest_is_refused) {
  Table table = with_sessions(1);
  table.apply("1#1 x=1");
  table.apply("1#5 x=2");
  EXPECT_TRUE(table.apply("1#1 x=1").starts_with("error: "));
  EXPECT_EQ(table.machine().get("x"), "2");
}

TEST(ACommand, has_at_least_the_number_1) {
  Table table = with_sessions(1);
  EXPECT_TRUE(table.apply("1#0 x=1").starts_with("error: "));
  EXPECT_EQ(table.machine().get("x"), "nothing");
}

TEST(ACommand, of_no_session_goes_to_the_machine_as_it_is) {
  Table table = with_sessions(1);
  for (const std::string command : {"x=1", "1#2=5", "#3=1", "add x 2", "get 1#2", "1# x", "x y"}) {
    KeyValueStore alone = table.machine();
    EXPECT_EQ(table.apply(command), alone.apply(command));
    EXPECT_EQ(table.machine(), alone);
  }
}

TEST(OneSessionMore, ends_the_one_that_was_used_least_recently) {
  Table table = with_sessions(3);
  table.apply("1#1 x=1");
  table.apply("3#1 x=2");
  EXPECT_EQ(table.apply("open session"), "session 4 is open");
  EXPECT_TRUE(says_session_has_ended(table.apply("2#1 x=3")));
  EXPECT_EQ(table.apply("1#1 x=1"), "ok") << "a repetition is a use as well";
  EXPECT_EQ(table.apply("open session"), "session 5 is open");
  EXPECT_TRUE(says_session_has_ended(table.apply("3#1 x=2")));
  EXPECT_EQ(table.machine().get("x"), "2");
  EXPECT_EQ(table.open().size(), 3u);
}

TEST(ALimitInTheCommand, replaces_the_limit_of_the_type) {
  Sessions<KeyValueStore> table;
  for (int i = 0; i < 1024; ++i) table.apply(open_session_with_limit());
  EXPECT_EQ(table.apply("1#1 x=1"), "ok");
  EXPECT_EQ(table.apply(open_session_with_limit()), "session 1025 is open");
  EXPECT_TRUE(says_session_has_ended(table.apply("2#1 x=2")));
}

// Logs that were written before the limit could be given must replay to the same state.
TEST(ABareOpenCommand, leaves_room_for_eight) {
  Sessions<KeyValueStore> table;
  for (int i = 0; i < 9; ++i) table.apply("open session");
  EXPECT_EQ(table.open().size(), 8u);
}

TEST(ALimitInTheCommand, must_be_a_positive_number) {
  EXPECT_EQ(session_limit_in("open session (limit 7)"), 7u);
  for (const char* limit : {"0)", "-1)", "7", "7) ", ")", "99999999999999999999)"}) {
    EXPECT_EQ(session_limit_in(std::string("open session (limit ") + limit), std::nullopt) << limit;
  }
}

TEST(ASnapshot, without_sessions_is_that_of_the_machine) {
  Table table;
  for (const std::string command : {"x=1", "y=2"}) {
    EXPECT_EQ(bytes_of(table), bytes_of(table.machine()));
    table.apply(command);
  }
  EXPECT_EQ(restored(bytes_of(table)), table);
}

TEST(ASnapshot, has_the_sessions_with_their_answers_and_in_the_order_of_their_use) {
  Table table = with_sessions(3);
  table.apply("2#7 add x 41");
  table.apply("1#1 get y");
  for (const std::uint64_t most : {1u, 7u, 4096u}) {
    EXPECT_EQ(restored(bytes_of(table, most), most), table);
  }
  Table again = *restored(bytes_of(table));
  EXPECT_EQ(again.apply("2#7 add x 41"), "41");
  EXPECT_EQ(again.apply("open session"), "session 4 is open");
  EXPECT_TRUE(says_session_has_ended(again.apply("3#1 x=1")));
}

TEST(ASnapshot, of_sessions_and_an_empty_table_is_one_too) {
  const Table table = with_sessions(2);
  EXPECT_EQ(restored(bytes_of(table)), table);
}

TEST(ASnapshot, that_is_cut_off_or_damaged_is_none) {
  Table table = with_sessions(1);
  table.apply("1#1 x=1");
  const std::string whole = bytes_of(table);
  EXPECT_FALSE(restored(whole.substr(0, 5)));
  EXPECT_FALSE(restored(" " + whole));
  EXPECT_FALSE(restored(" 4 x=1\n"));
  EXPECT_FALSE(restored(whole + "x"));
}

}  // namespace
}  // namespace raft
