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

inline std::string title_of(const Test& test) {
  std::string title = test.name;
  for (char& c : title) c = c == '_' ? ' ' : c;
  return title;
}

inline std::string report_line(const char* label, const std::string& text) {
  return label + excerpt(text) + "\n";
}

inline std::string report_of(const Test& test, const Value& checked, const Value& expected,
                             const Value& got) {
  std::string report = "FAILED: " + title_of(test) + "\n";
  if (!book_choice.empty()) {
    report += report_line("  Choice:   ", book_choice);
    report += "            Another design may be correct, but the tests need this one.\n";
  }
  if (const int sequence = number_from_environment("RAFT_VERIFY_SEQUENCE", 0)) {
    report += report_line("  Sequence: ", Value(sequence).text);
  }
  if (!situation.empty()) report += report_line("  When:     ", situation);
  if (!facts.empty()) report += report_line("  Facts:    ", facts);
  report += report_line("  Checked:  ", checked.text);
  report += report_line("  Expected: ", expected.text);
  report += report_line("  Got:      ", got.text);
  return report + "  Test:     " + test.file + ":" + Value(test.line).text + "\n";
}

// A failed test is repeated with these off, to learn whether chapter 13's code is to blame.
inline bool uses_batching = true;
inline bool uses_pipelining = true;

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
  const Section section =
      section_to_reread.chapter != 0 ? section_to_reread : running_test->section;
  write_file("section", Value(section.chapter).text + " " + section.heading);
  write_file("choice", book_choice);
  write_file("report", report_of(*running_test, checked, expected, got));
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

struct Failure {
  const Test* test = nullptr;  // null if nothing failed
  std::string report = {};
  int chapter = 0;  // with the heading, the section to reread
  std::string heading = {};
  std::string choice = {};  // the book's, if another design could fail the test too
  std::string hint = {};    // lines that follow the report

  explicit operator bool() const { return test != nullptr; }
  bool names_a_choice() const { return !choice.empty(); }
  bool did_not_return() const { return has(report, "\n  Expected: it returns\n"); }
};

inline Failure no_return(const Test& test, const std::string& reason) {
  return {&test, report_of(test, "whether the code returns", "it returns", reason),
          test.section.chapter, test.section.heading};
}

inline Failure run_test(const Test& test) {
  static const pid_t script = getppid();
  static int runs = 0;
  const std::string directory = "test" + Value(getpid()).text + "-" + Value(++runs).text;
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
    return no_return(test, "a hang: it is still waiting");
  }
  if (read_file(directory + "/passed") == "yes") return {};
  if (!WIFEXITED(status) || WEXITSTATUS(status) != failure_status) {
    return no_return(test, describe_end(status, read_file(directory + "/errors")));
  }
  const std::string section = read_file(directory + "/section");
  return {&test, read_file(directory + "/report"),
          static_cast<int>(std::strtol(section.c_str(), nullptr, 10)),
          section.substr(section.find(' ') + 1), read_file(directory + "/choice")};
}

}  // namespace chapter_tests
