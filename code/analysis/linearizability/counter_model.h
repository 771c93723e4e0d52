#pragma once
/// @file
/// Checks histories of counters: adds that return no sum, and reads.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/linearizability/linearizability.h"
#include "analysis/linearizability/sequential_model.h"

namespace raft {

/// Checks that each key behaves as a linearizable counter. A counter starts at 0, and wraps around
/// like a signed 64-bit integer. Deterministic and thread-safe.
/// @param operations  each a Verb::add with a decimal `value`, whose result is ignored, or a
///                    Verb::get with a decimal `result`; anything else aborts the program
/// @param limit       the verdict is unknown after this many search steps
Linearizability check_counter(const std::vector<KeyOperation>& operations,
                              std::uint64_t limit = usual_search_limit);

/// The sequential specification of one counter. The state is its value.
class CounterModel final : public SequentialModel {
 public:
  /// The operations are as for check_counter(), all on one key. They must outlive the model.
  explicit CounterModel(std::vector<const KeyOperation*> operations);

  /// A violation that needs no search: a read outside the range that the adds allow, or two reads
  /// that show a decrease although no add is negative. O(n log n).
  std::optional<ImpossibleWindow> obvious_violation() const;

  std::size_t size() const override { return operations_.size(); }
  Summary summary(std::uint32_t operation) const override;
  std::optional<State> apply(State state, std::uint32_t operation, std::string* why) override;
  bool can_go_first(State, std::uint32_t operation) override { return !is_add(operation); }
  void set_executed(std::uint32_t operation, bool executed) override;
  bool is_dead_end(State before, State after, std::uint32_t operation, DeadEnd* why) override;
  KeyOperation describe(std::uint32_t operation) const override;

 private:
  bool is_add(std::uint32_t operation) const { return operations_[operation]->verb == Verb::add; }
  std::string read_text(std::uint32_t operation) const;
  ImpossibleWindow window_of(const std::vector<std::uint32_t>& reads,
                             const std::string& objection) const;

  std::vector<const KeyOperation*> operations_;
  std::vector<std::int64_t> numbers_;                // what each operation adds or reads
  std::map<std::int64_t, std::uint32_t> first_add_;  // by amount
  std::set<std::pair<std::int64_t, std::uint32_t>> remaining_reads_;  // value and operation
  bool may_overflow_ = false;
  bool never_decreases_ = true;
};

}  // namespace raft
