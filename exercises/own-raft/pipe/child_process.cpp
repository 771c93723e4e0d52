#include "child_process.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <mutex>
#include <system_error>
#include <utility>

#include "process_tree.h"

namespace raft {
namespace {

// The supervisor's descriptors after the three standard streams.
constexpr int status_fd = 3, lifeline_fd = 4, first_unused_fd = 5;

std::mutex fork_mutex;    // keeps other threads from creating a pipe during a fork
int highest_pipe_fd = 0;  // so far; guarded by fork_mutex

void close_descriptor(int& descriptor) {
  if (descriptor >= 0) ::close(std::exchange(descriptor, -1));
}

// ---- The supervisor. It is forked from a program with threads, so it must not allocate.
// The functions for signal sets are macros on macOS, so they have no "::".

pid_t shell = -1;  // set only in the supervisor

void keep_only(std::array<int, first_unused_fd> descriptors) {
  // POSIX cannot close all descriptors at once, and their limit may be a billion. It is only the
  // pipes of other ChildProcess objects that must not stay open.
  const int end = highest_pipe_fd + 1024;
  for (int& descriptor : descriptors) descriptor = ::fcntl(descriptor, F_DUPFD, first_unused_fd);
  int number = 0;
  for (const int descriptor : descriptors) ::dup2(descriptor, number++);
  for (; number < end; ++number) ::close(number);
}

[[noreturn]] void run_shell(const char* command) {
  ::setpgid(0, 0);
  ::close(status_fd);
  ::close(lifeline_fd);
  sigset_t none;
  sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  ::execl("/bin/sh", "sh", "-c", command, nullptr);
  ::_exit(127);
}

// The handler of SIGCHLD. It doesn't reap the shell, so that its ID keeps naming its process group.
void report_exit(int) {
  siginfo_t ended{};
  ::waitid(P_PID, static_cast<id_t>(shell), &ended, WEXITED | WNOHANG | WNOWAIT);
  const bool exited = ended.si_code == CLD_EXITED;
  const bool killed = ended.si_code == CLD_KILLED || ended.si_code == CLD_DUMPED;
  if (ended.si_pid != shell || !(exited || killed)) return;
  // The status as waitpid encodes it. musl has no W_EXITCODE.
  const int status = exited ? ended.si_status << 8 : ended.si_status;
  [[maybe_unused]] const ssize_t written = ::write(status_fd, &status, sizeof status);
  ::close(status_fd);  // so that the signal for an orphan doesn't repeat the report
}

// Returns when the other end is closed. SIGCHLD is unblocked only here.
void wait_for_lifeline() {
  sigset_t exits;
  sigemptyset(&exits);
  sigaddset(&exits, SIGCHLD);
  ::sigprocmask(SIG_UNBLOCK, &exits, nullptr);
  char byte = 0;
  // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection): the lock is a forked copy
  [[maybe_unused]] const ssize_t size = ::read(lifeline_fd, &byte, 1);
  ::sigprocmask(SIG_BLOCK, &exits, nullptr);
}

[[noreturn]] void supervise(const char* command) {
  ::setsid();  // a signal to the grader's process group must not end the supervisor
  adopt_orphans();
  struct sigaction on_child_exit = {};
  on_child_exit.sa_handler = report_exit;
  on_child_exit.sa_flags = SA_RESTART | SA_NOCLDSTOP;
  ::sigaction(SIGCHLD, &on_child_exit, nullptr);
  shell = ::fork();
  if (shell == 0) run_shell(command);
  if (shell < 0) ::_exit(1);
  ::setpgid(shell, shell);  // in case we kill the group before the shell gets that far
  for (int stream = 0; stream < status_fd; ++stream) ::close(stream);

  wait_for_lifeline();
  ::kill(-shell, SIGKILL);
  ::kill(shell, SIGKILL);  // it may have left its group
  ::waitpid(shell, nullptr, 0);
  kill_orphans();
  ::_exit(0);
}

}  // namespace

ChildProcess::Pipe::Pipe() {
  const std::lock_guard lock(fork_mutex);
  int ends[2];
  if (::pipe(ends) != 0) {
    throw std::system_error(errno, std::generic_category(), "cannot create a pipe");
  }
  highest_pipe_fd = std::max({highest_pipe_fd, ends[0], ends[1]});
  for (const int end : ends) ::fcntl(end, F_SETFD, FD_CLOEXEC);
  read = ends[0];
  write = ends[1];
}

ChildProcess::Pipe::~Pipe() {
  close_descriptor(read);
  close_descriptor(write);
}

ChildProcess::ChildProcess(const std::string& command) {
  const std::lock_guard lock(fork_mutex);
  // The supervisor starts with all signals blocked, so it never runs one of this program's
  // handlers.
  sigset_t all, before;
  sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &before);
  supervisor_ = ::fork();
  if (supervisor_ == 0) {
    keep_only({input_.read, output_.write, errors_.write, status_.write, lifeline_.read});
    supervise(command.c_str());
  }
  const int reason = errno;
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  if (supervisor_ < 0) {
    throw std::system_error(reason, std::generic_category(), "cannot start a process");
  }
  // input_.read stays open, which rules out SIGPIPE.
  for (int* theirs : {&output_.write, &errors_.write, &status_.write, &lifeline_.read}) {
    close_descriptor(*theirs);
  }
  for (const int ours : {input(), output(), errors(), status()}) ::fcntl(ours, F_SETFL, O_NONBLOCK);
}

ChildProcess::~ChildProcess() {
  close_descriptor(lifeline_.write);
  while (::waitpid(supervisor_, nullptr, 0) < 0 && errno == EINTR) {
  }
}

Usage ChildProcess::usage() const { return usage_below(supervisor_); }

}  // namespace raft
