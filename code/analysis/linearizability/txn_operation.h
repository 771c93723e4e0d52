#pragma once
/// @file
/// A transaction over several keys, as a client saw it. It covers Jepsen's read, write and append
/// transactions, and etcd's compare/then/else transactions on single keys.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raft {

/// The value of a key. It is empty if the key does not exist, has one element after an ordinary
/// write, and gains an element with each append.
using TxnValue = std::vector<std::string>;

/// One read or write. A step sees the effects of the earlier steps of its transaction.
struct TxnStep {
  /// What the step does with `value`.
  enum class Kind : std::uint8_t {
    read,    ///< returned it; ignored if the transaction's outcome is unknown
    write,   ///< replaces the key's value with it; an empty value deletes the key
    append,  ///< adds its elements to the end of the key's value
  };
  Kind kind = Kind::read;
  std::string key = {};
  TxnValue value = {};

  friend bool operator==(const TxnStep&, const TxnStep&) = default;
};

/// A condition on the state before the transaction. For a key that does not exist, every
/// comparison of the value is false, and the version and both revisions are 0.
struct TxnCompare {
  /// The property of the key that is compared.
  enum class Target : std::uint8_t {
    value,            ///< compared with `value`, byte by byte
    version,          ///< the number of writes and appends since the key was created
    create_revision,  ///< the revision that created the key
    mod_revision,     ///< the revision that last changed the key
  };
  /// How the property must relate to the operand.
  enum class Relation : std::uint8_t { equal, not_equal, less, greater };

  std::string key = {};
  Target target = Target::value;
  Relation relation = Relation::equal;
  std::string value = {};   ///< the operand for Target::value
  std::int64_t number = 0;  ///< the operand for the other targets

  friend bool operator==(const TxnCompare&, const TxnCompare&) = default;
};

/// A transaction. It atomically runs `success` if all of `compare` hold, and `failure` otherwise.
///
/// The store starts empty, at revision 1. Each transaction that changes a key raises the revision
/// by one; deleting a key that does not exist is not a change.
struct TxnOperation {
  std::uint32_t client = 0;
  std::int64_t called = 0;  ///< in any unit, the same for the whole history
  /// Not before `called`. None: the transaction may take effect at any time after its call, or
  /// never. Leave out of the history any transaction that is known to have had no effect.
  std::optional<std::int64_t> returned = {};
  std::vector<TxnCompare> compare = {};
  std::vector<TxnStep> success = {};
  std::vector<TxnStep> failure = {};
  bool succeeded = true;  ///< whether `success` ran; ignored if the outcome is unknown
  /// The store's revision after the transaction, if the response reported it.
  std::optional<std::int64_t> revision = {};

  friend bool operator==(const TxnOperation&, const TxnOperation&) = default;
};

/// The steps that may have run: the branch that was taken, or both if the outcome is unknown.
std::vector<const TxnStep*> possible_steps(const TxnOperation& transaction);

/// Whether the transaction's result depends on the store's revision, and so on every key.
bool uses_revisions(const TxnOperation& transaction);

/// A value for messages: `nil`, `1`, or `[1 2 3]`. Long lists are shortened at the front.
std::string txn_text(const TxnValue& value);
/// A condition for messages: `x = 1`, or `version(x) > 0`.
std::string txn_text(const TxnCompare& compare);
/// A transaction for messages: `r x=1, w y=2`, or `if x = 1 then w x=2 else r x`.
std::string txn_text(const TxnOperation& transaction);

}  // namespace raft
