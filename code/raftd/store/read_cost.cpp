#include "raftd/store/read_cost.h"

#include <algorithm>
#include <cstdint>
#include <variant>
#include <vector>

#include "raftd/store/range.h"

namespace raft::store {
namespace {

// Walks the index as the read would, but collects nothing and stops after `max_entries`. Each
// function returns false once that number is exceeded.
class ReadProbe {
 public:
  ReadProbe(const Keyspace& keys, std::size_t max_entries) : keys_(keys), left_(max_entries) {}

  bool fits(const Range& range, bool in_txn) {
    const KeyRange wanted(range.key, range.range_end);
    if (wanted.one_key() || objection_to(range.revision, keys_)) return true;
    const Revision revision = range.revision > 0 ? range.revision : Keyspace::latest;
    if (range.count_only) return count_fits(wanted, revision);
    if (range.limit <= 0 || range.sort_target != SortTarget::key) {
      return scan_fits(wanted, revision, Direction::ascending, [](const Change&) { return true; });
    }
    const bool descending = range.sort_order == SortOrder::descend;
    const bool filtered = has_filter(range);
    std::int64_t found = 0;
    const auto wants_more = [&](const Change& kv) {
      return (filtered && !passes_filters(*kv, range)) || ++found <= range.limit;
    };
    return scan_fits(wanted, revision, descending ? Direction::descending : Direction::ascending,
                     wants_more) &&
           (!in_txn || count_fits(wanted, revision));
  }

  bool fits(const DeleteRange& range) {
    return !range.prev_kv || all_fit({range.key, range.range_end});
  }

  bool fits(const Txn& txn) {
    const auto compare_fits = [&](const Compare& compare) {
      return all_fit({compare.key, compare.range_end});
    };
    const auto operation_fits = [&](const Operation& operation) {
      if (const auto* range = std::get_if<Range>(&operation.request)) return fits(*range, true);
      if (const auto* range = std::get_if<DeleteRange>(&operation.request)) return fits(*range);
      const auto* nested = std::get_if<Txn>(&operation.request);
      return nested == nullptr || fits(*nested);
    };
    return std::ranges::all_of(txn.compare, compare_fits) &&
           std::ranges::all_of(txn.success, operation_fits) &&
           std::ranges::all_of(txn.failure, operation_fits);
  }

 private:
  bool spend() {
    exceeded_ = left_ == 0;
    if (!exceeded_) --left_;
    return !exceeded_;
  }

  bool all_fit(const KeyRange& range) {
    return range.one_key() || scan_fits(range, Keyspace::latest, Direction::ascending,
                                        [](const Change&) { return true; });
  }

  // Like Keyspace::visit(), but it also pays for the entries of keys that do not exist.
  template <class Visit>
  bool scan_fits(const KeyRange& range, Revision revision, Direction direction, Visit visit) {
    keys_.index().scan(
        range, direction,
        [&](const LiveKeys& subtree) { return subtree.live == 0 && subtree.since <= revision; },
        [&](const IndexEntry& entry) {
          const Change* const kv = entry.live_at(revision);
          return spend() && (kv == nullptr || visit(*kv));
        });
    return !exceeded_;
  }

  // Like KeyIndex::count().
  bool count_fits(const KeyRange& range, Revision revision) {
    keys_.index().scan(
        range, Direction::ascending,
        [&](const LiveKeys& subtree) { return subtree.since <= revision; },
        [&](const IndexEntry&) { return spend(); });
    return !exceeded_;
  }

  const Keyspace& keys_;
  std::size_t left_;
  bool exceeded_ = false;
};

}  // namespace

bool is_large(const Question& question, const Store& store, std::size_t max_entries) {
  ReadProbe probe(store.keys(), max_entries);
  const auto* range = std::get_if<Range>(&question);
  return !(range != nullptr ? probe.fits(*range, false) : probe.fits(std::get<Txn>(question)));
}

bool has_large_response(const Request& request, const Store& store, std::size_t max_entries) {
  ReadProbe probe(store.keys(), max_entries);
  if (const auto* range = std::get_if<DeleteRange>(&request)) return !probe.fits(*range);
  const auto* txn = std::get_if<Txn>(&request);
  return txn != nullptr && !probe.fits(*txn);
}

}  // namespace raft::store
