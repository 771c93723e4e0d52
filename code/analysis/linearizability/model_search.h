#pragma once
/// @file
/// A depth-first search for a linearization under any SequentialModel. Like LinearizationSearch,
/// which is specialized for one key, it never visits a configuration twice.
///
/// An operation is *open* if it has not been executed, and was called no later than the earliest
/// return of any such operation. Only open operations can come next. Four shortcuts narrow the
/// choice without losing a linearization:
/// - A read that gives its recorded result is executed at once, and so is any other operation that
///   the model allows to go first.
/// - Only the open operation that returns first, and those that conflict with it directly or
///   through other open operations, are tried. The rest commute with all of these.
/// - Of several interchangeable operations, only the one that returns first is tried.
/// - An order is abandoned when the model reports a dead end.

#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/linearizability/configurations.h"
#include "analysis/linearizability/linearization_search.h"
#include "analysis/linearizability/sequential_model.h"

namespace raft {

/// One resumable search. Deterministic; not thread-safe.
class ModelSearch {
 public:
  /// `model` must outlive the search, and must not be used by another search.
  explicit ModelSearch(SequentialModel& model, bool shortcuts = true);

  /// Searches until there is a verdict or steps() reaches `limit`. After Verdict::unknown, a call
  /// with a higher limit continues the search.
  Verdict run(std::uint64_t limit);

  /// How many times an operation was executed.
  std::uint64_t steps() const { return steps_; }
  const Configurations& configurations() const { return seen_; }

  /// The first order found that gets furthest through the history's returns.
  const std::vector<std::uint32_t>& best_order() const { return best_order_; }
  /// The operation that returns first among those missing from best_order(). If the verdict is
  /// Verdict::not_linearizable, no order reaches past its return.
  std::uint32_t blocked() const { return ranked_[best_first_].index; }

 private:
  // Operations are ranked by descending return time, with unknown outcomes at the lowest ranks.
  using Rank = std::uint32_t;
  using State = SequentialModel::State;
  struct Ranked : SequentialModel::Summary {
    std::uint32_t index = 0;
  };
  // An executed operation, and what is needed to undo it.
  struct Frame {
    Rank operation = 0;
    Rank first = 0;  // the open operation that returned first
    State state = 0;
    std::size_t admitted = 0;
    std::size_t next_candidate = 0;  // where to continue after undoing it
  };

  bool advance();
  bool execute_without_choice();
  void find_candidates();
  void execute(Rank rank, State after, std::size_t next_candidate);
  void undo();
  void admit();
  void record_progress();

  SequentialModel& model_;
  bool shortcuts_;
  std::vector<Ranked> ranked_;
  std::vector<Rank> by_call_;

  State state_ = 0;
  std::size_t missing_ = 0;   // operations that returned and have not been executed
  std::size_t admitted_ = 0;  // the length of the prefix of by_call_ that is open or executed
  std::vector<Rank> open_;    // ascending, so the last returns first
  std::vector<Rank> ahead_;   // ascending: executed, but returning after open_.back()
  std::vector<Frame> frames_;
  std::size_t next_candidate_ = 0;

  std::vector<Rank> candidates_;
  std::vector<bool> class_is_taken_;
  Configurations seen_;
  std::uint64_t steps_ = 0;

  std::vector<std::uint32_t> best_order_;
  Rank best_first_ = 0;
  std::size_t shared_with_best_ = 0;  // the length of the common prefix of frames_ and best_order_
};

}  // namespace raft
