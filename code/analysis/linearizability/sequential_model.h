#pragma once
/// @file
/// The interface between a data type and ModelSearch: the type's sequential specification, applied
/// to the operations of one history. Operations are identified by their index in that history.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "analysis/linearizability/key_operation.h"

namespace raft {

/// A sequential specification, bound to one history. Not thread-safe.
class SequentialModel {
 public:
  /// A state of the data type; 0 is the initial state. The low 32 bits, together with the set of
  /// executed operations, must determine the whole state.
  using State = std::uint64_t;

  /// When an operation ran, and which parts of the state it uses. Two operations must commute
  /// unless one changes a part that the other observes.
  struct Summary {
    std::uint32_t client = 0;
    std::int64_t called = 0;
    std::optional<std::int64_t> returned = {};  ///< none: the outcome is unknown
    std::uint64_t observes = 0;                 ///< one bit for each part
    std::uint64_t changes = 0;                  ///< one bit for each part
    /// Operations with the same number are interchangeable apart from their times. It must be less
    /// than size().
    std::uint32_t equivalence_class = 0;
  };

  /// Why an operation leads to a dead end.
  struct DeadEnd {
    std::uint32_t reader = 0;  ///< the remaining operation whose result becomes impossible
    std::string reason = {};
  };

  virtual ~SequentialModel() = default;

  /// The number of operations.
  virtual std::size_t size() const = 0;
  virtual Summary summary(std::uint32_t operation) const = 0;
  /// The state after the operation, or none if it would not give its recorded result in `state`.
  /// In that case, `why` receives a sentence without a full stop, unless it is null. The model may
  /// merge states that the operations not yet executed cannot tell apart.
  virtual std::optional<State> apply(State state, std::uint32_t operation, std::string* why) = 0;

  /// Whether no linearization is lost by executing the operation next, provided that it gives its
  /// recorded result in `state`. This holds for reads. Asked only about operations that returned.
  virtual bool can_go_first(State state, std::uint32_t operation) = 0;
  /// Tells the model that the search has executed an operation, or has undone it.
  virtual void set_executed(std::uint32_t operation, bool executed) = 0;
  /// Whether the search can abandon the order in which `operation` has just changed `before` to
  /// `after`. If `why` is not null and a remaining result has become impossible, it is filled in.
  virtual bool is_dead_end(State before, State after, std::uint32_t operation, DeadEnd* why) = 0;

  /// The operation as a row of a timeline.
  virtual KeyOperation describe(std::uint32_t operation) const = 0;
};

}  // namespace raft
