#pragma once
/// @file
/// Counts the calls that a test makes into the reader's program, and compares them with the book's
/// program. A test runs twice: the first run finds out where it fails. Not thread-safe.

#include <cstddef>
#include <memory>
#include <optional>

#include "tools/cli/mine/server_copy.h"

namespace raft::mine {

/// Each of the reader's servers has one. A test's *case* lasts for as long as any of them exists.
class ServerWatch {
 public:
  explicit ServerWatch(ServerState::Servers first_voters = {});
  ServerWatch(const ServerWatch& other);
  ServerWatch& operator=(const ServerWatch& other);
  ~ServerWatch();

 private:
  friend class WatchedCall;

  // Most calls are idle ticks, which need no new copy of the state.
  struct IdleTicks {
    ServerCopy yours;  // before them
    ServerCopy books;  // after them
    unsigned count = 0;
  };

  void discard();

  ServerState::Servers first_voters_;
  std::size_t instance_ = 0;  // the number of its first compared call
  TestSettings settings_;
  std::unique_ptr<IdleTicks> idle_;
  bool may_apply_ = true;  // something has happened since Replica::apply was compared
};

/// Each of the reader's storages has one. The book's storage must see every save to keep up.
struct StorageWatch {
  std::optional<ServerCopy> books = {};
  bool has_missed_save = false;
};

/// Lives for one call. The comparison takes place on copies, once the real call has returned. If
/// the call did not return in the first run, prepare() ends the second.
class WatchedCall {
 public:
  WatchedCall(TestedFunction function, ServerWatch& watch, StorageWatch* storage = nullptr);
  WatchedCall(const WatchedCall&) = delete;
  WatchedCall& operator=(const WatchedCall&) = delete;
  ~WatchedCall();

  /// If so, call prepare() before the real call.
  bool needs_copy() const;
  void prepare(std::unique_ptr<TestedProgram> copy, TestCall arguments = {});

  bool is_idle = false;  ///< set this after a tick that only advanced the timers

 private:
  ServerCopy books_in(const ServerState& state) const;
  void end_before_call();
  void compare_tick();
  void compare(const ServerCopy& before, const ServerInput& input);

  TestedFunction function_;
  ServerWatch& watch_;
  StorageWatch* storage_;
  std::size_t number_ = 0;  // 0 for a call into a copy
  std::size_t harmful_before_ = 0;
  bool is_compared_ = false;
  bool will_not_return_ = false;
  bool skips_inner_calls_ = false;
  std::optional<ServerCopy> before_;
  std::optional<ServerInput> input_;
};

}  // namespace raft::mine
