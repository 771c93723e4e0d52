#pragma once
/// @file
/// Decides when a request for the leader may be sent again.
///
/// An attempt names the leader's term, and is appended in that term or never. Terms in a log only
/// grow. So once a server has applied an entry with a higher term and has not seen the request, the
/// attempt has failed for certain, and a new one cannot apply the request twice.

#include <cstdint>

#include "raft/coordination/local_server.h"

namespace raft::coordination {

/// A request's latest exchange with the leader, which may be this server.
struct Attempt {
  enum class State : std::uint8_t { idle, unsent, in_flight };

  State state = State::idle;
  std::uint64_t number = 0;
  Term term = {};
  std::uint64_t sent_at = 0;  ///< in ticks
  /// This server may have applied the request without recognizing it, as in a snapshot.
  bool maybe_applied = false;

  /// Whether a reply to the attempt with this number still counts.
  bool awaits(std::uint64_t reply) const { return state == State::in_flight && number == reply; }
};

enum class NextStep : std::uint8_t {
  wait,
  send,     ///< Start a new attempt. No earlier one can take effect.
  resend,   ///< Repeat this attempt. The leader ignores duplicates.
  give_up,  ///< This server's log will never show the outcome.
};

/// Call it only after handling the entries that have been applied.
/// @param idempotent  whether the request is safe to repeat as soon as the term changes
NextStep next_step(const Attempt& attempt, bool idempotent, const LocalServer& server);

}  // namespace raft::coordination
