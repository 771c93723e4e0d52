#include "raftd/store/request_check.h"

#include <algorithm>
#include <compare>
#include <expected>
#include <functional>
#include <iterator>
#include <map>
#include <numeric>
#include <set>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace raft::store {
namespace {

constexpr std::int64_t longest_ttl = 9'000'000'000;  // seconds, as in etcd

// ---- which keys a transaction changes

// Where a range ends: before `text`, or behind it, or nowhere.
struct End {
  bool nowhere = false;
  std::string_view text = {};
  bool behind = false;

  bool is_after(std::string_view key) const {
    return nowhere || key < text || (behind && key == text);
  }
  friend auto operator<=>(const End&, const End&) = default;
};

End end_of(const DeleteRange& request) {
  if (request.range_end.empty()) return {.text = request.key, .behind = true};
  if (request.range_end == std::string_view("\0", 1)) return {.nowhere = true};
  return {.text = request.range_end};
}

// The keys that something puts, and the ranges that it deletes, which are joined where they meet.
class Changes {
 public:
  void put(std::string_view key) { puts_.insert(key); }
  void remove(std::string_view first, End end) {
    if (!end.is_after(first)) return;
    auto next = removed_.upper_bound(first);
    if (next != removed_.begin() && std::prev(next)->second.is_after(first)) {
      --next;
      first = next->first;
    }
    while (next != removed_.end() && end.is_after(next->first)) {
      end = std::max(end, next->second);
      next = removed_.erase(next);
    }
    removed_.emplace(first, end);
  }

  // Whether both change a key. That both delete it is well: the second finds nothing.
  static bool clash(const Changes& a, const Changes& b) {
    if (a.size() < b.size()) return clash(b, a);
    return std::ranges::any_of(b.puts_,
                               [&](auto key) { return a.puts_.contains(key) || a.removes(key); }) ||
           std::ranges::any_of(b.removed_, [&](const auto& range) {
             const auto first = a.puts_.lower_bound(range.first);
             return first != a.puts_.end() && range.second.is_after(*first);
           });
  }
  void add(Changes other) {
    if (size() < other.size()) std::swap(*this, other);
    puts_.merge(other.puts_);
    for (const auto& [first, end] : other.removed_) remove(first, end);
  }

 private:
  std::size_t size() const { return puts_.size() + removed_.size(); }
  bool removes(std::string_view key) const {
    const auto next = removed_.upper_bound(key);
    return next != removed_.begin() && std::prev(next)->second.is_after(key);
  }

  std::set<std::string_view> puts_;
  std::map<std::string_view, End> removed_;
};

using ChangesOrError = std::expected<Changes, Error>;

ChangesOrError changes_of(const std::vector<Operation>& operations);

ChangesOrError changes_of(const Range&) { return {}; }
ChangesOrError changes_of(const Put& request) {
  Changes changes;
  changes.put(request.key);
  return changes;
}
ChangesOrError changes_of(const DeleteRange& request) {
  Changes changes;
  changes.remove(request.key, end_of(request));
  return changes;
}
// One branch is taken, so that both may change the same keys.
ChangesOrError changes_of(const Txn& request) {
  ChangesOrError changes = changes_of(request.success);
  ChangesOrError others = changes_of(request.failure);
  if (!others) return others;
  if (changes) changes->add(*std::move(others));
  return changes;
}

ChangesOrError changes_of(const std::vector<Operation>& operations) {
  Changes all;
  for (const Operation& operation : operations) {
    ChangesOrError changes =
        std::visit([](const auto& request) { return changes_of(request); }, operation.request);
    if (!changes) return changes;
    if (Changes::clash(all, *changes)) return std::unexpected(Error::duplicate_key);
    all.add(*std::move(changes));
  }
  return all;
}

// ---- each request by itself

using Objection = std::optional<Error>;

// What is left for a transaction and for those inside it.
struct TxnLimits {
  std::size_t operations = 0;
  std::size_t depth = most_operations;
};

template <class Other>
Objection objection(const Other&, TxnLimits) {
  return std::nullopt;
}
Objection objection(const Range& request, TxnLimits) {
  return request.key.empty() ? Objection(Error::empty_key) : std::nullopt;
}
Objection objection(const Put& request, TxnLimits) {
  if (request.key.empty()) return Error::empty_key;
  if (request.ignore_value && !request.value.empty()) return Error::value_provided;
  if (request.ignore_lease && request.lease != 0) return Error::lease_provided;
  return std::nullopt;
}
Objection objection(const DeleteRange& request, TxnLimits) {
  return request.key.empty() ? Objection(Error::empty_key) : std::nullopt;
}
Objection objection(const Txn& request, TxnLimits limits) {
  const std::size_t operations =
      std::max({request.compare.size(), request.success.size(), request.failure.size()});
  if (operations > limits.operations || (operations > 0 && limits.depth == 0)) {
    return Error::too_many_operations;
  }
  const TxnLimits rest = {limits.operations - operations, limits.depth - 1};
  for (const Compare& compare : request.compare) {
    if (compare.key.empty()) return Error::empty_key;
  }
  for (const auto* branch : {&request.success, &request.failure}) {
    for (const Operation& operation : *branch) {
      const Objection found =
          std::visit([&](const auto& inner) { return objection(inner, rest); }, operation.request);
      if (found) return found;
    }
  }
  return std::nullopt;
}
Objection objection(const LeaseGrant& request, TxnLimits) {
  return request.ttl > longest_ttl ? Objection(Error::lease_ttl_too_large) : std::nullopt;
}
template <class AnyRequest>
Objection whole_objection_to(const AnyRequest& request, TxnLimits limits) {
  const Objection found =
      std::visit([&](const auto& inner) { return objection(inner, limits); }, request);
  const auto* txn = std::get_if<Txn>(&request);
  if (found || txn == nullptr) return found;
  const ChangesOrError changes = changes_of(*txn);
  return changes ? std::nullopt : Objection(changes.error());
}

// ---- space

template <class Other>
std::uint64_t space(const Other&) {
  return 0;
}
std::uint64_t space(const Put& request) {
  return KeyValue::numbers_and_lengths + request.key.size() + request.value.size();
}
std::uint64_t space(const LeaseGrant&) { return 3 * 8; }
std::uint64_t space(const Txn& request) {
  const auto of_branch = [](const std::vector<Operation>& branch) {
    return std::transform_reduce(
        branch.begin(), branch.end(), std::uint64_t{0}, std::plus{}, [](const Operation& one) {
          return std::visit([](const auto& inner) { return space(inner); }, one.request);
        });
  };
  return std::max(of_branch(request.success), of_branch(request.failure));
}
}  // namespace

std::optional<Error> objection_to(const Request& request) {
  return objection_to(request, most_operations);
}
std::optional<Error> objection_to(const Question& question) {
  return objection_to(question, most_operations);
}
std::optional<Error> objection_to(const Request& request, std::size_t max_operations) {
  return whole_objection_to(request, {max_operations});
}
std::optional<Error> objection_to(const Question& question, std::size_t max_operations) {
  return whole_objection_to(question, {max_operations});
}

bool only_reads(const Txn& txn) {
  const auto reads = [](const Operation& operation) {
    const auto* nested = std::get_if<Txn>(&operation.request);
    return nested != nullptr ? only_reads(*nested)
                             : std::holds_alternative<Range>(operation.request);
  };
  return std::ranges::all_of(txn.success, reads) && std::ranges::all_of(txn.failure, reads);
}

std::uint64_t space_for(const Request& request) {
  return std::visit([](const auto& inner) { return space(inner); }, request);
}

}  // namespace raft::store
