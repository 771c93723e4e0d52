#include "tools/cli/mine/trial_process.h"

#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <exception>

namespace raft::mine {
namespace {

// The program's own handlers would report a trial's crash as the reader's.
void prepare_trial_process() {
  for (const int signal : {SIGABRT, SIGALRM, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTRAP, SIGVTALRM}) {
    static_cast<void>(std::signal(signal, SIG_DFL));
  }
  std::set_terminate([] { ::_exit(EXIT_FAILURE); });
  ::close(STDOUT_FILENO);
  ::close(STDERR_FILENO);
  const itimerval cpu_limit{.it_interval = {}, .it_value = {.tv_sec = 1, .tv_usec = 0}};
  ::setitimer(ITIMER_VIRTUAL, &cpu_limit, nullptr);
  ::alarm(20);
}

}  // namespace

std::optional<int> run_trial(const std::function<int()>& trial) {
  const pid_t child = ::fork();
  if (child < 0) return std::nullopt;
  if (child == 0) {
    prepare_trial_process();
    // NOLINTNEXTLINE(bugprone-exception-escape): the child must end, not unwind into the caller
    [&]() noexcept { ::_exit(trial()); }();
  }
  int status = 0;
  while (::waitpid(child, &status, 0) < 0) {
    if (errno != EINTR) return std::nullopt;
  }
  return WIFEXITED(status) ? std::optional(WEXITSTATUS(status)) : std::nullopt;
}

}  // namespace raft::mine
