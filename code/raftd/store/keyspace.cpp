#include "raftd/store/keyspace.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "raft/core/ensure.h"
#include "raftd/store/prefetch.h"

namespace raft::store {

Revision Keyspace::revision_in_transaction() const {
  return std::max({revision_, reserved_, history_.empty() ? 0 : history_.back().revision()});
}

const Shared<KeyValue>* Keyspace::find(std::string_view key, Revision revision) const {
  const auto entry = index_.find(key);
  return entry == index_.end() ? nullptr : entry->live_at(revision);
}

// Only the states before the current revision can be expensive to count, and they never change.
std::int64_t Keyspace::count(const KeyRange& range, Revision revision) const {
  const bool past = revision >= compacted_ && revision < revision_;
  return past ? counts_.count(index_, range, revision) : index_.count(range, revision).keys;
}

template <class ChangeOf>
Keyspace::Before Keyspace::change(std::string_view key, ChangeOf change_of) {
  const auto entry = index_.find(key);
  const bool known = entry != index_.end();
  Before before;
  if (known && !entry->latest.is_tombstone()) before = entry->latest;
  Change change(change_of(before), next_sequence_++, known);
  bytes_ += change->bytes();
  history_.insert(change);
  index_.add(entry, std::move(change));
  return before;
}

Keyspace::Before Keyspace::put(std::string_view key, std::optional<std::string> value,
                               std::optional<LeaseId> lease) {
  return change(key, [&](const Before& before) {
    KeyValue kv = before && !value ? **before : KeyValue{.key = std::string(key)};
    kv.create_revision = before ? (*before)->create_revision : revision_ + 1;
    kv.mod_revision = revision_ + 1;
    kv.version = before ? (*before)->version + 1 : 1;
    if (value) kv.value = *std::move(value);
    kv.lease = lease ? *lease : before ? (*before)->lease : 0;
    return kv;
  });
}

void Keyspace::remove(std::string_view key) {
  const Before before = change(key, [&](const Before&) {
    return KeyValue{.key = std::string(key), .mod_revision = revision_ + 1};
  });
  ensure(before.has_value(), "a key that is there");
}

Keyspace::Before Keyspace::restore(Shared<KeyValue> next) {
  counts_.clear();
  return change(next->key, [&](const Before&) { return next; });
}

void Keyspace::commit() { revision_ = revision_in_transaction(); }

Sequence Keyspace::reserve(std::uint64_t count) {
  constexpr std::size_t max_runs = 16;
  if (runs_.size() == max_runs) runs_.erase(runs_.begin());
  runs_.push_back({.first = next_sequence_, .size = count});
  reserved_ = revision_ + 1;
  return std::exchange(next_sequence_, next_sequence_ + count);
}

SortedRun Keyspace::run_from(const Change& change) const {
  const auto run = std::ranges::find(runs_, change.sequence(), &SortedRun::first);
  return run == runs_.end() ? SortedRun{} : *run;
}

void Keyspace::remove_reserved(std::string_view key, Revision revision, Sequence sequence) {
  const auto entry = index_.find(key);
  ensure(entry != index_.end() && entry->latest.revision() < revision, "an unchanged key");
  Change tombstone(KeyValue{.key = std::string(key), .mod_revision = revision}, sequence, true);
  bytes_ += tombstone->bytes();
  history_.insert(tombstone,
                  [](const Change& a, const Change& b) { return a.sequence() < b.sequence(); });
  index_.add(entry, std::move(tombstone));
}

void Keyspace::compact(Revision revision) {
  ensure(revision > compacted_ && revision <= revision_, "a revision that can be compacted");
  compacted_ = revision;
}

// Marking removes obsolete changes from the index, and sweeping then removes them from the history.
// Sweeping goes in history order, which frees memory in the order in which it was allocated. The
// allocator handles that much faster than key order.
void Keyspace::tidy(std::size_t changes) {
  std::size_t budget = 2 * std::min(changes, std::numeric_limits<std::size_t>::max() / 2);
  while (budget > 0 && needs_tidy()) {
    if (marking_) {
      budget -= mark(budget);
    } else if (!obsolete_.empty()) {
      budget -= sweep(budget);
    } else {
      // The previous compaction kept the tombstones of its own revision, so start with those.
      const auto first = history_.from(std::exchange(tidy_target_, compacted_));
      if (first != history_.end()) marking_ = first->sequence();
    }
  }
}

// Both return the number of changes that they handled, which is at most `budget`.
std::size_t Keyspace::mark(std::size_t budget) {
  std::vector<Change> removed;
  std::size_t count = 0;
  auto next = seek(*marking_);
  const auto has_more = [&] { return next != history_.end() && next->revision() <= tidy_target_; };
  for (; count < budget && has_more(); ++count, ++next) trim_key(*next, removed);
  marking_ = has_more() ? std::optional(next->sequence()) : std::nullopt;
  for (std::size_t i = 0; i < removed.size(); ++i) {
    prefetch_after(i, removed.size(),
                   [&](std::size_t n) -> const KeyValue& { return *removed[n]; });
    obsolete_.insert(std::exchange(removed[i], {}).sequence());
  }
  return count;
}

std::size_t Keyspace::sweep(std::size_t budget) {
  // Allocating this vector also makes glibc merge the blocks that the previous step freed. Without
  // a large allocation now and then, it merges millions of them in one long pause.
  std::vector<Change> removed;
  while (removed.size() < budget && !obsolete_.empty()) {
    removed.push_back(history_.extract(seek(obsolete_.pop())));
  }
  for (const Change& change : removed) bytes_ -= change->bytes();
  return removed.size();
}

// The first change whose sequence number is at least `sequence`.
Keyspace::History::Iterator Keyspace::seek(Sequence sequence) const {
  return history_.partition_point([&](const Change& one) { return one.sequence() < sequence; });
}

// A change up to the compacted revision makes the key's earlier changes obsolete. A tombstone is
// obsolete itself, unless it is at the compacted revision, where a watch may still start. (etcd has
// lost that event: issues 18089 and 19179.)
void Keyspace::trim_key(const Change& change, std::vector<Change>& removed) {
  if (change.is_tombstone() && change.revision() < tidy_target_) {
    index_.trim(change->key, change.sequence() + 1, removed);
  } else if (change.supersedes()) {
    index_.trim(change->key, change.sequence(), removed);
  }
}

bool Keyspace::is_forgotten(const KeyValue& change) const {
  if (!needs_tidy() || change.mod_revision > compacted_) return false;
  const auto entry = index_.find(change.key);
  const Change* const state = entry == index_.end() ? nullptr : entry->at(compacted_);
  if (state == nullptr) return true;  // already marked
  return change.mod_revision < state->revision() ||
         (state->is_tombstone() && state->revision() < compacted_);
}

}  // namespace raft::store
