// Scenarios that were pasted from a web page or saved by a word processor.

#include <gtest/gtest.h>

#include <string>

#include "sim/scenario/scenario.h"
#include "sim/scenario/scenario_printer.h"

namespace raft::typography_test {
namespace {

// The statements as the printer writes them, or the errors with their places and hints.
std::string parsed(std::string_view text) {
  const auto scenario = parse_scenario(text, "test.raft");
  std::string result;
  if (scenario) {
    for (const Statement& statement : scenario->statements) result += to_text(statement) + "\n";
    return result;
  }
  for (const Diagnostic& error : scenario.error()) {
    result += std::to_string(error.line) + ":" + std::to_string(error.column) + " " +
              error.message + "; " + error.hint + "\n";
  }
  return result;
}

TEST(Typography, CurlyDoubleQuotesWorkLikeStraightOnes) {
  for (const char* command : {"“add x 1”", "„add x 1“", "«add x 1»", "“add x 1\""}) {
    EXPECT_EQ(parsed(std::string("propose S1 ") + command), "propose S1 \"add x 1\"\n");
  }
  EXPECT_EQ(parsed("propose S1 “x=1” # “comment”"), "propose S1 x=1\n");
  EXPECT_EQ(parsed("note “S1’s vote #1”"), "note \"S1’s vote #1\"\n");
}

TEST(Typography, StraightQuotesKeepEveryCharacter) {
  for (const std::string line : {"note \"a “quoted” word\"\n", "propose S1 \"“x=1”\"\n",
                                 "propose S1 \"‘x=1’\"\n", "propose S1 name=O’Brien\n"}) {
    EXPECT_EQ(parsed(line), line);
  }
  EXPECT_NE(parsed("propose S1 \"x=a\u00a0b\""), parsed("propose S1 \"x=a b\""));
}

TEST(Typography, UnusualSpacesSeparateWords) {
  for (const std::string space : {"\u00a0", "\u202f", "\u3000", "\u200b"}) {
    EXPECT_EQ(parsed(space + "repeat" + space + "1\npropose" + space + "S1 x=1" + space + "\n" +
                     space + "end" + space),
              "propose S1 x=1\n");
  }
}

TEST(Typography, OtherMistakesGetOneErrorWithARemedy) {
  EXPECT_EQ(parsed("propose S1 ‘x=1’"),
            "1:12 a string cannot start with a curly single quote; "
            "use straight double quotes, as in \"x=1\"\n");
  EXPECT_EQ(parsed("note \"text”"),
            "1:6 this string has no closing quote; replace the curly quote with '\"'\n");
  EXPECT_EQ(parsed("heal\rheal\r"),
            "1:5 there is a control character in this line; "
            "remove it, or save the file with LF or CRLF line endings\n");
  EXPECT_EQ(parsed(std::string_view("\xff\xfe#\0\n\0#\0", 8)),
            "1:1 this file is UTF-16, not UTF-8; save the file as UTF-8\n");
}

}  // namespace
}  // namespace raft::typography_test
