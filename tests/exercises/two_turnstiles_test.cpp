// The log of exercise 9.1 is executed: its solution says what the clients are told.

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "raft/background/key_value_image.h"
#include "raft/clients/sessions.h"

namespace raft {
namespace {

using testing::HasSubstr;

std::string text_of(const std::string& file) {
  std::ifstream opened(RAFT_SOURCE_DIR "/exercises/09-clients/01-two-turnstiles/" + file);
  return {std::istreambuf_iterator<char>(opened), {}};
}

TEST(TwoTurnstiles, are_told_what_the_exercise_says) {
  std::vector<std::string> log = {"open session", "open session", "1#1 add X 1", "2#1 add X 1",
                                  "1#1 add X 1",  "2#2 add X 1",  "2#1 add X 1", "1#2 add X 1",
                                  "add X 1",      "add X 1"};
  log.insert(log.end(), 7, "open session");
  log.insert(log.end(), {"2#2 add X 1", "1#2 add X 1"});
  const std::string shown = text_of("exercise.md");
  const std::string solution = text_of("solution/answers.txt");
  const auto says = [&](const std::string& question, const std::string& answer) {
    EXPECT_THAT(solution, HasSubstr(question + " = " + answer + "\n"));
  };

  Sessions<KeyValueStore> table;
  const auto is_open = [&](std::uint64_t session) {
    return std::ranges::count(table.open(), session, &OpenSession::number) == 1;
  };
  bool both_are_open = false;
  std::vector<std::string> told = {""};  // so that the first entry has index 1
  for (const std::string& command : log) {
    const std::size_t index = told.size();
    if (index <= 11 || index >= 17) {
      EXPECT_THAT(shown, HasSubstr(fmt::format("{:>2}  {}", index, command)));
    }
    told.push_back(table.apply(command));
    if (index == 10) says("what is X after entry 10", table.get("X"));
    if (index == 16) both_are_open = is_open(1) && is_open(2);
  }
  says("which number does entry 5 return", told[5]);
  says("what is the response to entry 7", "a");
  EXPECT_THAT(told[7], HasSubstr("a later command of this session was executed"));
  says("which session does entry 17 evict", "2");
  EXPECT_TRUE(both_are_open && is_open(1) && !is_open(2));
  says("does entry 18 change X", "no");
  EXPECT_TRUE(says_session_has_ended(told[18]));
  says("which number does entry 19 return", told[19]);
  EXPECT_EQ(table.get("X"), "6");
}

}  // namespace
}  // namespace raft
