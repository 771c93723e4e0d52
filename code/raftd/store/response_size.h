#pragma once
/// @file
/// The size of a response, and how it is limited. A short request can ask for the whole store many
/// times over, so the limit is checked while the response is collected.

#include <cstdint>
#include <limits>

#include "raftd/store/keyspace.h"
#include "raftd/store/requests.h"
#include "raftd/store/responses.h"

namespace raft::store {

/// A byte limit that is never reached.
inline constexpr std::uint64_t unlimited = std::numeric_limits<std::uint64_t>::max();
/// The bytes counted for each response and each part of a transaction's response, besides its keys.
inline constexpr std::uint64_t response_header_bytes = 32;

/// The approximate size of the response on the wire, in bytes. Limits apply to this number.
std::uint64_t response_bytes(const Response& response);

/// Whether response_bytes() of the request's response would exceed `max_bytes`. It assumes the
/// larger branch of a transaction, and ignores the effect of its writes on its reads. O(log n) for
/// each operation, unless the keys in the request's ranges exceed the limit. Then a range with a
/// limit, a filter, `keys_only` or a past revision has to be read.
bool response_would_exceed(const Request& request, const Keyspace& keys, std::uint64_t max_bytes);

/// The bytes that a response may still grow by.
class ResponseBudget {
 public:
  ResponseBudget() = default;
  /// A response that is not `wanted` gets no keys, and never exceeds its limit.
  explicit ResponseBudget(std::uint64_t max_bytes, bool wanted = true)
      : left_(max_bytes), wanted_(wanted) {}

  /// Whether the response is wanted and still within its limit.
  bool collecting() const { return wanted_ && !exceeded_; }
  bool exceeded() const { return exceeded_; }
  std::uint64_t left() const { return left_; }

  /// Accounts for a part of the response. Returns false if that part must be left out.
  bool take(std::uint64_t bytes) {
    if (!collecting()) return false;
    exceeded_ = bytes > left_;
    if (!exceeded_) left_ -= bytes;
    return !exceeded_;
  }

 private:
  std::uint64_t left_ = unlimited;
  bool wanted_ = true;
  bool exceeded_ = false;
};

}  // namespace raft::store
