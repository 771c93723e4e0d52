#pragma once
/// @file
/// The same store, written as naively as possible: it keeps the whole state of every revision, and
/// looks at every key for every question. What it lacks is speed, and with it the places where a
/// clever store goes wrong.

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "raftd/store/requests.h"
#include "raftd/store/responses.h"

namespace raft::store {

class Twin {
 public:
  using State = std::map<std::string, KeyValue>;

  Revision now() const { return static_cast<Revision>(states_.size()); }
  Revision compacted() const { return compacted_; }
  /// All changes that there ever were, in their order.
  const std::vector<KeyValue>& changes() const { return changes_; }
  bool has_lease(LeaseId id) const { return std::ranges::count(leases_, id) > 0; }

  Answer execute(const Request& request) {
    State next = states_.back();
    const std::size_t before = changes_.size();
    const Answer answer = std::visit([&](const auto& one) { return top(one, next); }, request);
    if (answer && changes_.size() > before) states_.push_back(next);
    if (!answer) changes_.resize(before);
    return answer ? Answer(Response{.revision = now(), .body = answer->body}) : answer;
  }

  Answer read(const Range& range, const State* pending = nullptr) const {
    if (range.key.empty()) return std::unexpected(Error::empty_key);
    if (range.revision > now()) return std::unexpected(Error::future_revision);
    if (range.revision > 0 && range.revision < compacted_) return std::unexpected(Error::compacted);
    const State& latest = pending == nullptr ? states_.back() : *pending;
    const State& state = range.revision > 0 ? at(range.revision) : latest;
    RangeResponse response;
    std::vector<KeyValue> shown;
    for (const auto& [key, kv] : state) {
      if (!in(key, range.key, range.range_end)) continue;
      ++response.count;
      const auto fits = [](Revision it, Revision min, Revision max) {
        return it >= min && (max == 0 || it <= max);
      };
      if (fits(kv.mod_revision, range.min_mod_revision, range.max_mod_revision) &&
          fits(kv.create_revision, range.min_create_revision, range.max_create_revision) &&
          !range.count_only) {
        shown.push_back(kv);
      }
    }
    const auto less = [&](const KeyValue& a, const KeyValue& b) {
      switch (range.sort_target) {
        case SortTarget::key:
          return a.key < b.key;
        case SortTarget::version:
          return a.version < b.version;
        case SortTarget::create:
          return a.create_revision < b.create_revision;
        case SortTarget::mod:
          return a.mod_revision < b.mod_revision;
        case SortTarget::value:
          return a.value < b.value;
      }
      return false;
    };
    std::ranges::sort(shown, [&](const KeyValue& a, const KeyValue& b) {
      if (!less(a, b) && !less(b, a)) return a.key < b.key;
      return range.sort_order == SortOrder::descend ? less(b, a) : less(a, b);
    });
    for (KeyValue& kv : shown) {
      response.more = range.limit > 0 && std::cmp_equal(response.kvs.size(), range.limit);
      if (response.more) break;
      if (range.keys_only) kv.value = "";
      response.kvs.push_back(kv);
    }
    return Response{.revision = writing(latest), .body = response};
  }

  static bool in(const std::string& key, const std::string& first, const std::string& end) {
    if (end.empty()) return key == first;
    return key >= first && (end == std::string(1, '\0') || key < end);
  }

  const State& at(Revision revision) const {
    return states_[static_cast<std::size_t>(revision) - 1];
  }

 private:
  // The revision that one sees who reads this state.
  Revision writing(const State& state) const {
    const bool changed = !changes_.empty() && changes_.back().mod_revision > now();
    return &state != &states_.back() && changed ? now() + 1 : now();
  }
  Response answer(decltype(Response::body) body, const State& state) const {
    return {.revision = writing(state), .body = std::move(body)};
  }

  // ---- the requests that are no operations of a transaction

  template <class KeyRequest>
  Answer top(const KeyRequest& request, State& state) {
    return perform(request, state);
  }
  Answer top(const Txn& request, State& state) {
    for (const auto* branch : {&request.success, &request.failure}) {
      for (char key = 'a'; key <= 'z'; ++key) {
        if (changes_twice(*branch, std::string(1, key))) {
          return std::unexpected(Error::duplicate_key);
        }
      }
    }
    return perform(request, state);
  }
  Answer top(const Compact& request, State&) {
    if (request.revision > now()) return std::unexpected(Error::future_revision);
    if (request.revision <= compacted_) return std::unexpected(Error::compacted);
    compacted_ = request.revision;
    return Response{};
  }
  Answer top(const LeaseGrant& request, State&) {
    if (has_lease(request.id)) return std::unexpected(Error::lease_exists);
    leases_.push_back(request.id);
    return Response{.body = LeaseGrantResponse{.id = request.id, .ttl = request.ttl}};
  }
  Answer top(const LeaseRevoke& request, State& state) {
    if (std::erase(leases_, request.id) == 0) return std::unexpected(Error::lease_not_found);
    for (const auto& [key, kv] : State(state)) {
      if (kv.lease == request.id) (void)perform(DeleteRange{.key = key}, state);
    }
    return Response{};
  }
  Answer top(const LeaseCheckpoint&, State&) { return Response{}; }
  Answer top(const RaiseAlarm&, State&) { return Response{}; }
  Answer top(const ClearAlarm&, State&) { return Response{}; }

  // ---- operations

  Answer perform(const Range& request, State& state) { return read(request, &state); }

  Answer perform(const Put& request, State& state) {
    if (request.lease != 0 && !has_lease(request.lease)) {
      return std::unexpected(Error::lease_not_found);
    }
    const bool there = state.contains(request.key);
    if (!there && (request.ignore_value || request.ignore_lease)) {
      return std::unexpected(Error::key_not_found);
    }
    KeyValue& kv = state[request.key];
    const KeyValue before = kv;
    kv.key = request.key;
    kv.mod_revision = now() + 1;
    if (!there) kv.create_revision = now() + 1;
    ++kv.version;
    if (!request.ignore_value) kv.value = request.value;
    if (!request.ignore_lease) kv.lease = request.lease;
    changes_.push_back(kv);
    PutResponse response;
    if (request.prev_kv && there) response.prev_kv = before;
    return answer(response, state);
  }

  Answer perform(const DeleteRange& request, State& state) {
    DeleteRangeResponse response;
    for (const auto& [key, kv] : State(state)) {
      if (!in(key, request.key, request.range_end)) continue;
      ++response.deleted;
      if (request.prev_kv) response.prev_kvs.push_back(kv);
      changes_.push_back({.key = key, .mod_revision = now() + 1});
      state.erase(key);
    }
    return answer(response, state);
  }

  Answer perform(const Txn& request, State& state) {
    TxnResponse response{.succeeded = std::ranges::all_of(
                             request.compare, [&](const Compare& one) { return holds(one); })};
    for (const Operation& operation : response.succeeded ? request.success : request.failure) {
      const Answer part =
          std::visit([&](const auto& one) { return perform(one, state); }, operation.request);
      if (!part) return part;
      response.responses.push_back(*part);
    }
    return answer(response, state);
  }

  bool holds(const Compare& compare) const {
    std::vector<KeyValue> found;
    for (const auto& [key, kv] : states_.back()) {
      if (in(key, compare.key, compare.range_end)) found.push_back(kv);
    }
    if (found.empty() && compare.target == CompareTarget::value) return false;
    if (found.empty()) found.emplace_back();
    return std::ranges::all_of(found, [&](const KeyValue& kv) {
      const std::int64_t numbers[] = {kv.version, kv.create_revision, kv.mod_revision, 0, kv.lease};
      const std::int64_t number = numbers[static_cast<int>(compare.target)];
      const bool text = compare.target == CompareTarget::value;
      const bool less = text ? kv.value < compare.value : number < compare.number;
      const bool greater = text ? kv.value > compare.value : number > compare.number;
      switch (compare.result) {
        case CompareResult::equal:
          return !less && !greater;
        case CompareResult::greater:
          return greater;
        case CompareResult::less:
          return less;
        case CompareResult::not_equal:
          return less || greater;
      }
      return false;
    });
  }

  // ---- which operations may change a key, asked key by key

  struct Touch {
    bool puts = false;
    bool deletes = false;
  };
  static Touch touch(const Operation& operation, const std::string& key) {
    if (const auto* put = std::get_if<Put>(&operation.request)) return {.puts = put->key == key};
    if (const auto* range = std::get_if<DeleteRange>(&operation.request)) {
      return {.deletes = in(key, range->key, range->range_end)};
    }
    Touch all;
    if (const auto* txn = std::get_if<Txn>(&operation.request)) {
      for (const auto* branch : {&txn->success, &txn->failure}) {
        for (const Operation& inner : *branch) {
          const Touch one = touch(inner, key);
          all = {.puts = all.puts || one.puts, .deletes = all.deletes || one.deletes};
        }
      }
    }
    return all;
  }
  static bool changes_twice(const std::vector<Operation>& operations, const std::string& key) {
    Touch all;
    for (const Operation& operation : operations) {
      if (const auto* txn = std::get_if<Txn>(&operation.request)) {
        if (changes_twice(txn->success, key) || changes_twice(txn->failure, key)) return true;
      }
      const Touch one = touch(operation, key);
      if ((one.puts && (all.puts || all.deletes)) || (one.deletes && all.puts)) return true;
      all = {.puts = all.puts || one.puts, .deletes = all.deletes || one.deletes};
    }
    return false;
  }

  std::vector<State> states_{State{}};  // after revision 1, 2, ...
  std::vector<KeyValue> changes_;
  std::vector<LeaseId> leases_;
  Revision compacted_ = 0;
};

}  // namespace raft::store
