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

/// Where a state machine is in the log. It is the same at every replica, and in every replay.
struct Context {
  std::uint64_t index = 0;    ///< Rises with each command, but not always by one.
  std::uint64_t term = 0;     ///< The term of the entry at that index.
  std::uint32_t version = 0;  ///< The version in effect. See StateMachine::machine_version().
};

/// The replicated state. The replica calls one method at a time, so none needs a lock, and a call
/// may take any time. An exception fails a query, and otherwise stops the replica.
class StateMachine {
 public:
  /// Stop the replica before you destroy its state machine.
  virtual ~StateMachine() = default;

  /// Applies a committed command and returns its result. It must be deterministic: no clock, no
  /// random numbers, no I/O that can differ between replicas. Report an invalid command in the
  /// result, because every replica applies it, and applies it again after a restart. To add a
  /// command or change a result, raise machine_version().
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

  /// Called with true once this replica leads and has applied the commands of all earlier terms,
  /// and with false when it no longer leads, or stops. Two replicas can briefly both believe that
  /// they lead. It must not change the replicated state, but may propose with a callback.
  virtual void leadership_changed(bool /*leads*/) {}

  /// The highest version whose behavior this program has. It takes effect at an entry of the log,
  /// once every member declares it. Until context() shows it, behave as the earlier version did.
  /// The replica asks once, when it starts.
  virtual std::uint32_t machine_version() const { return 0; }
  /// Replicas compare the results of apply(), and one that differs from a majority stops. Return
  /// false if results may differ although the states are equal. The replica asks once.
  virtual bool has_deterministic_results() const { return true; }

  /// In apply(), this describes the command's entry. In the other methods, it describes the last
  /// entry that the state includes, or will include after a restore.
  const Context& context() const { return context_.value; }
  /// The replica calls this before the other methods. Call it yourself in a unit test, or for a
  /// machine that yours wraps.
  void set_context(const Context& context) { context_.value = context; }

 private:
  // A restore may assign the whole object, as in `*this = Store()`, and must keep its context.
  struct KeptContext {
    KeptContext() = default;
    KeptContext(const KeptContext&) = default;
    KeptContext& operator=(const KeptContext& /*other*/) { return *this; }

    Context value;
  };

  KeptContext context_;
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
