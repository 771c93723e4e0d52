#pragma once
/// @file
/// The interface that an application implements to be replicated (net/replica.h).

#include <cstdint>
#include <istream>
#include <ostream>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>

#include "raft/core/move_only_function.h"

namespace raft::net {

/// Writes the state of one moment to a stream. The replica calls it at most once, and destroys it,
/// on a thread of its own, while later commands are applied. So it must share no data that those
/// change. Once the stream has failed, the snapshot is no longer needed and it may return early.
using SnapshotView = MoveOnlyFunction<void(std::ostream&)>;

/// The replicated state. The replica calls one method at a time, so none needs a lock, and a call
/// may take any time. An exception fails a query, and otherwise stops the replica.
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

  /// The replica takes its snapshots through this. By default it calls snapshot().
  virtual SnapshotView snapshot_view() const {
    return [bytes = snapshot()](std::ostream& out) { out << bytes; };
  }
  /// The replica restores through this. By default it reads all `size` bytes and calls restore().
  virtual bool restore_stream(std::istream& in, std::uint64_t size) {
    std::string bytes(size, '\0');
    return in.read(bytes.data(), static_cast<std::streamsize>(size)) && restore(bytes);
  }
};

/// A state machine that is too large to serialize in one call, or to have in memory twice.
/// Implement apply(), query() and these two methods.
class StreamingStateMachine : public StateMachine {
 public:
  /// Returns a frozen view of the state. Commands wait for this call, but not for the view.
  SnapshotView snapshot_view() const override = 0;
  /// Replaces the whole state with the `size` bytes that a view has written. If the file cannot be
  /// read or is corrupt, the stream ends early. Returning false stops the replica.
  bool restore_stream(std::istream& in, std::uint64_t size) override = 0;

  /// Collects the bytes of a view. The replica does not call it, but your tests can.
  std::string snapshot() const final {
    std::ostringstream out;
    snapshot_view()(out);
    return std::move(out).str();
  }
  /// The inverse of snapshot().
  bool restore(std::string_view snapshot) final {
    std::istringstream in{std::string(snapshot)};
    return restore_stream(in, snapshot.size());
  }
};

}  // namespace raft::net
