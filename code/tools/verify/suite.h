#pragma once
// Runs the tests in the order in which their failures say the most, and reports the first failure.

#include "runner.h"

namespace chapter_tests {

// proof.py asks for many sequences, with a program that mixes the sequence's number into its seeds.
inline Failure run_sequences(const Test& test) {
  int sequences = number_from_environment("RAFT_VERIFY_SEQUENCES", 1);
  if (test.kind == Kind::random) sequences /= 10;                 // each has many runs already
  if (test.kind == Kind::program && CHAPTER >= 6) sequences = 1;  // a server picks its own seed
  for (int sequence = 0; sequence == 0 || sequence < sequences; ++sequence) {
    setenv("RAFT_VERIFY_SEQUENCE", Value(sequence).text.c_str(), 1);
    if (Failure failure = run_test(test)) return failure;
  }
  return {};
}

inline Failure first_failure_in(int chapter, Kind kind) {
  for (const Test& test : all_tests) {
    const Kind runs_as = is_choice(test.kind) ? Kind::unit : test.kind;
    if (test.section.chapter != chapter || runs_as != kind) continue;
    if (Failure failure = run_sequences(test)) return failure;
  }
  return {};
}

inline bool is_of_a_driver(const Failure& failure) {
  return std::string(failure.test->name).starts_with("the_driver_");
}

// A direct test relies only on earlier chapters' rules, so the earliest failure is the cause. Among
// other tests the current chapter comes first, because it was typed last. But a driver runs all of
// Raft, so its test gives way to one of Raft itself.
inline Failure first_failure(Kind kind) {
  Failure failure;
  if (kind != Kind::direct) failure = first_failure_in(CHAPTER, kind);
  const int last = kind == Kind::direct ? CHAPTER : CHAPTER - 1;
  for (int chapter = 2; chapter <= last && (!failure || is_of_a_driver(failure)); ++chapter) {
    const Failure earlier = first_failure_in(chapter, kind);
    if (earlier && (!failure || !is_of_a_driver(earlier))) failure = earlier;
  }
  return failure;
}

// Any other failure of these tests is left to the ordinary run, which has a more direct test.
inline Failure first_other_choice() {
  for (const Test& test : all_tests) {
    if (!is_choice(test.kind)) continue;
    Failure failure = run_test(test);
    if (failure.names_a_choice()) return failure;
    if (failure.did_not_return()) break;  // each endless loop takes seconds
  }
  return {};
}

// The first failure of a test of single steps that no other design explains.
inline Failure first_mistake() {
  for (const Test& test : all_tests) {
    if (test.kind != Kind::direct && test.kind != Kind::unit) continue;
    Failure failure = run_test(test);
    if (failure && !failure.names_a_choice()) return failure;
  }
  return {};
}

// A difference from the book's design counts as a choice only if no test shows that it does harm.
// The tests of single steps cannot judge a choice on which they rely.
inline Failure harm_or_choice(const Failure& difference) {
  for (const Test& test : all_tests) {
    if (test.kind == Kind::assumption && run_test(test).names_a_choice()) return difference;
  }
  Failure harm = is_choice(difference.test->kind) ? Failure{} : first_mistake();
  if (!harm) harm = first_failure(Kind::random);
  if (!harm) return difference;
  const std::string hint = "Your program departs from the book here, which may be the cause:\n";
  harm.hint = report_line("  Hint:     ", hint + difference.choice);
  return harm;
}

inline Failure first_failure_in_the_headers() {
  Failure failure = first_other_choice();
  for (const Kind kind : {Kind::direct, Kind::unit, Kind::random}) {
    if (!failure) failure = first_failure(kind);
  }
  return failure.names_a_choice() ? harm_or_choice(failure) : failure;
}

inline bool is_quick_to_repeat(const Failure& failure) {
  const Kind kind = failure.test->kind;
  return kind != Kind::random && kind != Kind::program && !failure.did_not_return();
}

inline void add_facts(Failure& failure) {
  records_facts = true;
  const Failure repeated = run_test(*failure.test);
  records_facts = false;
  if (repeated && !repeated.did_not_return()) failure = repeated;
}

inline std::string place_of(int chapter, const std::string& heading) {
  const char* page = std::getenv(("CHAPTER_" + Value(chapter).text).c_str());  // from the script
  return (heading.empty() ? "" : "\"" + heading + "\" in ") + (page != nullptr ? page : "");
}

inline bool passes_without(bool& setting, const Test& test) {
  setting = false;
  const bool passes = !run_test(test);
  setting = true;
  return passes;
}

// Chapter 13 changes how every entry is sent, so its mistakes fail the earlier chapters' tests.
// Returns the heading of the feature without which the test passes, or "".
inline std::string feature_to_blame(const Failure& failure) {
  const Test& test = *failure.test;
  if (CHAPTER != 13 || test.kind == Kind::program || failure.names_a_choice()) return "";
  if (passes_without(uses_pipelining, test)) return Section{13, "Pipelining"}.heading;
  return passes_without(uses_batching, test) ? Section{13, "Batching"}.heading : "";
}

inline std::string explain_earlier_failure(Failure& failure) {
  const std::string feature = feature_to_blame(failure);
  if (feature.empty()) {
    if (failure.test->section.chapter == CHAPTER) return "";
    return "That test is from chapter " + Value(failure.test->section.chapter).text +
           ". If it used to pass, a later edit broke it.\n";
  }
  if (failure.test->kind != Kind::random) {  // which may just have missed a rare bug this time
    failure.chapter = CHAPTER;
    failure.heading = feature;
  }
  return "That test passes when the setting from this chapter's \"" + feature + "\" is off.\n";
}

// A later chapter's code can break an earlier test, so the report mentions this failure too.
inline Failure failure_of_the_current_chapter() {
  Failure failure = first_failure_in(CHAPTER, Kind::direct);
  if (!failure) failure = first_failure_in(CHAPTER, Kind::unit);
  return failure.names_a_choice() ? Failure{} : failure;
}

inline void print_report(Failure failure) {
  const std::string hint = failure.hint;
  if (is_quick_to_repeat(failure)) add_facts(failure);
  failure.report += hint;
  const bool is_earlier = failure.chapter < CHAPTER || failure.heading.empty();
  std::string notes = is_earlier ? explain_earlier_failure(failure) : "";
  if (failure.chapter < CHAPTER && failure.test->kind == Kind::direct &&
      !failure.did_not_return()) {
    if (const Failure current = failure_of_the_current_chapter()) {
      notes += "This chapter's test \"" + title_of(*current.test) + "\" fails too,\n" +
               "perhaps for the same reason. It is about \"" + current.heading + "\".\n";
    }
  }
  std::printf("\n%s  Reread:   %s\n%s", failure.report.c_str(),
              place_of(failure.chapter, failure.heading).c_str(), notes.c_str());
  // For next_steps.sh.
  const char* target = failure.test->kind == Kind::program ? " program " : " headers ";
  write_file("failure", failure.test->name + (target + Value(failure.chapter).text) + " " +
                            failure.heading + "\n");
}

// The script asks for the tests of the headers first, and then for those of the programs. After a
// crash, it asks for that one test by its name.
inline bool run_tests_if_asked() {
  const char* variable = std::getenv("RAFT_VERIFY_RUN");
  if (variable == nullptr) return true;
  const std::string request = variable;
  unsetenv("RAFT_VERIFY_RUN");  // the tests start this same file as the reader's program
  for (const Test& test : all_tests) {
    if (request == test.name) _exit(run_test(test) ? 1 : 0);
  }
  const bool programs = request == "programs";
  const Failure failure = programs ? first_failure(Kind::program) : first_failure_in_the_headers();
  if (failure) {
    print_report(failure);
  } else if (programs) {
    std::printf("All %zu tests of chapter %d passed.\n", all_tests.size(), CHAPTER);
  }
  std::fflush(stdout);
  _exit(failure ? 1 : 0);
}

}  // namespace chapter_tests
