#pragma once
/// @file
/// The sequential specification of a store with transactions (linearizability/txn_operation.h).
///
/// A state is the ID of an interned binary tree with one leaf per key, so a write costs
/// O(log keys) and states compare as numbers. The model adds four shortcuts to ModelSearch:
/// - Values that no remaining transaction reads, even as the prefix of a list, are merged into one.
/// - A transaction goes first if no other will read the values that it overwrites or writes.
/// - An order is a dead end once a remaining read can no longer see its value.
/// - A transaction of unknown outcome is not executed if it would leave only unread values.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/linearizability/pair_table.h"
#include "analysis/linearizability/sequential_model.h"
#include "analysis/linearizability/txn_operation.h"

namespace raft {

/// A transactional store, bound to one history.
class TxnModel final : public SequentialModel {
 public:
  /// The transactions must outlive the model. Unless `exact` is set, unread values are merged, and
  /// the model must not be asked for reasons.
  explicit TxnModel(std::vector<const TxnOperation*> transactions, bool exact = false);

  std::size_t size() const override { return transactions_.size(); }
  Summary summary(std::uint32_t operation) const override;
  std::optional<State> apply(State state, std::uint32_t operation, std::string* why) override;
  bool can_go_first(State state, std::uint32_t operation) override;
  void set_executed(std::uint32_t operation, bool executed) override;
  bool is_dead_end(State before, State after, std::uint32_t operation, DeadEnd* why) override;
  KeyOperation describe(std::uint32_t operation) const override;

 private:
  using Id = PairTable::Id;
  // A value is a node of lists_: the pair of its prefix and its last element. Keys are numbered
  // from 1, and a key's number is also the node of its empty value. Leaf 0 counts the revisions.
  static constexpr Id unread = ~Id{0};

  // How the history uses a key.
  struct Key {
    std::string_view name = {};
    bool written = false;
    bool appended = false;
    bool compared = false;
    bool exact = false;           // its values are ordered, so unread ones differ too
    bool versioned = false;       // its version or one of its revisions is compared
    std::uint32_t observers = 0;  // reads and comparisons of the remaining transactions
  };
  struct Cell {
    Id value = 0;
    Id version = 0;
    Id create_revision = 0;
    Id mod_revision = 0;
  };
  struct Access {
    Id key = 0;
    Id value = 0;
  };
  struct Step : Access {
    TxnStep::Kind kind = TxnStep::Kind::read;
    std::vector<Id> appended = {};
  };
  // A transaction with its texts replaced by IDs.
  struct Encoded {
    std::vector<Access> compares = {};
    std::vector<Step> success = {};
    std::vector<Step> failure = {};
    std::vector<Access> needs = {};    // values that it saw
    std::vector<Access> updates = {};  // writes that may have run; an append has the value `unread`
  };
  // Counts of the remaining transactions, for one value that is read.
  struct Demand {
    std::uint32_t readers = 0;
    std::uint32_t prefix_readers = 0;  // of this value or one that starts with it
    std::uint32_t writers = 0;
  };

  void classify_keys();
  void encode_reads(std::uint32_t operation);
  void encode_steps(std::uint32_t operation);
  Id element_id(std::string_view element);
  Id extended(Id list, Id element, bool exact);
  Id value_id(Id key, const TxnValue& value, bool exact);
  TxnValue value_of(Id list) const;

  Id leaf(Id tree, Id position) const;
  Id with_leaf(Id tree, Id position, Id leaf, int height);
  Cell cell(Id tree, Id key) const;
  Id with_cell(Id tree, Id key, Cell cell);

  bool holds(Id tree, const TxnCompare& compare, Access operand) const;
  static Id counter_of(const Cell& cell, TxnCompare::Target target);
  bool update(Cell& cell, const Step& step, Id revision);
  void count_reads(const Encoded& encoded, bool remaining);
  Id merge_unread_values(Id tree, const Encoded& encoded);
  Demand demand(Id value) const { return value < demand_.size() ? demand_[value] : Demand{}; }
  bool loses_a_value(Id key, Id before, Id after) const;

  std::string subject(std::uint32_t operation) const;
  std::string wrong_read(std::uint32_t operation, Access read, Id actual) const;
  std::string wrong_branch(Id tree, std::uint32_t operation) const;
  DeadEnd lost_value(std::uint32_t operation, Id key, Id before, Id after) const;

  std::vector<const TxnOperation*> transactions_;
  std::vector<Encoded> encoded_;
  std::vector<bool> executed_;
  bool exact_;
  bool uses_revisions_ = false;

  std::map<std::string_view, Id> key_ids_;
  std::vector<Key> keys_;
  std::map<std::string_view, Id> element_ids_;
  std::vector<std::string_view> elements_;
  PairTable lists_;
  std::vector<Demand> demand_;  // values that are read have the lowest IDs
  PairTable trees_;
  int height_ = 0;
};

}  // namespace raft
