#pragma once
/// @file
/// Lets a leader perform each forwarded attempt at most once, however often it arrives.

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <variant>

#include "raft/core/vocabulary.h"

namespace raft::coordination {

/// Identifies one attempt among those of a term.
struct AttemptId {
  std::uint64_t origin = 0;  ///< differs between senders, and between the runs of one
  std::uint64_t request = 0;
  std::uint64_t attempt = 0;  ///< from 1
};

/// Needs no persistence: an attempt is bound to one term, and a server that restarts never leads
/// in that term again.
template <class Error = std::monostate>
class DuplicateFilter {
 public:
  /// Records the attempt, and returns whether it is new. Terms must not decrease between calls.
  /// @param oldest_pending  the origin's requests before this one are forgotten, and never new
  bool is_new(const AttemptId& id, Term term, std::uint64_t oldest_pending) {
    if (term != term_) origins_.clear();
    term_ = term;
    Origin& origin = origins_[id.origin];
    origin.oldest_pending = std::max(origin.oldest_pending, oldest_pending);
    auto& attempts = origin.latest_attempts;
    attempts.erase(attempts.begin(), attempts.lower_bound(origin.oldest_pending));
    if (id.request < origin.oldest_pending) return false;
    Seen& latest = attempts[id.request];
    if (id.attempt <= latest.attempt) return false;
    latest = {id.attempt};
    return true;
  }

  /// Frees the records of an origin that sends no more. None of its attempts is new after this.
  void forget(std::uint64_t origin) {
    const auto found = origins_.find(origin);
    if (found != origins_.end()) found->second = {.oldest_pending = UINT64_MAX};
  }

  /// Keeps the reason why an attempt was rejected, in case the reply is lost.
  void rejected(const AttemptId& id, Error error) {
    if (Seen* const seen = find(id)) seen->rejection = error;
  }
  /// The error that an earlier copy of this attempt was rejected with, if any.
  std::optional<Error> rejection_of(const AttemptId& id) {
    const Seen* const seen = find(id);
    return seen != nullptr ? seen->rejection : std::nullopt;
  }

 private:
  struct Seen {
    std::uint64_t attempt = 0;
    std::optional<Error> rejection = {};
  };
  struct Origin {
    std::uint64_t oldest_pending = 0;
    std::map<std::uint64_t, Seen> latest_attempts = {};  // by request ID
  };

  Seen* find(const AttemptId& id) {
    const auto origin = origins_.find(id.origin);
    if (origin == origins_.end()) return nullptr;
    auto& attempts = origin->second.latest_attempts;
    const auto seen = attempts.find(id.request);
    return seen != attempts.end() && seen->second.attempt == id.attempt ? &seen->second : nullptr;
  }

  Term term_;
  std::map<std::uint64_t, Origin> origins_;
};

}  // namespace raft::coordination
