#include <gmock/gmock.h>

#include "sim/tutor/judged_answers.h"

namespace raft::tutor {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

// What is wrong with `mine` where `right` is the answer.
std::string wrong(const std::string& mine, const std::string& right, const std::string& sheet = "",
                  const std::vector<Reply>& replies = {}) {
  const Key key{.sheet = sheet + "q =\n", .solution = "q = " + right, .replies = replies};
  return judged_answers("q = " + mine, key)[0].wrong;
}

TEST(AnAnswer, IsRightWhateverDoesNotMatterInIt) {
  EXPECT_EQ(wrong("s3, S1", "S1 S3"), "");
  EXPECT_EQ(wrong("S3 and S1.", "S1 S3"), "");
  EXPECT_EQ(wrong("{S1 S2 | S3}", "S1 S2 | S3"), "");
  EXPECT_EQ(wrong("no one", "nobody"), "");
  EXPECT_EQ(wrong("Two", "2"), "");
  EXPECT_EQ(wrong("x = 1 y=7", "x=1 y=7"), "");
}

TEST(AnAnswer, MayHaveItsNumberAmongWords) {
  for (const char* said : {"#2", "2 servers", "two of them", "2."}) {
    EXPECT_EQ(wrong(said, "2"), "") << said;
  }
  EXPECT_NE(wrong("2 or 3", "2"), "");
  EXPECT_NE(wrong("S2", "2"), "");
}

TEST(AnAnswer, IsWrongWhereSomethingThatMattersIsMissing) {
  EXPECT_NE(wrong("S1", "S1 S3"), "");
  EXPECT_NE(wrong("x=2", "x=1"), "");
  EXPECT_NE(wrong("yes", "no"), "");
  EXPECT_NE(wrong("a | b | c", "b"), "");
}

TEST(AnAnswer, ThatIsMissingIsToldApartFromAWrongOne) {
  EXPECT_EQ(wrong("", "1"), not_answered);
  EXPECT_THAT(judged_answers("", {.solution = "q = 1"})[0].wrong,
              HasSubstr("missing from your file"));
}

TEST(AnAnswer, ThatIsWrongGetsItsOwnReply) {
  const std::vector<Reply> replies{{"q", "else", "Look at (B)."}, {"q", "S2", "S2 is down."}};
  EXPECT_EQ(wrong("s2", "S1", "", replies), "'s2' doesn't match the run. S2 is down.");
  EXPECT_EQ(wrong("S4", "S1", "", replies), "'S4' doesn't match the run. Look at (B).");
  EXPECT_EQ(wrong("S4", "S1"),
            "'S4' doesn't match the run. Go through it again, or ask for a hint.");
}

TEST(AnAnswer, ThatHasAnotherFormIsToldTheForm) {
  EXPECT_EQ(wrong("the leader", "S1 S3"),
            "Expected servers, written like S1 S2, but got 'the leader'.");
  EXPECT_EQ(wrong("many", "2"), "Expected a whole number, but got 'many'.");
  EXPECT_THAT(wrong("S1 S2", "2"), HasSubstr("Expected a whole number"));
  EXPECT_THAT(wrong("c", "x=1 y=7"), HasSubstr("Expected commands"));
  EXPECT_THAT(wrong("S1", "yes"), HasSubstr("Expected yes or no"));
}

constexpr const char* two_choices = "# a: S3's messages\n# b: the silence of S3,\n#    S4 and S5\n";

TEST(AChoice, IsKnownByItsLetterAndByItsText) {
  for (const char* said :
       {"b", "B)", "b: the silence of S3, S4 and S5", "(b)", "the silence of s3, s4 and s5"}) {
    EXPECT_EQ(wrong(said, "b", two_choices), "") << said;
  }
  EXPECT_THAT(wrong("S3's messages", "b", two_choices), HasSubstr("doesn't match the run"));
}

TEST(AChoice, ThatIsNotOfferedIsNotCalledWrong) {
  EXPECT_EQ(wrong("d", "b", two_choices), "'d' isn't one of the choices. Answer a or b.");
  EXPECT_THAT(wrong("a: the silence of S3", "b", two_choices), HasSubstr("one of the choices"));
  EXPECT_EQ(wrong("perhaps", "no", "# yes or no\n"),
            "'perhaps' isn't one of the choices. Answer yes or no.");
}

TEST(ASheet, SaysWhatItAsksAndWhatItOffers) {
  const auto questions = questions_of(
      "# Name servers like this: S1.\n\nwho =\n\n# Think. One of: Log Matching, Leader\n"
      "# Completeness\nwhat breaks =\n");
  ASSERT_EQ(questions.size(), 2);
  EXPECT_THAT(questions[0].notes, ElementsAre("Name servers like this: S1."));
  EXPECT_THAT(questions[0].choices, IsEmpty());
  EXPECT_THAT(questions[1].notes, ElementsAre("Think."));
  EXPECT_THAT(questions[1].choices,
              ElementsAre(Choice{.text = "Log Matching"}, Choice{.text = "Leader Completeness"}));
}

TEST(ASheet, EndsAQuestionAtTheLastEqualsUnlessItIsKnown) {
  EXPECT_EQ(answers_of("# no\nwho answers x=2 = S1\n")[0].question, "who answers x=2");
  const std::vector<Answer> known{{.question = "who answers x=2"}};
  EXPECT_EQ(answers_of("who answers x=2 = x = 1", known)[0].text, "x = 1");
}

}  // namespace
}  // namespace raft::tutor
