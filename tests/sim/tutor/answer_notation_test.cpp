// The spellings that an answer sheet accepts, and similar ones that it must reject.

#include <gmock/gmock.h>

#include <initializer_list>
#include <string>
#include <vector>

#include "sim/tutor/judged_answers.h"

namespace raft::tutor {
namespace {

struct SheetQuestion {
  std::string question = "q";
  std::string solution = {};
  std::string comment = {};
  std::vector<Reply> replies = {};

  std::string feedback(const std::string& answer) const {
    const Key key{.sheet = comment + question + " =\n",
                  .solution = question + " = " + solution,
                  .replies = replies};
    return judged_answers(question + " = " + answer, key)[0].wrong;
  }
  void accepts(std::initializer_list<const char*> answers) const {
    for (const char* answer : answers) EXPECT_EQ(feedback(answer), "") << answer;
  }
  void rejects(std::initializer_list<const char*> answers) const {
    for (const char* answer : answers) EXPECT_NE(feedback(answer), "") << answer;
  }
};

TEST(AnswerNotation, Milliseconds) {
  const SheetQuestion when{.question = "when is b=2 answered, in ms", .solution = "20"};
  when.accepts({"20", "20 ms", "20ms", "20MS", "at 20ms.", "t=20", "t = 20 ms", "20.0", "20.00ms",
                "20msec", "20\u00a0ms", "twenty", "20ms # after the second sync"});
  when.rejects({"10ms", "200ms", "20.5ms", "20.05", "0.20", "20s", "-20", "10-20ms", "20ms or 30ms",
                "not 20ms", "less than 20ms", "b=20", "10 of 20", "ms"});
  EXPECT_EQ(when.feedback("20s"), "Expected a whole number of ms, but got '20s'.");
}

TEST(AnswerNotation, TheSpaceBeforeAUnitNeverMatters) {
  const SheetQuestion when{.question = "when is b=2 answered, in ms", .solution = "20"};
  when.accepts({"20 ms, after the second sync", "20ms, after the second sync", "20 ms (with c=3)",
                "20ms (with c=3)", "20 (2nd sync)", "20 - it has to wait"});
  when.rejects({"20 s", "20 seconds", "not 20 ms", "less than 20 ms", "20 or more", "10 - 20ms"});
  EXPECT_EQ(when.feedback("20 s"), "Expected a whole number of ms, but got '20 s'.");
}

TEST(AnswerNotation, Seconds) {
  const SheetQuestion when{.question = "at which second is the lock deleted", .solution = "14"};
  when.accepts({"14s", "14 s", "14sec", "the 14th", "fourteen seconds"});
  when.rejects({"14ms", "fourteen ms", "S14", "15s"});
}

TEST(AnswerNotation, Counts) {
  const SheetQuestion count{.question = "in how many logs is x=3", .solution = "3"};
  count.accepts({"3 of 5", "three out of the five", "3/5", "3 (S1, S2 and S3)", "[3]", "3!"});
  count.rejects({"2 of 3", "3 or 5", "3 5", "S3", "3 (S1)", "S1 S2 S3", "x=3", "3ms"});
}

TEST(AnswerNotation, NoneIsASetOfServersIfTheQuestionAsksForOne) {
  const SheetQuestion which{.question = "which of the six servers can win", .solution = "none"};
  which.accepts({"none", "0", "0 servers", "zero", "[0]", "neither side", "no server", "{}"});
  which.rejects({"S1-S3", "3", "either side", "not none"});
  EXPECT_EQ(which.feedback("both halves"),
            "Expected servers, written like S1 S2, but got 'both halves'.");
}

TEST(AnswerNotation, NamedValues) {
  const SheetQuestion value{.question = "what is X after entry 10", .solution = "6"};
  value.accepts({"X=6", "x = 6", "six", "X is 6"});
  value.rejects({"y=6", "X=7"});
  const SheetQuestion revision{.question = "from which revision", .solution = "5"};
  revision.accepts({"rev5", "revision=5", "(5)"});
  const SheetQuestion code{.solution = "0000"};
  code.accepts({"'0000'"});
  code.rejects({"0", "nothing"});
}

TEST(AnswerNotation, Servers) {
  const SheetQuestion three{.solution = "S3 S4 S5"};
  three.accepts({"3 4 5", "S3-S5", "S3 to S5", "s3..s5", "S3\u2013S5", "S3S4S5", "[S3, S4, S5]",
                 "servers 3, 4 and 5", "S3, S4 or S5"});
  three.rejects({"S3 S5", "S2-S5", "S5-S3", "345", "all but S3 S4 S5", "none"});
  const SheetQuestion one{.solution = "S2"};
  one.accepts({"2", "S 2", "only S2", "server 2", "`S2`", "\u201cS2\u201d"});
  one.rejects({"S1 or S2", "not S2", "2 servers", "two", "S22", "only"});
  EXPECT_THAT(one.feedback("S2, the leader"), testing::HasSubstr("Expected servers"));
}

TEST(AnswerNotation, NoServer) {
  const SheetQuestion none{.solution = "nobody"};
  none.accepts({"none", "no-one", "No one!", "no server", "no leader", "nothing", "-"});
  none.rejects({"no idea", "all", "S1", "server"});
  EXPECT_THAT(none.feedback("S1-S3"), testing::HasSubstr("doesn't match the run"));
  EXPECT_THAT(none.feedback("the leader"), testing::HasSubstr("Expected servers"));
}

TEST(AnswerNotation, CommandsByTheirLabelsInThePicture) {
  const SheetQuestion batch{.solution = "b=2 c=3 d=4", .replies = {{"q", "a=1 e=5", "No."}}};
  batch.accepts({"b c d", "B, C and D", "bcd", "b-d", "b=2 to d=4", "b=2, c, d",
                 "1:b=2 1:c=3 1:d=4", "[1:b=2, 1:c=3, 1:d=4]", "the commands b, c, d"});
  batch.rejects({"b c", "b-e", "a b c d", "b=2 c=3 d=5", "2 3 4", "b c d z"});
  EXPECT_THAT(batch.feedback("b c d (term 1)"), testing::HasSubstr("Expected commands"));
}

TEST(AnswerNotation, AKeyWithTwoCommandsIdentifiesNeither) {
  const SheetQuestion write{.solution = "x=1 y=7", .comment = "# S1 stores x=2.\n"};
  write.accepts({"x=1 y"});
  write.rejects({"x y"});
}

TEST(AnswerNotation, Keys) {
  const SheetQuestion keys{.solution = "x y"};
  keys.accepts({"keys x and y", "both X and Y", "'x', 'y'"});
  keys.accepts({"x y | note", "x y | see the figure"});
  keys.rejects({"only x", "x y z", "x y | only x", "x y | none", "note | x y"});
}

TEST(AnswerNotation, YesOrNo) {
  for (const char* comment : {"", "# yes or no\n"}) {
    const SheetQuestion question{.solution = "no", .comment = comment};
    question.accepts({"N", "No!", "false", "no, S2 is down", "no because S2 is down", "no (S2)"});
    question.rejects({"y", "true", "no idea", "no, yes", "no - maybe", "yes, no", "0"});
  }
}

TEST(AnswerNotation, Choices) {
  const SheetQuestion letter{.solution = "b", .comment = "# a: it is lost\n# b: S2's vote\n"};
  letter.accepts({"option B", "[b]", "b. S2's vote", "(b) S2\u2019s vote", "b - S2's vote"});
  letter.rejects({"option a", "a b", "b. it is lost", "option"});
  const SheetQuestion invariant{.solution = "Log Matching",
                                .comment = "# One of: Election Safety, Log Matching\n"};
  invariant.accepts({"log-matching", "LogMatching", "the Log Matching property"});
  invariant.rejects({"log", "ElectionSafety", "the"});
  const SheetQuestion word{.solution = "perhaps", .comment = "# One of: yes, no, perhaps\n"};
  word.accepts({"maybe", "Possibly."});
  word.rejects({"y", "maybe not"});
}

TEST(AnswerNotation, Calculations) {
  const SheetQuestion sum{.question = "latency, in ms", .solution = "22"};
  sum.accepts({"4 + 18 = 22", "4ms+18ms=22ms.", "22 = 4 + 18", "22 ms (4 + 18)", "2x2 + 18 -> 22",
               "max(10, 4 + 18) = 22", "RTT + disk = 4 + 18 = 22", "22, because 4 + 18 = 22",
               "4 (trip) + 18 (S2's disk) = 22", "2 \u00d7 2 + 18, so 22", "22: 4 + 18", "~22",
               "4 + 18 = 22, since S2 is needed", "22 (4 + 18 = 22)", "**22**"});
  sum.rejects({"22 + 4 = 26", "22 + 4 = 27", "4 + 18 = 22 s", "4 + 18 = 22 or 26",
               "4 + 22 = 26, 4 + 18 = 22", "22 (18/26)", "22 (20-26)", "4 + 18 != 22",
               "4 + 18 >= 22", "not 4 + 18 = 22", "4 + 18 = 22 or more", "22 + 4", "22 (26)",
               "22/26ms", "22 | 26", "over 22", "1/0 = 22"});
  const SheetQuestion votes{.question = "how many more votes", .solution = "1"};
  votes.accepts({"5/2 + 1 - 2 = 1", "5//2 + 1 - 2 = 1", "ceil(5/2) - 2 = 1", "1 (5/2 + 1 - 2)",
                 "\u230a5/2\u230b + 1 - 2 = 1"});
  votes.accepts({"3 - 2 = 1 # because of S3", "the gap since then is 3 - 2 = 1"});
  votes.rejects({"5/2 + 1 = 3", "3 - 2 = 2"});
  const SheetQuestion mean{.question = "mean latency, in ms", .solution = "150"};
  mean.accepts({"300 / 2,000 = 0.15 s = 150 ms", "150 (300 clients / 2000 writes/s)"});
  mean.rejects({"300 / 2000 = 0.15", "150,200"});
  const SheetQuestion rate{.solution = "1000"};
  rate.accepts({"1,000", "1,000 writes/s", "100 / 0.1 = 1,000"});
}

TEST(AnswerNotation, Reasons) {
  const SheetQuestion server{.solution = "S2"};
  server.accepts({"S2, because S3 is too far away", "S2 (it is nearest)", "S2 - the nearest",
                  "S2. Its disk is slow.", "Answer: S2", "S2's reply", "S2 | my guess",
                  "it is S2"});
  server.rejects({"S3, because S2 is slow", "S2 (or S3)", "S2 (S3)", "S2 (it is near) and S3",
                  "S2, as is S3", "S2 | S3", "S2 as well as the leader",
                  "not S2, because it is slow"});
  const SheetQuestion time{.question = "when, in ms", .solution = "22"};
  time.accepts({"22 because the disk takes 18 and the network 4"});
  time.rejects({"26ms because the disk takes 22", "22, it is 26"});
  const SheetQuestion yes{.solution = "yes"};
  yes.accepts({"yes it does", "yes since S2 has it", "yes, because no server objects"});
  yes.rejects({"no it does", "yes | no", "yes it depends"});
  const SheetQuestion letter{.solution = "b", .comment = "# a: it is lost\n# b: it is kept\n"};
  letter.accepts({"b, because a majority has it", "b (it is kept)", "it is kept since S2 has it"});
  letter.rejects({"b (it is lost)", "a because it is kept", "b, a", "b | a"});
}

TEST(AnswerNotation, AReasonNeverChangesTheVerdict) {
  const SheetQuestion server{.solution = "S4"};
  const SheetQuestion time{.question = "when, in ms", .solution = "22"};
  for (const std::string& reason : std::vector<std::string>{
           ", because S5 could not reach anyone", ", because it has votes from S2, S3",
           " since S4 might need 22", ". Because: 4 + 22 = 26", " (since it is a, or b?)",
           " because " + std::string(600, 'z')}) {
    EXPECT_EQ(server.feedback("S4" + reason), "");
    EXPECT_EQ(time.feedback("22 (2nd sync)" + reason), "");
    EXPECT_THAT(server.feedback("S5" + reason), testing::HasSubstr("doesn't match"));
    EXPECT_THAT(time.feedback("26ms" + reason), testing::HasSubstr("doesn't match"));
  }
  server.rejects({"maybe S4, because it is near", "S4 or S5, because they are near",
                  "S4, because it is near (or S5)"});
  const SheetQuestion letter{.solution = "a", .comment = "# a: 4\n# b: 4, since X is 3\n"};
  letter.rejects({"4, since X is 3"});
}

TEST(AnswerNotation, ARemarkIsIgnoredOrGetsAdvice) {
  const SheetQuestion votes{.question = "how many votes", .solution = "2"};
  votes.accepts({"2 (itself and S5)", "2 (it has 1)"});
  SheetQuestion{.solution = "S4 S5"}.accepts({"S4 (itself and S5)"});
  votes.rejects({"1 (it has 2)"});
  const auto has_advice = testing::HasSubstr("'ANSWER, because REASON'");
  EXPECT_THAT(votes.feedback("2, as 3 have voted"), has_advice);
  EXPECT_THAT(votes.feedback("1, as 4 have voted"), has_advice);
  EXPECT_THAT(votes.feedback("2 (or 3)"), testing::Not(has_advice));
  EXPECT_THAT(SheetQuestion{.solution = "Ada"}.feedback("Ada (came first)"), has_advice);
}

TEST(AnswerNotation, NamesFromTheCodeAndEmptySets) {
  const SheetQuestion index{.question = "what is S1's commit index", .solution = "4"};
  index.accepts({"commit_index = 4", "commitIndex=4"});
  index.rejects({"next_index = 4"});
  const SheetQuestion value{.question = "what is the value of lock", .solution = "Ada"};
  value.accepts({"lock=Ada", "Ada, because Bob came later"});
  value.rejects({"report=Ada", "lock=Bob", "Ada, Bob"});
  const SheetQuestion none{.solution = "nobody"};
  none.accepts({"{}", "none of them", "neither", "nobody, since all 5 have voted"});
  none.rejects({"not nobody"});
}

TEST(AnswerNotation, AWrongAnswerGetsItsReplyInAnySpelling) {
  const SheetQuestion when{
      .question = "when, in ms", .solution = "20", .replies = {{"when, in ms", "10", "Too soon."}}};
  EXPECT_EQ(when.feedback("10ms"), "'10ms' doesn't match the run. Too soon.");
  const SheetQuestion batch{.solution = "b=2 c=3", .replies = {{"q", "b=2", "Who else?"}}};
  EXPECT_EQ(batch.feedback("b"), "'b' doesn't match the run. Who else?");
}

// ---- the file around the answers

const Key two_questions{.sheet = "who has S3's x=2 =\n\nhow many =\n",
                        .solution = "who has S3's x=2 = S1 S2\nhow many = 2\n"};

std::vector<std::string> feedback_on_file(const std::string& file) {
  std::vector<std::string> feedback;
  for (const JudgedAnswer& one : judged_answers(file, two_questions)) feedback.push_back(one.wrong);
  return feedback;
}

TEST(AnswerFile, IsReadHoweverItWasTypedOrSaved) {
  for (const char* file : {
           "\ufeffwho has S3's x=2 = S1 S2\r\n\r\nhow many = 2",
           "who has S3's x=2 = S1 S2\rhow many = 2\r",
           "who has S3's x=2=S1 S2\nhow many=2\n",
           "  who has S3's x=2\t=\tS1  S2 \nhow many        = 2\n",
           "Who has S3\u2019s x=2\u00a0=\u00a0S1 S2\nHow many \uff1d 2\n",
           "who has S3's\nx=2 = S1\nS2\n\nhow many\n= 2\n",
           "who has S3's x=2 =\n  S1\n  S2\nhow many =\n2\n",
           "how many = 2\nwho has S3's x=2 = S1 S2\n",
           "who has S3's x=2 =\nwho has S3's x=2 = S1 S2\nhow many = 2\nhow many =\n",
           "My answers\nwho has S3's x=2 = S1 S2\nS3 crashed at 5 ms\nhow many = 2\n",
       }) {
    EXPECT_THAT(feedback_on_file(file), testing::ElementsAre("", "")) << file;
  }
}

TEST(AnswerFile, DoesNotTakeAnAnswerFromAnotherLine) {
  for (const char* file :
       {"who has S3's x=2 =\nhow many = 2\n", "who has S3's x=2 =\n# S1 S2\nS1 S2\nhow many = 2\n",
        "# who has S3's x=2 = S1 S2\nwho has S3's x=2 =\nhow many = 2\n"}) {
    EXPECT_THAT(feedback_on_file(file), testing::ElementsAre(not_answered, "")) << file;
  }
  EXPECT_THAT(feedback_on_file("who has S3's x=2 = S1\nS3\nhow many more = 2\n"),
              testing::ElementsAre(testing::StartsWith("'S1 S3' doesn't match"),
                                   testing::HasSubstr("its text has changed")));
}

TEST(AnswerFile, PrefersTheLongerOfTwoMatchingQuestions) {
  const std::vector<Answer> known{{.question = "who has x"}, {.question = "who has x=2"}};
  EXPECT_EQ(answers_of("who has x=2 = S1", known).at(0).question, "who has x=2");
}

}  // namespace
}  // namespace raft::tutor
