#include "raftd/store/transaction.h"

#include <algorithm>
#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/ensure.h"
#include "raftd/store/prefetch.h"
#include "raftd/store/range.h"

namespace raft::store {
namespace {

std::strong_ordering compared(const KeyValue& kv, const Compare& with) {
  switch (with.target) {
    case CompareTarget::version:
      return kv.version <=> with.number;
    case CompareTarget::create:
      return kv.create_revision <=> with.number;
    case CompareTarget::mod:
      return kv.mod_revision <=> with.number;
    case CompareTarget::value:
      return kv.value <=> with.value;
    case CompareTarget::lease:
      return kv.lease <=> with.number;
  }
  ensure(false, "a target of the list");
  return std::strong_ordering::equal;
}

bool is(std::strong_ordering order, CompareResult wanted) {
  switch (wanted) {
    case CompareResult::equal:
      return order == 0;
    case CompareResult::greater:
      return order > 0;
    case CompareResult::less:
      return order < 0;
    case CompareResult::not_equal:
      return order != 0;
  }
  ensure(false, "a result of the list");
  return false;
}

// Raising a reference count misses the cache, so each is prefetched some keys ahead.
std::vector<Shared<KeyValue>> existing_keys(const KeyRange& range, const Keyspace& keys) {
  constexpr std::size_t distance = 32;
  std::vector<Shared<KeyValue>> kvs;
  kvs.reserve(static_cast<std::size_t>(keys.count(range, Keyspace::latest)));
  std::array<const Shared<KeyValue>*, distance> ahead = {};
  std::size_t found = 0;
  keys.visit(range, Keyspace::latest, [&](const Shared<KeyValue>& kv) {
    prefetch_reference_count(*kv);
    if (found >= distance) kvs.push_back(*ahead[found % distance]);
    ahead[found++ % distance] = &kv;
    return true;
  });
  while (kvs.size() < found) kvs.push_back(*ahead[kvs.size() % distance]);
  return kvs;
}

}  // namespace

bool Transaction::holds(const Compare& compare) const {
  bool any = false;
  bool all = true;
  keys_.visit(KeyRange(compare.key, compare.range_end), keys_.revision(),
              [&](const Shared<KeyValue>& kv) {
                any = true;
                all = is(compared(*kv, compare), compare.result);
                return all;
              });
  if (any) return all;
  return compare.target != CompareTarget::value && is(compared({}, compare), compare.result);
}

const std::vector<Operation>& Transaction::branch_of(const Txn& request) const {
  const bool succeeds =
      std::ranges::all_of(request.compare, [&](const Compare& one) { return holds(one); });
  return succeeds ? request.success : request.failure;
}

std::optional<Error> Transaction::objection_to(const Range& request) const {
  return store::objection_to(request.revision, keys_);
}

std::optional<Error> Transaction::objection_to(const Put& request) const {
  const bool known = request.lease == 0 || leases_->find(request.lease) != nullptr;
  if (!known) return Error::lease_not_found;
  const bool keeps = request.ignore_value || request.ignore_lease;
  if (keeps && keys_.find(request.key) == nullptr) return Error::key_not_found;
  return std::nullopt;
}

std::optional<Error> Transaction::objection_to(const Txn& request) const {
  for (const Operation& operation : branch_of(request)) {
    const auto found =
        std::visit([&](const auto& inner) { return objection_to(inner); }, operation.request);
    if (found) return found;
  }
  return std::nullopt;
}

Response Transaction::answer(decltype(Response::body) body) {
  budget_.take(response_header_bytes);
  return {.revision = keys_.revision_in_transaction(), .body = std::move(body)};
}

void Transaction::defer_deletes(DeleteBacklog& backlog, std::size_t max_inline) {
  backlog_ = &backlog;
  max_inline_ = max_inline;
}

// Returns the number of keys that were left to the backlog: all of the range, or none.
std::uint64_t Transaction::try_defer(const KeyRange& range) {
  if (backlog_ == nullptr || range.one_key()) return 0;
  const auto count = static_cast<std::uint64_t>(keys_.count(range, Keyspace::latest));
  if (count <= max_inline_ - deleted_inline_) {
    deleted_inline_ += static_cast<std::size_t>(count);
    return 0;
  }
  backlog_->add(range, count, max_inline_, *changing_);
  return count;
}

// An operation must see the deferred deletes of its own transaction. Returns true if one of them
// has emptied the range. If they overlap it only partly, they are finished now.
bool Transaction::already_deleted(const KeyRange& range, Revision revision) {
  if (backlog_ == nullptr || !backlog_->touches(range, revision, keys_, *leases_)) return false;
  if (revision <= 0 && backlog_->covers(range, keys_)) return true;
  backlog_->finish(*changing_, *leases_);
  return false;
}

Response Transaction::perform(const Range& request) {
  if (budget_.collecting() && already_deleted({request.key, request.range_end}, request.revision)) {
    return answer(RangeResponse{});
  }
  return answer(read(request, keys_, budget_));
}

Response Transaction::perform(const Put& request) { return perform(Put(request)); }

Response Transaction::perform(Put&& request) {
  auto value = request.ignore_value ? std::nullopt : std::optional(std::move(request.value));
  const auto lease = request.ignore_lease ? std::nullopt : std::optional(request.lease);
  const Keyspace::Before before = changing_->put(request.key, std::move(value), lease);
  const LeaseId old_lease = before ? (*before)->lease : 0;
  leases_->move(request.key, old_lease, lease.value_or(old_lease));
  const bool returned = request.prev_kv && before && budget_.take((*before)->bytes());
  return answer(PutResponse{.prev_kv = returned ? before : std::nullopt});
}

Response Transaction::perform(const DeleteRange& request) {
  const KeyRange range(request.key, request.range_end);
  if (already_deleted(range, 0)) return answer(DeleteRangeResponse{});
  const bool returned = request.prev_kv && budget_.take(keys_.live_bytes(range));
  const std::uint64_t deferred = try_defer(range);
  DeleteRangeResponse response{.deleted = static_cast<std::int64_t>(deferred)};
  if (returned) response.prev_kvs = existing_keys(range, keys_);
  if (deferred > 0) return answer(std::move(response));

  std::vector<const KeyValue*> there;  // the history keeps them alive
  keys_.visit(range, Keyspace::latest, [&](const Shared<KeyValue>& kv) {
    there.push_back(&*kv);
    return true;
  });
  for (std::size_t i = 0; i < there.size(); ++i) {
    prefetch_after(i, there.size(), [&](std::size_t n) -> const KeyValue& { return *there[n]; });
    changing_->remove(there[i]->key);
    leases_->move(there[i]->key, there[i]->lease, 0);
  }
  response.deleted = static_cast<std::int64_t>(there.size());
  return answer(std::move(response));
}

// Moves from the operations, unless they are const.
template <class Operations>
Response Transaction::perform_all(Operations& branch, bool succeeded) {
  TxnResponse response{.succeeded = succeeded};
  response.responses.reserve(branch.size());
  for (auto& operation : branch) {
    response.responses.push_back(
        std::visit([&](auto& inner) { return perform(std::move(inner)); }, operation.request));
  }
  return answer(std::move(response));
}

Response Transaction::perform(const Txn& request) {
  const std::vector<Operation>& branch = branch_of(request);
  return perform_all(branch, &branch == &request.success);
}

Response Transaction::perform(Txn&& request) {
  const bool succeeded = &branch_of(request) == &request.success;
  return perform_all(succeeded ? request.success : request.failure, succeeded);
}

}  // namespace raft::store
