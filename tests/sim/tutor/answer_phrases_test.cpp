// Phrases that refer to their question, and similar ones that must stay wrong.

#include <gtest/gtest.h>

#include <initializer_list>
#include <string>

#include "sim/tutor/judged_answers.h"

namespace raft::tutor::answer_phrases_test {
namespace {

using Answers = std::initializer_list<const char*>;

void check(const std::string& question, const std::string& solution, Answers right, Answers wrong,
           const std::string& comment = "") {
  const Key key{.sheet = comment + question + " =\n", .solution = question + " = " + solution};
  const auto feedback = [&](const char* answer) {
    return judged_answers(question + " = " + answer, key)[0].wrong;
  };
  for (const char* answer : right) EXPECT_EQ(feedback(answer), "") << question << ": " << answer;
  for (const char* answer : wrong) EXPECT_NE(feedback(answer), "") << question << ": " << answer;
}

TEST(AnswerPhrases, AllOfTheServersInTheQuestion) {
  check(
      "(D) which of S3, S4 and S5 can win an election now", "S3 S4 S5",
      {"all", "All three", "all 3", "any of them", "any", "any one of them", "all of them",
       "each of the three", "every one", "all three can win", "all three (S3, S4 and S5)",
       "any of S3, S4 or S5", "all, because nothing compares logs", "S3, S4 and S5 can"},
      {"all five", "any two", "both", "either", "one of them", "none of them", "not all",
       "all but S5", "all but S1", "all of S3 and S4", "all three can't", "all or none", "three"});
}

TEST(AnswerPhrases, SomeOfTheServersInTheQuestion) {
  check("(C) which of S2 to S5 may win the next election", "S2 S4",
        {"all but S3 and S5", "all except S3, S5", "either of S2 and S4", "S2 and S4 may win"},
        {"all", "any of them", "both", "all but S3", "all but S2 and S4", "2 may win"});
}

TEST(AnswerPhrases, AnyIsNotAllWhereEachServerActs) {
  check("which servers elect S2", "S2 S3", {"both of S2 and S3", "all of S2, S3"},
        {"all", "any of S2 and S3", "one of S2 and S3", "S3 elect S2"});
}

TEST(AnswerPhrases, AServerWithTheWordsOfTheQuestion) {
  check("which replica leads", "S2", {"replica 2", "S2 leads", "Replica 2 leads.", "S2 does"},
        {"2 replicas", "replica 1", "S2 doesn't", "replica", "leads"});
  check("which of the six servers can still collect a majority", "none",
        {"none of the six", "none of the servers", "neither of them", "no server can"},
        {"all six", "all", "one of the six", "any of them"});
  check("(D) which server is the leader", "nobody", {"there is no leader", "there is none"},
        {"there is", "the leader", "there is one"});
}

TEST(AnswerPhrases, ABoundMustPointTheSameWayAsTheQuestion) {
  check("how many buildings does it take to survive the loss of any one", "3",
        {"3 or more", "three or more", "at least 3", "3 at least", "3+", ">= 3", "≥3",
         "3 or more buildings", "no fewer than three", "3 or more, because two can't do it"},
        {"2 or more", "4 or more", "3 or fewer", "at most 3", "more than 3", "3 or 4",
         "not at least 3", "or more"});
  check("lowest term that S1 can win", "4", {"4 or higher", "term 4 or later"}, {"4 or lower"});
  check("how many votes can it get at most", "2", {"2 or fewer", "at most 2", "<= 2", "up to 2"},
        {"2 or more", "at least 2", "fewer than 2", "3 or fewer"});
  check("how many syncs do the six commands take", "4", {"exactly 4"},
        {"4 or more", "at least 4", "at most 4", "4 at most"});
}

TEST(AnswerPhrases, HowManyTimes) {
  check("how many times is Cy charged", "2", {"twice", "only twice", "two times"},
        {"once", "never", "not twice", "once or twice"});
}

TEST(AnswerPhrases, YesOrNoInTheWordsOfTheQuestion) {
  check("(A) can these logs arise", "no", {"impossible", "they can't", "not possible", "nope"},
        {"possible", "they can", "not impossible", "yep"});
  check("(A) is b=2 committed", "no", {"not committed", "it isn't", "it is not"},
        {"committed", "it is", "not sure"});
  check("(B) does S2 start", "yes", {"it does"}, {"it doesn't", "it could"}, "# One of: yes, no\n");
}

TEST(AnswerPhrases, AChoiceInAnotherForm) {
  check("what S3 does", "accepts", {"accept", "accepts it", "it accepted"},
        {"rejects it", "doesn't accept"}, "# One of: accepts, rejects\n");
  check("what does the server do", "go on", {"goes on"}, {"cuts", "refuses", "go"},
        "# One of: go on, cut, refuse\n");
  check("what does S1 send", "the snapshot", {"a snapshot"}, {"no snapshot", "the entries"},
        "# One of: entries, the snapshot\n");
  check("what do they reply", "nothing", {"none", "no reply"}, {"no", "yes"},
        "# One of: yes, no, nothing\n");
  check("what do they reply", "no", {"nope"}, {"they don't", "no reply"},
        "# One of: yes, no, nothing\n");
  check("is there an order", "unknown", {"maybe", "can't tell"}, {"there is", "there isn't"},
        "# One of: yes, no, unknown\n");
}

}  // namespace
}  // namespace raft::tutor::answer_phrases_test
