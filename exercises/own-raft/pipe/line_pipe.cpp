#include "line_pipe.h"

#include <fmt/format.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <map>
#include <utility>

#include "analysis/text/counted.h"
#include "analysis/text/readable.h"
#include "protocol_stranger.h"

namespace raft {
namespace {

constexpr std::size_t mebibyte = std::size_t{1} << 20;
constexpr std::size_t max_reply_mib = 16, max_stderr_mib = 1;
constexpr unsigned startup_factor = 6;
constexpr std::chrono::milliseconds poll_interval{100};

// Returns false at the end of the stream.
bool read_some(int descriptor, std::string& text) {
  char buffer[1 << 16];
  const ssize_t size = ::read(descriptor, buffer, sizeof buffer);
  if (size > 0) text.append(buffer, static_cast<std::size_t>(size));
  return size > 0 || (size < 0 && (errno == EAGAIN || errno == EINTR));
}

// Tabs become spaces, because Java and Go indent their stack traces with them.
std::string escaped_lines(std::string_view text) {
  std::string escaped;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of("\n\t"), text.size());
    escaped += readable(text.substr(0, end));
    escaped += end < text.size() && text[end] == '\t' ? "    " : "\n";
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return escaped;
}

int fatal_signal(int status) {
  constexpr int shell_signal_base = 128;  // a shell reports its child's signal as an exit code
  return WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status) - shell_signal_base;
}

std::string describe_exit(int status) {
  const int signal = fatal_signal(status);
  static const std::map<int, std::string_view> names = {
      {SIGABRT, "ABRT"}, {SIGALRM, "ALRM"}, {SIGBUS, "BUS"},   {SIGFPE, "FPE"},   {SIGHUP, "HUP"},
      {SIGILL, "ILL"},   {SIGINT, "INT"},   {SIGKILL, "KILL"}, {SIGPIPE, "PIPE"}, {SIGQUIT, "QUIT"},
      {SIGSEGV, "SEGV"}, {SIGSYS, "SYS"},   {SIGTERM, "TERM"}, {SIGTRAP, "TRAP"}, {SIGUSR1, "USR1"},
      {SIGUSR2, "USR2"}, {SIGXCPU, "XCPU"}, {SIGXFSZ, "XFSZ"}};
  if (names.contains(signal)) return fmt::format("was killed by SIG{}", names.at(signal));
  if (WIFSIGNALED(status)) return fmt::format("was killed by signal {}", signal);
  return fmt::format("exited with code {}", WEXITSTATUS(status));
}

}  // namespace

LinePipe::LinePipe(PipeSettings settings)
    : settings_(std::move(settings)), child_(settings_.command) {}

LinePipe::~LinePipe() { show_stderr(stderr_.size()); }

std::string LinePipe::exchange(const std::string& line) {
  previous_input_.swap(input_);
  input_.assign(line).push_back('\n');
  stderr_in_step_ = 0;
  std::string_view unsent = input_;
  stopwatch_ = {};
  while (true) {
    const std::size_t searched = stdout_.size();
    const bool running = wait_and_transfer(unsent);
    check_output();
    check_usage();
    if (stdout_.find('\n', searched) != std::string::npos) return take_reply();
    if (!running) fail_on_exit();
  }
}

// Returns false once the program has ended and all its output has been read.
bool LinePipe::wait_and_transfer(std::string_view& unsent) {
  if (!unsent.empty()) {
    const ssize_t written = ::write(child_.input(), unsent.data(), unsent.size());
    if (written > 0) unsent.remove_prefix(static_cast<std::size_t>(written));
  }
  pollfd events[] = {{stdout_open_ ? child_.output() : -1, POLLIN, 0},
                     {stderr_open_ ? child_.errors() : -1, POLLIN, 0},
                     {child_.status(), POLLIN, 0},
                     {unsent.empty() ? -1 : child_.input(), POLLOUT, 0}};
  if (::poll(events, std::size(events), poll_interval.count()) <= 0) return true;
  const bool has_stdout = events[0].revents != 0, has_stderr = events[1].revents != 0;
  if (has_stdout) stdout_open_ = read_some(child_.output(), stdout_);
  if (has_stderr) read_stderr();
  return has_stdout || has_stderr || events[2].revents == 0;
}

void LinePipe::read_stderr() {
  const std::size_t before = stderr_.size();
  stderr_open_ = read_some(child_.errors(), stderr_);
  stderr_in_step_ += stderr_.size() - before;
  const std::size_t newline = stderr_.rfind('\n');
  if (newline != std::string::npos) show_stderr(newline + 1);
  if (stderr_.size() > max_stderr_mib * mebibyte) show_stderr(stderr_.size());
}

void LinePipe::show_stderr(std::size_t size) {
  if (settings_.show_stderr) {
    std::fputs(escaped_lines(std::string_view(stderr_).substr(0, size)).c_str(), stderr);
  }
  stderr_.erase(0, size);
}

void LinePipe::check_output() {
  if (stdout_.size() > max_reply_mib * mebibyte) {
    fail(fmt::format("Your program wrote more than {} MiB to stdout without ending the line. Look "
                     "for an endless loop that prints.",
                     max_reply_mib),
         quoted_line("Output", stdout_));
  }
  if (stderr_in_step_ > max_stderr_mib * mebibyte) {
    fail(
        fmt::format("Your program wrote more than {} MiB to stderr in one step. Look for an "
                    "endless loop that prints.",
                    max_stderr_mib));
  }
}

void LinePipe::check_usage() {
  const Clock::time_point now = Clock::now();
  if (now - sampled_ < poll_interval) return;
  const Usage usage = child_.usage();
  if (usage.resident_bytes > settings_.memory_mib * mebibyte) {
    fail(
        fmt::format("Your program uses more than {} MiB of memory. Look for an endless loop "
                    "that allocates, or for servers that are kept after start replaces them.",
                    settings_.memory_mib));
  }
  // Time during which the grader was suspended doesn't count against the program.
  stopwatch_.add(std::min<Clock::duration>(now - std::exchange(sampled_, now), 2 * poll_interval),
                 usage);
  const unsigned seconds = settings_.reply_seconds * (previous_input_.empty() ? startup_factor : 1);
  if (stopwatch_.time() < std::chrono::seconds(seconds)) return;
  fail(fmt::format("Your program did not reply within {}. Look for an endless loop, and check that "
                   "every input gets a reply that ends with a newline and is flushed.",
                   counted(seconds, "second")),
       stdout_.empty() ? "" : quoted_line("Output so far", stdout_), /*hung=*/true);
}

// A stray line that follows a reply may arrive only after the next input has been sent.
std::string LinePipe::take_reply() {
  const std::size_t end = stdout_.find('\n');
  const std::size_t first = stdout_.find_first_not_of(" \t");
  if (end + 1 == stdout_.size() && stdout_[first] == '{') {
    stdout_.pop_back();
    return std::exchange(stdout_, {});
  }
  const std::string_view output = stdout_;
  const std::string_view rest = output.substr(end + 1);
  std::string details = quoted_line("Output", output.substr(0, end));
  if (!rest.empty()) details += quoted_line("More output", rest.substr(0, rest.find('\n')));
  if (!previous_input_.empty()) {
    previous_input_.pop_back();
    details += quoted_line("Previous input, in case the output came late", previous_input_);
  }
  fail(
      "Your program wrote something other than one reply to stdout. Each input gets exactly one "
      "JSON object on one line. Print everything else to stderr.",
      details);
}

void LinePipe::fail_on_exit() {
  int status = 0;
  if (::read(child_.status(), &status, sizeof status) != sizeof status) {
    fail("The process that runs your program could not start, or was killed.");
  }
  // An endless loop can reach the grader's limit on CPU time just before the one on a reply.
  if (fatal_signal(status) == SIGXCPU) {
    fail("Your program exceeded its limit of CPU time. Look for an endless loop.", "",
         /*hung=*/true);
  }
  constexpr int not_executable = 126, not_found = 127;
  const int code = WIFEXITED(status) && previous_input_.empty() ? WEXITSTATUS(status) : 0;
  if (code == not_found || code == not_executable) {
    throw BadProgram{
        problem_paragraph(code == not_found
                              ? "The command was not found. Check its spelling, and that the "
                                "program is installed. A file in the current directory needs ./ "
                                "before its name."
                              : "The command is not executable. Name its interpreter, as in "
                                "\"python3 raft.py\", or use chmod +x.") +
        quoted_line("Command", settings_.command)};
  }
  fail(fmt::format("Your program {} before it replied. It must keep running until stdin ends. Its "
                   "output on stderr may show the cause.",
                   describe_exit(status)),
       stdout_.empty() ? "" : quoted_line("Output so far", stdout_));
}

void LinePipe::fail(std::string_view problem, const std::string& details, bool hung) const {
  const std::string_view input(input_.data(), input_.size() - 1);
  throw BadProgram{problem_paragraph(problem) + quoted_line("Input", input) + details, hung};
}

}  // namespace raft
