#include "tools/cli/mine/decisive_condition.h"

#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <exception>

namespace raft::mine {
namespace {

constexpr std::size_t max_trials = 100;

// A trial's exit status is the first of these plus the number of remaining differences. The
// reader's code could exit too, but hardly with such a status.
constexpr int first_success_status = 100;
constexpr int max_counted_differences = 20;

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

// Servers in different terms or roles are not compared any further.
bool hides_others(const Difference& difference) {
  return difference.name == "current_term" || difference.name == "role";
}

int trial_status(const DifferingStep& step, const Difference& wanted, std::size_t statement) {
  const ServerState before = step.yours.state();
  const Outcome books = log_statements(step.books, step.input).outcome;
  const Outcome yours = run_with_negation(step.yours, step.input, statement);
  int remaining = 0;
  for (const Difference& found : compare_step({step.input, step.timing, before, yours, books})) {
    if (found.name == wanted.name) return EXIT_FAILURE;
    const auto was_harmful = [&](const Difference& original) {
      return original.name == found.name && original.concern <= Concern::progress;
    };
    if (std::ranges::any_of(step.differences, was_harmful)) {
      ++remaining;
      continue;
    }
    const bool is_new = !std::ranges::contains(step.differences, found.name, &Difference::name);
    const bool may_have_been_hidden = std::ranges::any_of(step.differences, hides_others);
    if (found.concern <= Concern::progress || hides_others(found)) return EXIT_FAILURE;
    if (is_new && !may_have_been_hidden) return EXIT_FAILURE;
  }
  return first_success_status + std::min(remaining, max_counted_differences);
}

std::optional<DecisiveCondition> try_negation(const DifferingStep& step, const Difference& wanted,
                                              std::size_t statement) {
  const pid_t child = ::fork();
  if (child < 0) return std::nullopt;
  if (child == 0) {
    prepare_trial_process();
    // NOLINTNEXTLINE(bugprone-exception-escape): the child must end, not unwind into the caller
    [&]() noexcept { ::_exit(trial_status(step, wanted, statement)); }();
  }
  int status = 0;
  while (::waitpid(child, &status, 0) < 0) {
    if (errno != EINTR) return std::nullopt;
  }
  const int remaining = WIFEXITED(status) ? WEXITSTATUS(status) - first_success_status : -1;
  if (remaining < 0 || remaining > max_counted_differences) return std::nullopt;
  return DecisiveCondition{statement, static_cast<std::size_t>(remaining)};
}

}  // namespace

std::optional<DecisiveCondition> find_decisive_condition(
    const DifferingStep& step, const Difference& difference, const StatementLog& log,
    const std::function<bool(std::size_t)>& is_candidate) {
  std::optional<DecisiveCondition> best;
  std::size_t trials = 0;
  for (std::size_t i = log.statements.size(); i-- > 0 && trials < max_trials;) {
    const StatementLog::Statement& statement = log.statements[i];
    if (!statement.can_be_negated || log.is_query(statement.call) || !is_candidate(i)) continue;
    ++trials;
    const std::optional<DecisiveCondition> found = try_negation(step, difference, i);
    if (found && (!best || found->other_differences < best->other_differences)) best = found;
    if (best && best->other_differences == 0) break;
  }
  return best;
}

}  // namespace raft::mine
