#include "tools/cli/mine/compare/guarded_run.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <new>
#include <span>
#include <type_traits>

#include "tools/cli/mine/trial_process.h"

namespace raft::mine {
namespace {

constexpr std::size_t max_marks = 30'000;  // each adds at most one statement or call

// Unlike an array of elements, this touches only the pages that it fills.
template <class Element>
class SharedList {
 public:
  static_assert(std::is_trivially_copyable_v<Element>);

  void store(const std::vector<Element>& elements) {
    const auto bytes = std::as_bytes(std::span(elements));
    std::ranges::copy(bytes, bytes_.begin());
    size_ = elements.size();
  }
  std::vector<Element> load() const {
    std::vector<Element> elements(size_);
    const auto bytes = std::as_writable_bytes(std::span(elements));
    std::copy_n(bytes_.begin(), bytes.size(), bytes.begin());
    return elements;
  }

 private:
  std::size_t size_ = 0;
  std::array<std::byte, max_marks * sizeof(Element)> bytes_;
};

// What the child processes leave for their parent. After a fork, the pointers to functions are
// valid in both.
struct SharedLog {
  std::size_t marks = 0;
  bool has_returned = false;
  std::optional<std::size_t> verdict;
  SharedList<StatementLog::Statement> statements;
  SharedList<StatementLog::Call> calls;
};

}  // namespace

// A crash gives no warning. So one run counts the marks, and a second stops at the last of them.
GuardedRun guarded_run(const ServerCopy& server, const ServerInput& input,
                       const std::vector<std::size_t>& negated, const JudgeOutcome& judge) {
  void* memory =
      ::mmap(nullptr, sizeof(SharedLog), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) return {};
  const auto unmap = [](SharedLog* log) { ::munmap(log, sizeof(SharedLog)); };
  const std::unique_ptr<SharedLog, decltype(unmap)> shared(new (memory) SharedLog);

  run_trial([&] {
    const Outcome outcome = run_with_negations(server, input, negated, [&](const StatementLog&) {
      if (++shared->marks == max_marks) ::_exit(EXIT_FAILURE);
    });
    shared->has_returned = true;
    if (judge) shared->verdict = judge(outcome);
    return EXIT_SUCCESS;
  });
  if (shared->has_returned) return {.has_returned = true, .verdict = shared->verdict};

  run_trial([&] {
    std::size_t marks = 0;
    run_with_negations(server, input, negated, [&](const StatementLog& log) {
      if (++marks < shared->marks) return;
      shared->statements.store(log.statements);
      shared->calls.store(log.calls);
      ::_exit(EXIT_SUCCESS);
    });
    return EXIT_FAILURE;
  });
  GuardedRun run{.is_cut_short = shared->marks == max_marks};
  run.log.statements = shared->statements.load();
  run.log.calls = shared->calls.load();
  return run;
}

}  // namespace raft::mine
