#include "raftd/store/response_size.h"

#include <algorithm>
#include <variant>
#include <vector>

#include "raftd/store/range.h"

namespace raft::store {
namespace {

std::uint64_t bytes_of(const std::vector<Shared<KeyValue>>& kvs) {
  std::uint64_t bytes = 0;
  for (const Shared<KeyValue>& kv : kvs) bytes += kv->bytes();
  return bytes;
}

// Predicts response_bytes(). Once a result is known to exceed `limit`, it may be any larger number.
class ResponseEstimate {
 public:
  // Unless `exact`, the result is an upper bound that reads no range.
  ResponseEstimate(const Keyspace& keys, bool exact) : keys_(keys), exact_(exact) {}

  template <class Variant>
  std::uint64_t of(const Variant& request, std::uint64_t limit) const {
    const std::uint64_t left = limit - std::min(limit, response_header_bytes);
    return response_header_bytes +
           std::visit([&](const auto& inner) { return body(inner, left); }, request);
  }

 private:
  template <class Other>
  std::uint64_t body(const Other&, std::uint64_t) const {
    return 0;
  }
  std::uint64_t body(const Put& put, std::uint64_t) const {
    return put.prev_kv ? keys_.live_bytes({put.key, ""}) : 0;
  }
  std::uint64_t body(const DeleteRange& range, std::uint64_t) const {
    return range.prev_kv ? keys_.live_bytes({range.key, range.range_end}) : 0;
  }
  std::uint64_t body(const Range& range, std::uint64_t limit) const {
    if (range.count_only || objection_to(range.revision, keys_)) return 0;
    const bool latest = range.revision <= 0;
    const bool whole = latest && range.limit <= 0 && !range.keys_only && !has_filter(range);
    if (whole || !exact_) {
      return latest ? keys_.live_bytes({range.key, range.range_end}) : keys_.bytes();
    }
    ResponseBudget budget(limit);
    read(range, keys_, budget);
    return budget.exceeded() ? limit + 1 : limit - budget.left();
  }
  std::uint64_t body(const Txn& txn, std::uint64_t limit) const {
    return std::max(branch(txn.success, limit), branch(txn.failure, limit));
  }
  std::uint64_t branch(const std::vector<Operation>& operations, std::uint64_t limit) const {
    std::uint64_t bytes = 0;
    for (const Operation& operation : operations) {
      if (bytes > limit) break;
      bytes += of(operation.request, limit - bytes);
    }
    return bytes;
  }

  const Keyspace& keys_;
  bool exact_;
};

}  // namespace

std::uint64_t response_bytes(const Response& response) {
  std::uint64_t bytes = response_header_bytes;
  if (const auto* range = std::get_if<RangeResponse>(&response.body)) {
    bytes += bytes_of(range->kvs);
  } else if (const auto* put = std::get_if<PutResponse>(&response.body)) {
    bytes += put->prev_kv ? (*put->prev_kv)->bytes() : 0;
  } else if (const auto* deleted = std::get_if<DeleteRangeResponse>(&response.body)) {
    bytes += bytes_of(deleted->prev_kvs);
  } else if (const auto* txn = std::get_if<TxnResponse>(&response.body)) {
    for (const Response& part : txn->responses) bytes += response_bytes(part);
  }
  return bytes;
}

bool response_would_exceed(const Request& request, const Keyspace& keys, std::uint64_t max_bytes) {
  return ResponseEstimate(keys, false).of(request, max_bytes) > max_bytes &&
         ResponseEstimate(keys, true).of(request, max_bytes) > max_bytes;
}

}  // namespace raft::store
