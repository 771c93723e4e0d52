#include "analysis/linearizability/txn_model.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <compare>
#include <utility>

#include "analysis/linearizability/model_explanation.h"

namespace raft {

TxnModel::TxnModel(std::vector<const TxnOperation*> transactions, bool exact)
    : transactions_(std::move(transactions)),
      encoded_(size()),
      executed_(size()),
      exact_(exact),
      keys_(1) {
  classify_keys();
  for (Key& key : keys_) key.exact |= exact;
  height_ = static_cast<int>(std::bit_width(keys_.size() - 1));
  for (std::uint32_t index = 0; index < size(); ++index) encode_reads(index);
  demand_.resize(lists_.size());
  for (std::uint32_t index = 0; index < size(); ++index) {
    encode_steps(index);
    set_executed(index, false);
  }
}

// ---- encoding

void TxnModel::classify_keys() {
  const auto key_named = [&](std::string_view name) -> Key& {
    const auto [found, is_new] = key_ids_.emplace(name, static_cast<Id>(keys_.size()));
    if (is_new) keys_.push_back({.name = name});
    lists_.intern(0, found->second);
    return keys_[found->second];
  };
  for (const TxnOperation* transaction : transactions_) {
    uses_revisions_ |= uses_revisions(*transaction);
    for (const TxnCompare& compare : transaction->compare) {
      Key& key = key_named(compare.key);
      key.compared = true;
      key.versioned |= compare.target != TxnCompare::Target::value;
      key.exact |= compare.target == TxnCompare::Target::value &&
                   (compare.relation == TxnCompare::Relation::less ||
                    compare.relation == TxnCompare::Relation::greater);
    }
    for (const TxnStep* step : possible_steps(*transaction)) {
      Key& key = key_named(step->key);
      key.written |= step->kind == TxnStep::Kind::write;
      key.appended |= step->kind == TxnStep::Kind::append;
    }
  }
}

void TxnModel::encode_reads(std::uint32_t operation) {
  const TxnOperation& transaction = *transactions_[operation];
  Encoded& encoded = encoded_[operation];
  for (const TxnCompare& compare : transaction.compare) {
    const Id key = key_ids_.at(compare.key);
    encoded.compares.push_back({key});
    if (compare.target != TxnCompare::Target::value) continue;
    encoded.compares.back().value = extended(key, element_id(compare.value), true);
    if (transaction.returned && transaction.succeeded &&
        compare.relation == TxnCompare::Relation::equal) {
      encoded.needs.push_back(encoded.compares.back());
    }
  }
  if (!transaction.returned) return;
  for (const TxnStep* step : possible_steps(transaction)) {
    if (step->kind != TxnStep::Kind::read) continue;
    const Id key = key_ids_.at(step->key);
    encoded.needs.push_back({key, value_id(key, step->value, true)});
  }
}

void TxnModel::encode_steps(std::uint32_t operation) {
  const TxnOperation& transaction = *transactions_[operation];
  Encoded& encoded = encoded_[operation];
  const auto encode = [&](const std::vector<TxnStep>& steps, std::vector<Step>& branch) {
    for (const TxnStep& step : steps) {
      if (step.kind == TxnStep::Kind::read && !transaction.returned) continue;
      const Id key = key_ids_.at(step.key);
      Step& added = branch.emplace_back(Step{{key, unread}, step.kind});
      if (step.kind == TxnStep::Kind::append) {
        for (const std::string& element : step.value) added.appended.push_back(element_id(element));
      } else {
        added.value = value_id(key, step.value, keys_[key].exact);
      }
      if (step.kind != TxnStep::Kind::read) encoded.updates.push_back({key, added.value});
    }
  };
  if (!transaction.returned || transaction.succeeded) encode(transaction.success, encoded.success);
  if (!transaction.returned || !transaction.succeeded) encode(transaction.failure, encoded.failure);
}

TxnModel::Id TxnModel::element_id(std::string_view element) {
  const auto [found, is_new] = element_ids_.emplace(element, static_cast<Id>(elements_.size()));
  if (is_new) elements_.push_back(element);
  return found->second;
}

TxnModel::Id TxnModel::extended(Id list, Id element, bool exact) {
  return exact ? lists_.intern(list, element) : lists_.find(list, element).value_or(unread);
}

TxnModel::Id TxnModel::value_id(Id key, const TxnValue& value, bool exact) {
  Id list = key;
  for (const std::string& element : value) list = extended(list, element_id(element), exact);
  return list;
}

TxnValue TxnModel::value_of(Id list) const {
  TxnValue value;
  for (; list >= keys_.size(); list = lists_[list].first) {
    value.emplace_back(elements_[lists_[list].second]);
  }
  std::ranges::reverse(value);
  return value;
}

// ---- states

TxnModel::Id TxnModel::leaf(Id tree, Id position) const {
  for (int bit = height_ - 1; bit >= 0; --bit) {
    tree = (position >> bit & 1) == 0 ? trees_[tree].first : trees_[tree].second;
  }
  return tree;
}

TxnModel::Id TxnModel::with_leaf(Id tree, Id position, Id leaf, int height) {
  if (height == 0) return leaf;
  auto [left, right] = trees_[tree];
  Id& child = (position >> (height - 1) & 1) == 0 ? left : right;
  child = with_leaf(child, position, leaf, height - 1);
  return trees_.intern(left, right);
}

// Leaf value 0 is a key that does not exist. Only keys that need them store the three counters.
TxnModel::Cell TxnModel::cell(Id tree, Id key) const {
  const Id stored = leaf(tree, key);
  if (stored == 0) return {.value = key};
  if (!keys_[key].versioned) return {.value = stored};
  const auto [value, version] = trees_[trees_[stored].first];
  const auto [create_revision, mod_revision] = trees_[trees_[stored].second];
  return {value, version, create_revision, mod_revision};
}

TxnModel::Id TxnModel::with_cell(Id tree, Id key, Cell cell) {
  Id stored = cell.value == key ? 0 : cell.value;
  if (stored != 0 && keys_[key].versioned) {
    const Id contents = trees_.intern(cell.value, cell.version);
    stored = trees_.intern(contents, trees_.intern(cell.create_revision, cell.mod_revision));
  }
  return with_leaf(tree, key, stored, height_);
}

// ---- the specification

bool TxnModel::holds(Id tree, const TxnCompare& compare, Access operand) const {
  using Relation = TxnCompare::Relation;
  const Cell found = cell(tree, operand.key);
  std::strong_ordering order = found.value <=> operand.value;
  if (compare.target != TxnCompare::Target::value) {
    order = std::int64_t{counter_of(found, compare.target)} <=> compare.number;
  } else if (found.value == operand.key) {
    return false;
  } else if (compare.relation == Relation::less || compare.relation == Relation::greater) {
    order = value_of(found.value) <=> TxnValue{compare.value};
  }
  if (compare.relation == Relation::equal) return std::is_eq(order);
  if (compare.relation == Relation::not_equal) return std::is_neq(order);
  return compare.relation == Relation::less ? std::is_lt(order) : std::is_gt(order);
}

TxnModel::Id TxnModel::counter_of(const Cell& cell, TxnCompare::Target target) {
  if (target == TxnCompare::Target::version) return cell.version;
  return target == TxnCompare::Target::create_revision ? cell.create_revision : cell.mod_revision;
}

// Applies a write or an append. Returns whether it counts as a change.
bool TxnModel::update(Cell& cell, const Step& step, Id revision) {
  const bool existed = cell.value != step.key;
  if (step.kind == TxnStep::Kind::write) cell.value = step.value;
  for (const Id element : step.appended) {
    cell.value = extended(cell.value, element, keys_[step.key].exact);
  }
  ++cell.version;
  if (!existed) cell.create_revision = revision;
  cell.mod_revision = revision;
  return existed || cell.value != step.key;
}

std::optional<SequentialModel::State> TxnModel::apply(State state, std::uint32_t operation,
                                                      std::string* why) {
  const TxnOperation& transaction = *transactions_[operation];
  const Encoded& encoded = encoded_[operation];
  auto tree = static_cast<Id>(state);
  bool succeeds = true;
  for (std::size_t i = 0; succeeds && i < encoded.compares.size(); ++i) {
    succeeds = holds(tree, transaction.compare[i], encoded.compares[i]);
  }
  if (transaction.returned && succeeds != transaction.succeeded) {
    if (why) *why = wrong_branch(tree, operation);
    return std::nullopt;
  }

  const Id revision = uses_revisions_ ? leaf(tree, 0) + 1 : 0;
  const Id next_revision = uses_revisions_ ? revision + 1 : 0;
  bool changed = false;
  for (const Step& step : succeeds ? encoded.success : encoded.failure) {
    Cell found = cell(tree, step.key);
    if (step.kind != TxnStep::Kind::read) {
      changed |= update(found, step, next_revision);
      tree = with_cell(tree, step.key, found);
    } else if (found.value != step.value) {
      if (why) *why = wrong_read(operation, step, found.value);
      return std::nullopt;
    }
  }
  const Id reached = changed ? next_revision : revision;
  if (transaction.returned && transaction.revision && *transaction.revision != reached) {
    if (why) {
      *why = fmt::format("{} reported revision {}, but the revision was {}", subject(operation),
                         *transaction.revision, reached);
    }
    return std::nullopt;
  }
  if (uses_revisions_) return changed ? with_leaf(tree, 0, revision, height_) : tree;
  return exact_ ? tree : merge_unread_values(tree, encoded);
}

SequentialModel::Summary TxnModel::summary(std::uint32_t operation) const {
  const TxnOperation& transaction = *transactions_[operation];
  const Encoded& encoded = encoded_[operation];
  const auto bits_of = [](const std::vector<Access>& accesses) {
    std::uint64_t bits = 0;
    for (const Access& access : accesses) bits |= std::uint64_t{1} << access.key % 64;
    return bits;
  };
  Summary summary{transaction.client, transaction.called, transaction.returned};
  summary.changes = bits_of(encoded.updates);
  // Writes to one key do not commute, so a write also counts as observing its key.
  summary.observes = summary.changes | bits_of(encoded.compares) | bits_of(encoded.needs);
  if (uses_revisions_) summary.observes = ~std::uint64_t{0};
  summary.equivalence_class = operation;
  return summary;
}

// ---- shortcuts

void TxnModel::count_reads(const Encoded& encoded, bool remaining) {
  const auto count = [remaining](std::uint32_t& number) { remaining ? ++number : --number; };
  for (const Access& compare : encoded.compares) count(keys_[compare.key].observers);
  for (const Access& need : encoded.needs) {
    count(keys_[need.key].observers);
    count(demand_[need.value].readers);
  }
}

// Without this, each key that is no longer used would multiply the states by its possible values.
TxnModel::Id TxnModel::merge_unread_values(Id tree, const Encoded& encoded) {
  count_reads(encoded, false);
  for (const auto* accesses : {&encoded.compares, &encoded.needs, &encoded.updates}) {
    for (const Access& access : *accesses) {
      const Key& key = keys_[access.key];
      const bool matters =
          key.compared || key.appended || demand(cell(tree, access.key).value).readers > 0;
      if (key.observers == 0 || !matters) tree = with_cell(tree, access.key, {.value = unread});
    }
  }
  count_reads(encoded, true);
  return tree;
}

bool TxnModel::can_go_first(State state, std::uint32_t operation) {
  const Encoded& encoded = encoded_[operation];
  count_reads(encoded, false);
  const bool unnoticed = std::ranges::none_of(encoded.updates, [&](const Access& write) {
    const Key& key = keys_[write.key];
    return uses_revisions_ || key.compared || key.appended || demand(write.value).readers > 0 ||
           demand(cell(static_cast<Id>(state), write.key).value).readers > 0;
  });
  count_reads(encoded, true);
  return unnoticed;
}

void TxnModel::set_executed(std::uint32_t operation, bool executed) {
  executed_[operation] = executed;
  const auto count = [executed](std::uint32_t& remaining) { executed ? --remaining : ++remaining; };
  count_reads(encoded_[operation], !executed);
  for (const Access& need : encoded_[operation].needs) {
    if (keys_[need.key].written) continue;
    for (Id list = need.value; list != 0; list = lists_[list].first) {
      count(demand_[list].prefix_readers);
    }
  }
  for (const Access& write : encoded_[operation].updates) {
    if (write.value < demand_.size()) count(demand_[write.value].writers);
  }
}

bool TxnModel::loses_a_value(Id key, Id before, Id after) const {
  // A list that only grows must be a prefix of every value that is still to be read.
  if (!keys_[key].written) return demand(after).prefix_readers != demand(key).prefix_readers;
  if (keys_[key].appended) return false;
  return before != after && demand(before).readers > 0 && demand(before).writers == 0;
}

bool TxnModel::is_dead_end(State before, State after, std::uint32_t operation, DeadEnd* why) {
  bool matters = transactions_[operation]->returned || uses_revisions_;
  for (const Access& write : encoded_[operation].updates) {
    const Id old_value = cell(static_cast<Id>(before), write.key).value;
    const Id new_value = cell(static_cast<Id>(after), write.key).value;
    if (loses_a_value(write.key, old_value, new_value)) {
      if (why) *why = lost_value(operation, write.key, old_value, new_value);
      return true;
    }
    const Key& key = keys_[write.key];
    const bool is_read = key.appended ? new_value < demand_.size() : demand(new_value).readers > 0;
    matters |= key.compared || (new_value != old_value && is_read);
  }
  return !matters;
}

// ---- messages

KeyOperation TxnModel::describe(std::uint32_t operation) const {
  const TxnOperation& transaction = *transactions_[operation];
  std::string result = !transaction.succeeded        ? "else"
                       : transaction.compare.empty() ? "ok"
                                                     : "then";
  if (transaction.revision) result += fmt::format(", revision {}", *transaction.revision);
  return {.client = transaction.client,
          .verb = Verb::nonsense,  // printed verbatim
          .value = txn_text(transaction),
          .called = transaction.called,
          .returned = transaction.returned,
          .result = result};
}

std::string TxnModel::subject(std::uint32_t operation) const {
  return fmt::format("the transaction of client {} at {}", transactions_[operation]->client,
                     interval_text(summary(operation)));
}

std::string TxnModel::wrong_read(std::uint32_t operation, Access read, Id actual) const {
  const TxnValue seen = value_of(read.value);
  const TxnValue stored = value_of(actual);
  std::string text = fmt::format("{0} read {1}={2}, but {1} was {3}", subject(operation),
                                 keys_[read.key].name, txn_text(seen), txn_text(stored));
  // Long lists are shortened, which may hide the difference.
  const auto [one, other] = std::ranges::mismatch(seen, stored);
  if (one == seen.end() || other == stored.end() || seen.size() < 2) return text;
  return text + fmt::format(" (element {} is {} instead of {})", one - seen.begin() + 1,
                            txn_text(TxnValue{*one}), txn_text(TxnValue{*other}));
}

std::string TxnModel::wrong_branch(Id tree, std::uint32_t operation) const {
  const TxnOperation& transaction = *transactions_[operation];
  for (std::size_t i = 0; i < transaction.compare.size(); ++i) {
    const TxnCompare& compare = transaction.compare[i];
    const Access operand = encoded_[operation].compares[i];
    if (holds(tree, compare, operand)) continue;
    const Cell found = cell(tree, operand.key);
    return fmt::format("{} took the 'then' branch, but {} was false: it was {}", subject(operation),
                       txn_text(compare),
                       compare.target == TxnCompare::Target::value
                           ? txn_text(value_of(found.value))
                           : std::to_string(counter_of(found, compare.target)));
  }
  return subject(operation) + " took the 'else' branch, but all of its comparisons were true";
}

SequentialModel::DeadEnd TxnModel::lost_value(std::uint32_t operation, Id key, Id before,
                                              Id after) const {
  const auto is_lost = [&](Id value) {
    if (keys_[key].written) return value == before;
    while (value != 0 && value != after) value = lists_[value].first;
    return value == 0;
  };
  for (std::uint32_t reader = 0; reader < size(); ++reader) {
    for (const Access& need : encoded_[reader].needs) {
      if (executed_[reader] || need.key != key || !is_lost(need.value)) continue;
      return {
          reader,
          fmt::format("{0} changes {1} from {2} to {3}, after which {4} cannot see {1}={5}",
                      subject(operation), keys_[key].name, txn_text(value_of(before)),
                      txn_text(value_of(after)), subject(reader), txn_text(value_of(need.value)))};
    }
  }
  return {};
}

}  // namespace raft
