#include "cli/console/demo_comparison.h"

#include <cstddef>
#include <utility>

#include "cli/console/demo_steps.h"
#include "cli/console/exit_code.h"
#include "cli/console/muted_output.h"
#include "cli/console/reader_program.h"
#include "simulation/replace_node_type.h"

namespace raft::demo {
namespace {

// A demo has several runs, and its scenes can share one. The reader's run corresponds to the one
// that has the same inputs for longest.
class ClosestRun {
 public:
  ClosestRun(const Trace& yours, bool crashed) : yours_(yours), crashed_(crashed) {}

  void consider(const Trace& books) {
    if (books.header.node != yours_.header.node || books.header.seed != yours_.header.seed) return;
    if (books.steps.size() <= best_.same_inputs) return;
    RunComparison comparison = reader_program()->compare(yours_, books, crashed_);
    const bool ties = comparison.same_inputs == best_.same_inputs;
    if (comparison.same_inputs < best_.same_inputs || (ties && !unfinished_)) return;
    best_ = std::move(comparison);
    unfinished_ = best_.same_inputs == books.steps.size() && best_.difference;
  }
  const std::optional<FirstDifference>& difference() const { return best_.difference; }

 private:
  const Trace& yours_;
  bool crashed_;
  RunComparison best_;
  bool unfinished_ = false;  // we saw that run only up to the difference
};

}  // namespace

std::optional<FirstDifference> difference_in_demo(const DemoOptions& options, const Trace& yours,
                                                  bool crashed) {
  if (options.demo == nullptr || !can_compare(yours.header.node)) return std::nullopt;
  const NodeType readers_node = **find_node_type(yours.header.node.name);
  const std::optional<NodeType> books_node = with_books_code(readers_node);
  if (!books_node) return std::nullopt;

  ClosestRun closest(yours, crashed);
  const MutedOutput muted(stdout);
  Telling silent({.seed = options.seed});
  replace_node_type(*books_node);
  run_observer() = [&](const Stage& stage) { closest.consider(stage.trace()); };
  const int status = options.demo(silent);
  run_observer() = nullptr;
  replace_node_type(readers_node);
  return status == exit_good ? closest.difference() : std::nullopt;
}

}  // namespace raft::demo
