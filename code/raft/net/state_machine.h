#pragma once
/// @file
/// The interface that an application implements to be replicated (net/replica.h).

#include <string>
#include <string_view>

namespace raft::net {

/// The replicated state. The replica calls one method at a time, so none needs a lock. An exception
/// fails a query, and otherwise stops the replica. Each call should return well within the election
/// timeout, because the same thread sends heartbeats between calls.
class StateMachine {
 public:
  /// Stop the replica before you destroy its state machine.
  virtual ~StateMachine() = default;

  /// Applies a committed command and returns its result. It must be deterministic: no clock, no
  /// random numbers, no I/O that can differ between replicas. Report an invalid command in the
  /// result, because every replica applies it, and applies it again after a restart. A newer
  /// version would then execute a command that this one refused, so propose a new command only
  /// once every replica knows it.
  virtual std::string apply(std::string_view command) = 0;
  /// Answers a read without changing the state.
  virtual std::string query(std::string_view request) const = 0;
  /// Serializes the whole state, so that the log before it can be discarded.
  virtual std::string snapshot() const = 0;
  /// Replaces the whole state with a snapshot from this or another replica. Returning false stops
  /// the replica.
  virtual bool restore(std::string_view snapshot) = 0;
};

}  // namespace raft::net
