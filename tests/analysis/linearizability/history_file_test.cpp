// History files of every format and model: their verdicts, explanations and errors.

#include "analysis/linearizability/history_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "analysis/linearizability/edn.h"

namespace raft {
namespace {

using testing::HasSubstr;
using Model = std::optional<HistoryModel>;

HistoryFile parsed(const std::string& file, Model model = {}) {
  const auto history = parse_history(file, model);
  EXPECT_TRUE(history) << history.error().text();
  return history.value_or(HistoryFile{});
}

// "ok", or the explanation of the violation.
std::string outcome(const std::string& file, Model model = {}) {
  const Linearizability found = check_history(parsed(file, model));
  return found.verdict == Verdict::linearizable ? "ok" : explanation(found);
}

std::string rejection(const std::string& file, Model model = {}) {
  const auto history = parse_history(file, model);
  return history ? "accepted" : history.error().text();
}

// JSON lines in which the nth operation runs from 10n to 10n+5, as client n.
std::string sequential_json(std::initializer_list<std::string> operations) {
  std::string file;
  int n = 0;
  for (const std::string& fields : operations) {
    ++n;
    file += R"({"key":"x","client":)" + std::to_string(n) + R"(,"call":)" + std::to_string(10 * n) +
            R"(,"return":)" + std::to_string(10 * n + 5) + "," + fields + "}\n";
  }
  return file;
}

// Each event is "PROCESS :TYPE :F VALUE".
std::string jepsen(std::initializer_list<std::string> events) {
  std::string file;
  for (const std::string& event : events) {
    std::istringstream words(event);
    std::string process, type, function, value;
    std::getline(words >> process >> type >> function, value);
    file += "{:process " + process + ", :type " + type + ", :f " + function + ", :value" + value;
    file += "}\n";
  }
  return file;
}

// ---- JSON lines

TEST(HistoryFile, WithPendingCompareAndSetsIsLinearizable) {
  std::stringstream file;
  file << std::ifstream(RAFT_SOURCE_DIR
                        "/tests/analysis/linearizability/linearizable-with-pending-cas.jsonl")
              .rdbuf();
  EXPECT_EQ(parsed(file.str(), HistoryModel::register_).operations.size(), 15u);
  EXPECT_EQ(outcome(file.str(), HistoryModel::register_), "ok");
}

const std::string put_nothing = R"("op":"put","value":"nothing")";
const std::string get_null = R"("op":"get","output":null)";
const std::string get_nothing = R"("op":"get","output":"nothing")";

TEST(HistoryFile, TheTextNothingIsNotNull) {
  EXPECT_THAT(outcome(sequential_json({put_nothing, get_null})),
              HasSubstr(R"(found no x at 20..25, but x was "nothing" already)"));
  EXPECT_EQ(outcome(sequential_json({get_null, put_nothing, get_nothing})), "ok");
  EXPECT_THAT(outcome(sequential_json({get_nothing})), HasSubstr("no operation wrote that value"));
  const std::string front = R"("op":"append","value":"not")";
  const std::string back = R"("op":"append","value":"hing")";
  EXPECT_EQ(outcome(sequential_json({front, back, get_nothing})), "ok");
  EXPECT_NE(outcome(sequential_json({front, back, get_null})), "ok");
  EXPECT_NE(outcome(jepsen({R"(0 :invoke :write "nothing")", R"(0 :ok :write "nothing")",
                            "0 :invoke :read nil", "0 :ok :read nil"})),
            "ok");
}

TEST(HistoryFile, ACompareAndSetCanExpectNullOrTheTextNothing) {
  const std::string cas = R"("op":"cas","value":1,"output":true,"expect":)";
  EXPECT_EQ(outcome(sequential_json({cas + "null"})), "ok");
  EXPECT_EQ(outcome(sequential_json({cas + R"("nothing")"})), "ok");
  EXPECT_NE(outcome(sequential_json({cas + R"({"text":"nothing"})"})), "ok");
  EXPECT_EQ(outcome(sequential_json({put_nothing, cas + R"({"text":"nothing"})"})), "ok");
  EXPECT_NE(outcome(sequential_json({put_nothing, cas + "null"})), "ok");
  EXPECT_THAT(rejection(sequential_json({put_nothing, cas + R"("nothing")"})),
              HasSubstr(R"(:2: "expect":"nothing" is ambiguous)"));
}

TEST(HistoryFile, NullsAndTextsSurviveBeingWrittenAndReadAgain) {
  const auto operations =
      parsed(sequential_json({put_nothing, get_null, get_nothing, R"("op":"put","value":null)",
                              R"("op":"put","value":"")",
                              R"("op":"cas","value":1,"output":true,"expect":null)",
                              R"("op":"cas","value":1,"output":true,"expect":{"text":"nothing"})"}))
          .operations;
  EXPECT_EQ(parsed(to_history_lines(operations)).operations, operations);
}

TEST(HistoryFile, AResultThatTheOperationCannotHaveIsBadInput) {
  for (const std::string op : {"put", "append"}) {
    for (const char* output : {R"("failed")", R"("nothing")", "false"}) {
      EXPECT_THAT(
          rejection(sequential_json({R"("op":")" + op + R"(","value":1,"output":)" + output})),
          HasSubstr(R"(:1: 'output' is not "ok")"));
    }
  }
  EXPECT_THAT(rejection(sequential_json({R"("op":"add","value":1,"output":"failed")"})),
              HasSubstr("'output' is not an integer"));
  EXPECT_THAT(rejection(sequential_json({R"("op":"add","value":18446744073709551615,"output":1)"})),
              HasSubstr("a signed 64-bit integer"));
}

TEST(HistoryFile, ByteOrderMarksAndCarriageReturnsAreIgnored) {
  EXPECT_EQ(parsed("\xef\xbb\xbf\r\n" + sequential_json({get_null})).operations.size(), 1u);
  EXPECT_EQ(
      parsed("\xef\xbb\xbf; note\r\n{:process 0 :type :invoke :f :read}\r\n").operations.size(),
      1u);
  EXPECT_THAT(rejection("\xff\xfe{"), HasSubstr("save it as UTF-8"));
}

// ---- counters

TEST(CounterHistory, AddsNeedNoSum) {
  const std::string add = R"("op":"add","value":2)";
  const std::string get = R"("op":"get","output":)";
  const auto counter = HistoryModel::counter;
  EXPECT_EQ(outcome(sequential_json({get + "null", add, add, get + "4"}), counter), "ok");
  EXPECT_THAT(outcome(sequential_json({add, add, get + "2"}), counter),
              HasSubstr("client 3 read 2 at 30..35, but the counter was at least 4"));
  EXPECT_THAT(outcome(sequential_json({add, get + "4"}), counter), HasSubstr("at most 2"));
  EXPECT_THAT(rejection(sequential_json({add})), HasSubstr("--model counter"));
  EXPECT_THAT(rejection(sequential_json({add + R"(,"output":2)"}), counter),
              HasSubstr("--model kv"));
  EXPECT_THAT(rejection(sequential_json({put_nothing}), counter), HasSubstr("has no 'put'"));
}

TEST(CounterHistory, AReadMustBeASumOfWholeAdds) {
  EXPECT_THAT(outcome(jepsen({"0 :invoke :add 5", "1 :invoke :read nil", "1 :ok :read 3"})),
              HasSubstr("client 1 read 3 at 1..2, but the counter was 0. If the operation of "
                        "client 0 at 0.. takes effect first: client 1 read 3 at 1..2, but the "
                        "counter was 5"));
}

TEST(CounterHistory, ReadsCannotDecreaseUnlessAnAddIsNegative) {
  const std::string file = jepsen({"0 :invoke :add 1", "1 :invoke :read nil", "1 :ok :read 1",
                                   "1 :invoke :read nil", "1 :ok :read 0"});
  EXPECT_THAT(outcome(file), HasSubstr("read 0 at 3..4, but client 1 read 1 at 1..2"));
  EXPECT_EQ(outcome(jepsen({"2 :invoke :add -1"}) + file), "ok");
}

// ---- transactions

std::string txn_json(const std::string& value) { return R"("op":"txn","value":)" + value; }

TEST(TxnHistory, AReadOfHalfATransactionIsAViolation) {
  const auto reading = [](const std::string& seen) {
    return outcome(
        jepsen({"0 :invoke :txn [[:w :x 1] [:w :y 1]]", "1 :invoke :txn [[:r :x nil] [:r :y nil]]",
                "1 :ok :txn " + seen, "0 :ok :txn [[:w :x 1] [:w :y 1]]"}));
  };
  EXPECT_EQ(reading("[[:r :x 1] [:r :y 1]]"), "ok");
  EXPECT_EQ(reading("[[:r :x nil] [:r :y nil]]"), "ok");
  EXPECT_THAT(reading("[[:r :x 1] [:r :y nil]]"),
              HasSubstr("takes effect first: the transaction of client 1 at 1..2 read :y=nil, but "
                        ":y was 1"));
}

TEST(TxnHistory, ListsKeepTheOrderOfTheirAppends) {
  const auto reading = [](const std::string& seen) {
    return outcome(sequential_json({txn_json(R"([["r","x",[]],["append","x",1]])"),
                                    txn_json(R"([["append","x",2]])"),
                                    txn_json(R"([["r","x",)" + seen + "]]")}),
                   HistoryModel::txn);
  };
  EXPECT_EQ(reading("[1,2]"), "ok");
  EXPECT_THAT(reading("[2,1]"), HasSubstr("x was [1 2] (element 1 is 2 instead of 1)"));
  EXPECT_NE(reading("[12]"), "ok");
}

TEST(TxnHistory, ComparisonsChooseTheBranch) {
  const std::string lock = R"({"compare":[["create_revision","x","=",0]],"then":[["w","x","me"]],)"
                           R"("else":[["r","x","me"]],"revision":2,"succeeded":)";
  const auto txn = HistoryModel::txn;
  EXPECT_EQ(outcome(sequential_json({txn_json(lock + "true}"), txn_json(lock + "false}")}), txn),
            "ok");
  EXPECT_THAT(outcome(sequential_json({txn_json(lock + "true}"), txn_json(lock + "true}")}), txn),
              HasSubstr("took the 'then' branch, but create_revision(x) = 0 was false: it was 2"));
  EXPECT_THAT(outcome(sequential_json({txn_json(lock + "false}")}), txn),
              HasSubstr("took the 'else' branch"));
  EXPECT_THAT(outcome(sequential_json({txn_json(R"({"revision":7})")}), txn),
              HasSubstr("reported revision 7, but the revision was 1"));
}

TEST(TxnHistory, MalformedTransactionsAreRejected) {
  for (const auto& [value, message] : std::vector<std::pair<std::string, std::string>>{
           {"null", "has no value"},
           {"3", "expected a list of steps"},
           {R"([["r","x"]])", "not a step"},
           {R"([["cas","x",1]])", "unknown step 'cas'"},
           {R"([["w","x",1.5]])", "not a valid key or element"},
           {R"([["w","x",[[[[[[1]]]]]]]])", "not a valid key or element"},
           {R"({"than":[]})", "unknown field 'than'"},
           {R"({"compare":[["value","x","=",1]]})", "which branch ran"},
           {R"({"compare":[["x","=",1]]})", "not a comparison"},
           {R"({"compare":[["value","x","=",null]]})", "compare its version with 0"},
           {R"({"compare":[["version","x","<","a"]]})", "not an integer"}}) {
    EXPECT_THAT(rejection(sequential_json({txn_json(value)}), HistoryModel::txn),
                HasSubstr(message));
  }
  EXPECT_THAT(rejection(sequential_json({txn_json("[]")})), HasSubstr("--model txn"));
}

// ---- Jepsen

TEST(JepsenHistory, FailHasNoEffectAndInfoMayHaveOne) {
  const auto after = [](const std::string& type, const std::string& seen) {
    return outcome(jepsen({"0 :invoke :write 1", "0 " + type + " :write 1", "1 :invoke :read nil",
                           "1 :ok :read " + seen})) == "ok";
  };
  EXPECT_TRUE(after(":ok", "1"));
  EXPECT_FALSE(after(":ok", "nil"));
  EXPECT_FALSE(after(":fail", "1"));
  EXPECT_TRUE(after(":fail", "nil"));
  EXPECT_TRUE(after(":info", "1"));
  EXPECT_TRUE(after(":info", "nil"));
}

TEST(AnExplanation, NamesTheFailedWriteWhoseValueWasRead) {
  const auto after_failed = [](const std::string& write, const std::string& function,
                               const std::string& seen) {
    return outcome(jepsen({"0 :invoke " + write, "0 :fail " + write,
                           "1 :invoke " + function + " " + (function == ":read" ? "nil" : seen),
                           "1 :ok " + function + " " + seen}));
  };
  EXPECT_THAT(after_failed(":write 1", ":read", "1"),
              HasSubstr("Client 0 tried to write that value with 'put 1' at 0..1, which failed"));
  EXPECT_THAT(after_failed(":cas [nil 1]", ":cas", "[1 2]"), HasSubstr("at 0..1, which failed"));
  EXPECT_THAT(after_failed(":txn [[:append :x 7]]", ":txn", "[[:r :x [7]]]"),
              HasSubstr("at 0..1, which failed"));
  EXPECT_THAT(outcome(sequential_json({R"("op":"cas","expect":"0","value":"1","output":false)",
                                       R"("op":"get","output":"1")"})),
              HasSubstr("'cas x 0 1' at 10..15, which failed"));
  EXPECT_THAT(after_failed(":write 2", ":read", "1"), testing::Not(HasSubstr("tried")));
}

TEST(AnExplanation, DoesNotBlameAFailedWriteForAStaleRead) {
  const std::string stale = outcome(
      jepsen({"0 :invoke :write 1", "0 :ok :write 1", "0 :invoke :write 2", "0 :ok :write 2",
              "0 :invoke :write 1", "0 :fail :write 1", "1 :invoke :read nil", "1 :ok :read 1"}));
  EXPECT_THAT(stale, HasSubstr("not linearizable"));
  EXPECT_THAT(stale, testing::Not(HasSubstr("tried")));
}

TEST(JepsenHistory, AFailedOperationNeedNotFitTheModel) {
  EXPECT_EQ(outcome(jepsen({"0 :invoke :scan 1", "0 :fail :scan 1"})), "ok");
}

TEST(JepsenHistory, EveryLayoutGivesTheSameOperations) {
  const std::string call = "{:process 0, :type :invoke, :f :cas, :value [nil 2]}";
  const std::string fault = R"({:process :nemesis :type :info :f :start :value {"n1" #{"n2"}}})";
  const std::string done = R"({:type :ok :f :cas :process 0 :value [nil 2N] :time 1.5e3
      :note #object[java.io.File 0x1f "a\"]"] :more (\] ##Inf #"\d" #:a{:b #'c/d} #_ :gone)})";
  const std::vector<KeyOperation> expected{
      {.verb = Verb::cas, .value = "2", .expected = "nothing", .returned = 2, .result = "ok"}};
  for (const std::string& file :
       {call + "\n" + fault + "\n" + done, "[" + call + "," + fault + done + "]",
        "; a list\n(" + call + fault + " ; )\n" + done + ")",
        "#jepsen.history.Op" + call + fault + "#jepsen.history.Op " + done}) {
    EXPECT_EQ(parsed(file).operations, expected) << file;
  }
  EXPECT_TRUE(parsed("[]").operations.empty());
}

TEST(JepsenHistory, TheModelIsInferredAndTuplesAreKeys) {
  const HistoryFile keys = parsed(jepsen({"0 :invoke :write [7 1]", "1 :invoke :cas [8 [1 2]]"}));
  EXPECT_EQ(keys.model, HistoryModel::kv);
  EXPECT_EQ(command_of(keys.operations.at(0)), "7=1");
  EXPECT_EQ(command_of(keys.operations.at(1)), "cas 8 1 2");
  const HistoryFile pairs = parsed(jepsen({"0 :invoke :write [7 1]", "1 :invoke :read nil"}));
  EXPECT_EQ(command_of(pairs.operations.at(0)), "put [7 1]");
  const HistoryFile counters = parsed(jepsen({"0 :invoke :add [:a 5]"}));
  EXPECT_EQ(counters.model, HistoryModel::counter);
  EXPECT_EQ(command_of(counters.operations.at(0)), "add :a 5");
  EXPECT_EQ(txn_text(parsed(jepsen({"0 :invoke :txn [3 [[:write 1 2]]]"})).transactions.at(0)),
            "w 3/1=2");
  EXPECT_EQ(
      command_of(
          parsed(R"({:process 0 :type :invoke :f :append :key "k" :value "a"})").operations.at(0)),
      "append k a");
}

TEST(JepsenHistory, StringEscapesAreDecoded) {
  EXPECT_EQ(parsed(jepsen({R"(0 :invoke :write "\t\u0041\u00e9\u20ac\ud83d\ude00")"}))
                .operations.at(0)
                .value,
            "\tAé€😀");
}

TEST(JepsenHistory, ErrorsGiveTheLineAndColumn) {
  const std::string start = jepsen({"0 :invoke :write 1"});
  for (const auto& [rest, message] : std::vector<std::pair<std::string, std::string>>{
           {"  {:process 0", ":2:3: this '{' is never closed"},
           {"[", ":2:1: this '[' is never closed"},
           {"{:é [1}", ":2:7: unexpected '}'"},
           {"{:process}", ":2:1: this map has a key without a value"},
           {R"({:a "\q"})", ":2:6: this escape sequence is not valid"},
           {"#tag", ":2:5: the file ends inside an element"},
           {"42", ":2:1: this is not an operation"},
           {"{:process :n1}", ":2:11: :process is missing or not valid"},
           {"{:process 0 :type :done}", ":2:19: :type is missing or not valid"},
           {"{:process 0 :process 1}", ":2:13: :process occurs twice"},
           {jepsen({"0 :invoke :read nil"}), ":2:1: process 0 invokes an operation before"},
           {jepsen({"1 :ok :read 1"}), ":2:1: process 1 has no operation to complete"},
           {jepsen({"0 :ok :read 1"}), ":2:28: :f differs from the invocation"},
           {jepsen({"0 :ok :write 2"}), ":2:43: the value differs from the invocation"},
           {jepsen({"1 :invoke :cas 2"}), ":2:45: :cas needs two values"},
           {jepsen({"1 :invoke :read [1 nil]"}), ":1:47: the operation has no key"},
           {jepsen({"1 :invoke :acquire nil"}), ":2:32: the model has no operation ':acquire'"}}) {
    EXPECT_THAT(rejection(start + rest), HasSubstr(message));
  }
}

TEST(JepsenHistory, NestingAndSizeAreBounded) {
  for (const char* opening : {"[", "#a ", "#_", "#{"}) {
    std::string file = "{:value ";
    for (int i = 0; i < 100'000; ++i) file += opening;
    EXPECT_THAT(rejection(file), HasSubstr("the nesting is too deep")) << opening;
  }
  std::string file = "{:value [";
  for (std::size_t i = 0; i < max_edn_elements; ++i) file += "1 ";
  EXPECT_THAT(rejection(file + "]}", HistoryModel::kv), HasSubstr("too large"));
}

TEST(HistoryFile, KeysCanStartWithAValue) {
  for (const std::string& file :
       {jepsen({"0 :invoke :read nil", "0 :ok :read 3"}),
        jepsen({"0 :invoke :add 1", "0 :ok :add 1", "0 :invoke :read nil", "0 :ok :read 4"}),
        jepsen({"0 :invoke :txn []", "0 :ok :txn [[:r :x 3] [:r :y 3]]"})}) {
    HistoryFile history = parsed(file);
    EXPECT_EQ(check_history(history).verdict, Verdict::not_linearizable);
    EXPECT_EQ(add_initial_value(history, "3"), 1u);
    EXPECT_EQ(check_history(history).verdict, Verdict::linearizable);
  }
  HistoryFile counter = parsed(jepsen({"0 :invoke :add 1"}));
  EXPECT_FALSE(add_initial_value(counter, "three"));
}

}  // namespace
}  // namespace raft
