#pragma once
// Runs each test in a process of its own, so that a crash or an endless loop gets a report too.

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>

#include "framework.h"

namespace chapter_tests {

constexpr int cpu_seconds = 5;      // for each process; a test needs a small fraction of this
constexpr int failure_status = 77;  // of a test that has written its own report

inline int number_from_environment(const char* name, int fallback) {
  const char* setting = std::getenv(name);
  return setting != nullptr ? static_cast<int>(std::strtol(setting, nullptr, 10)) : fallback;
}

// How long we wait for a program. Other work on the machine doesn't count against the CPU limit,
// but it does count here, so this is generous.
inline int timeout_seconds() { return number_from_environment("RAFT_VERIFY_TIMEOUT", 20); }

// Counts naps instead of reading a clock, so a busy or suspended machine gets more time.
struct Timeout {
  int naps_left = 200 * timeout_seconds();

  bool nap() {
    usleep(5000);
    return --naps_left > 0;
  }
};

inline std::string read_file(const std::string& name) {
  std::string text;
  const int file = open(name.c_str(), O_RDONLY);
  std::array<char, 65536> buffer{};
  const ssize_t count = read(file, buffer.data(), buffer.size());
  if (count > 0) text.assign(buffer.data(), static_cast<std::size_t>(count));
  close(file);
  return text;
}

inline void write_file(const std::string& name, const std::string& text) {
  const int file = open(name.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0600);
  const bool written = write(file, text.data(), text.size()) == static_cast<ssize_t>(text.size());
  close(file);
  if (!written) fail("the test's own file " + name, "it can be written", std::strerror(errno));
}

inline void redirect(int descriptor, const std::string& name, int flags) {
  const int file = open(name.c_str(), flags, 0600);
  dup2(file, descriptor);
  close(file);
}

// The end of a long text, with its lines indented to fit a report.
inline std::string excerpt(std::string text) {
  while (text.ends_with('\n')) text.pop_back();
  if (text.empty()) return "(empty)";
  if (text.size() > 900) text = "..." + text.substr(text.size() - 900);
  std::string shown;
  for (const char c : text) {
    if (c == '\n') {
      shown += "\n            ";
    } else {
      shown += static_cast<unsigned char>(c) < ' ' && c != '\t' ? '?' : c;
    }
  }
  return shown;
}

// Why a process ended, from its wait status and its error output.
inline std::string describe_end(int status, const std::string& errors) {
  const std::string printed = errors.empty() ? "" : ", after it printed:\n" + errors;
  if (WIFEXITED(status)) return "an exit with status " + Value(WEXITSTATUS(status)).text + printed;
  if (WTERMSIG(status) == SIGXCPU) {
    return "an endless loop, stopped after " + Value(cpu_seconds).text + " seconds of CPU time";
  }
  if (has(errors, "bad_alloc")) return "no memory left: an endless loop, or a negative size";
  if (has(errors, "< this->size()")) return "a crash: an index is out of range";
  if (has(errors, "_M_is_engaged()")) return "a crash: * or -> on an empty std::optional";
  if (has(errors, "!this->empty()")) return "a crash: front() or back() of an empty container";
  if (has(errors, "map::at")) return "a crash: at() with a key that is not in the map";
  if (WTERMSIG(status) == SIGSEGV) return "a crash: a bad pointer, or endless recursion" + printed;
  return std::string("a crash (") + strsignal(WTERMSIG(status)) + ")" + printed;
}

inline void print_failure(const Test& test, const Value& checked, const Value& expected,
                          const Value& got) {
  std::string name = test.name;
  for (char& c : name) c = c == '_' ? ' ' : c;
  std::printf("\nFAILED: %s\n", name.c_str());
  if (!book_choice.empty()) {
    std::printf("  Choice:   %s\n", excerpt(book_choice).c_str());
    std::printf("            Another design may be correct, but the tests need this one.\n");
  }
  if (const int sequence = number_from_environment("RAFT_VERIFY_SEQUENCE", 0)) {
    std::printf("  Sequence: %d\n", sequence);
  }
  if (!situation.empty()) std::printf("  When:     %s\n", excerpt(situation).c_str());
  std::printf("  Checked:  %s\n", excerpt(checked.text).c_str());
  std::printf("  Expected: %s\n", excerpt(expected.text).c_str());
  std::printf("  Got:      %s\n", excerpt(got.text).c_str());
  std::printf("  Test:     %s:%d\n", test.file, test.line);
  const Section section = section_to_reread.chapter != 0 ? section_to_reread : test.section;
  const std::string page = "CHAPTER_" + Value(section.chapter).text;  // the script sets it
  const char* path = std::getenv(page.c_str());
  const std::string heading = section.heading;
  const std::string place = heading.empty() ? "" : "\"" + heading + "\" in ";
  std::printf("  Reread:   %s%s\n", place.c_str(), path != nullptr ? path : "");
  std::fflush(stdout);
}

// While this is true, only a failure with a `book_choice` is reported.
inline bool reports_only_choices = false;

// In a test's process
inline const Test* running_test = nullptr;
inline int report_output = STDOUT_FILENO;
inline std::set<unsigned> started_programs;  // their process IDs

inline void fail(const Value& checked, const Value& expected, const Value& got) {
  for (const unsigned program : started_programs) {
    kill(static_cast<pid_t>(program), SIGKILL);
    waitpid(static_cast<pid_t>(program), nullptr, 0);
  }
  std::fflush(stdout);
  dup2(report_output, STDOUT_FILENO);
  if (!inconclusive_note.empty()) {
    std::printf("\nNote: %s\n", inconclusive_note.c_str());
    std::fflush(stdout);
    write_file("passed", "yes");
    _exit(0);
  }
  if (reports_only_choices && book_choice.empty()) _exit(1);
  print_failure(*running_test, checked, expected, got);
  _exit(failure_status);
}

// A test with many runs calls this before each, so that a slow machine is no endless loop.
inline void restart_cpu_limit() {
  rlimit cpu{};
  getrlimit(RLIMIT_CPU, &cpu);
  cpu.rlim_cur = static_cast<rlim_t>(std::clock() / CLOCKS_PER_SEC) + cpu_seconds;
  setrlimit(RLIMIT_CPU, &cpu);
}

// Each run has an empty directory. The programs that it starts inherit its limits.
[[noreturn]] inline void run_in_child(const Test& test, const std::string& directory) {
  if (mkdir(directory.c_str(), 0700) != 0 || chdir(directory.c_str()) != 0) _exit(1);
  redirect(STDERR_FILENO, "errors", O_WRONLY | O_CREAT);
  running_test = &test;
  report_output = dup(STDOUT_FILENO);
  redirect(STDOUT_FILENO, "/dev/null", O_WRONLY);  // the code under test may print
  const rlimit memory{rlim_t{1} << 30, rlim_t{1} << 30};
  restart_cpu_limit();
  setrlimit(RLIMIT_AS, &memory);
  std::signal(SIGPIPE, SIG_IGN);
  test.run();
  write_file("passed", "yes");  // the code under test could also exit with status 0
  _exit(0);
}

enum class Outcome { passed, reported, not_reported };

inline Outcome report_no_return(const Test& test, const std::string& reason) {
  if (reports_only_choices) return Outcome::not_reported;
  print_failure(test, "whether the code returns", "it returns", reason);
  return Outcome::reported;
}

inline Outcome run_test(const Test& test) {
  static const pid_t script = getppid();
  static int runs = 0;
  const std::string directory = test.name + Value(++runs).text;
  std::fflush(stdout);
  const pid_t child = fork();
  if (child == 0) run_in_child(test, directory);

  Timeout timeout;
  timeout.naps_left *= test.kind == Kind::random || test.kind == Kind::program ? 10 : 2;
  int status = 0;
  while (child > 0 && waitpid(child, &status, WNOHANG) == 0) {
    if (getppid() != script) kill(-getpid(), SIGKILL);  // the script was killed; end our group
    if (timeout.nap()) continue;
    kill(child, SIGKILL);
    waitpid(child, &status, 0);
    return report_no_return(test, "a hang: it is still waiting");
  }
  if (read_file(directory + "/passed") == "yes") return Outcome::passed;
  if (WIFEXITED(status) && WEXITSTATUS(status) == failure_status) return Outcome::reported;
  return report_no_return(test, describe_end(status, read_file(directory + "/errors")));
}

// proof.py asks for many sequences, with a program that mixes the sequence's number into its seeds.
inline bool passes(const Test& test) {
  int sequences = number_from_environment("RAFT_VERIFY_SEQUENCES", 1);
  if (test.kind == Kind::random) sequences /= 10;                 // each has many runs already
  if (test.kind == Kind::program && CHAPTER >= 6) sequences = 1;  // a server picks its own seed
  for (int sequence = 0; sequence == 0 || sequence < sequences; ++sequence) {
    setenv("RAFT_VERIFY_SEQUENCE", Value(sequence).text.c_str(), 1);
    if (run_test(test) != Outcome::passed) return false;
  }
  return true;
}

// Any other failure is left to the ordinary run, which has a more specific test for it.
inline bool makes_the_books_choices() {
  reports_only_choices = true;
  Outcome outcome = Outcome::passed;
  for (const Test& test : all_tests) {
    if (test.kind == Kind::choice && outcome == Outcome::passed) outcome = run_test(test);
  }
  reports_only_choices = false;
  return outcome != Outcome::reported;
}

// Stops at the first failure, because one mistake usually fails many tests.
inline bool chapter_passes(int chapter, Kind kind) {
  for (const Test& test : all_tests) {
    const Kind runs_as = test.kind == Kind::choice ? Kind::unit : test.kind;
    if (test.section.chapter == chapter && runs_as == kind && !passes(test)) return false;
  }
  return true;
}

// The current chapter comes first, because the mistake is most likely in what was typed last.
inline bool run_tests(int last_chapter, Kind kind) {
  const bool passed = chapter_passes(last_chapter, kind);
  if (!passed && kind == Kind::program) return false;  // another failure could mean another timeout
  for (int chapter = 2; chapter < last_chapter; ++chapter) {
    if (chapter_passes(chapter, kind)) continue;
    std::printf("That test is from chapter %d. If it used to pass, a later edit broke it.\n",
                chapter);
    return false;
  }
  return passed;
}

// The script asks for the tests of the headers first, and then for those of the programs.
inline bool run_tests_if_asked(int chapter) {
  const char* request = std::getenv("RAFT_VERIFY_RUN");
  if (request == nullptr) return true;
  const bool programs = std::string(request) == "programs";
  unsetenv("RAFT_VERIFY_RUN");  // the tests start this same file as the reader's program
  const bool passed = programs ? run_tests(chapter, Kind::program)
                               : makes_the_books_choices() && run_tests(chapter, Kind::unit) &&
                                     run_tests(chapter, Kind::random);
  if (passed && programs) {
    std::printf("All %zu tests of chapter %d passed.\n", all_tests.size(), chapter);
  }
  std::fflush(stdout);
  _exit(passed ? 0 : 1);
}

}  // namespace chapter_tests
