#pragma once
/// @file
/// Delivers watch responses (store/watches.h) to their streams, with flow control. It cancels the
/// watches of users who lose their permission, and ends the streams of clients that must log in.

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raftd/member/core.h"
#include "raftd/member/watch_sink.h"
#include "raftd/store/watches.h"

namespace raft::member {

/// Functions that take a stream ignore one that is closed. See Member for their meaning.
class WatchDispatcher {
 public:
  explicit WatchDispatcher(Core& core)
      : core_(core), watches_(core.settings.max_watch_batch_bytes, core.settings.watch_buffers) {}

  store::StreamId open(WatchSink sink);
  /// Creates the watch, or tells the stream that the caller may not read its keys.
  /// @param context  has the credentials that `caller` came from
  void create(store::StreamId id, store::WatchCreate watch, const security::Caller& caller,
              const RequestContext& context);
  /// Tells the stream that a watch could not be created. It may call the sink.
  void reject(store::StreamId id, store::Error error);
  void cancel(store::StreamId id, store::WatchId watch);
  void request_progress(store::StreamId id);
  void acknowledge(store::StreamId id);
  void close(store::StreamId id);
  bool is_full(store::StreamId id) const;
  std::size_t bytes(store::StreamId id) const { return watches_.bytes(id); }
  std::size_t stream_count() const { return streams_.size(); }
  std::size_t watch_count() const { return watches_.size(); }

  /// Saves the events that watches would lose to a compaction of this store.
  void before_compaction(const store::Store& before);
  /// Call it after entries have been applied.
  void update();
  /// @param leader_lost  whether to notify the streams that require a leader
  void tick(bool leader_lost);
  /// Calls the sinks.
  void deliver();
  bool has_work() const { return !ready_.empty() || !leaderless_.empty() || !logged_out_.empty(); }

 private:
  struct Stream {
    std::shared_ptr<WatchSink> sink = {};  // shared, because a sink may close its own stream
    security::Caller caller = {};
    Credentials credentials = {};
    ClientConnection connection = {};
    bool queued = false;  // in ready_
    bool busy = false;    // its last responses are not acknowledged
    bool told_leader_lost = false;
    bool predates_auth = false;  // authentication was off when it was opened
    bool needs_login = false;    // it gets no more responses
  };

  void wake(store::StreamId id);
  void wake(const std::vector<store::StreamId>& ids);
  std::optional<std::string> denial(const Stream& stream, const store::WatchCreate& watch) const;
  void refresh_caller(Stream& stream) const;
  void require_login(store::StreamId id, store::Error error);
  void recheck_permissions();
  void deliver(store::StreamId id);

  Core& core_;
  store::Watches watches_;
  std::map<store::StreamId, Stream> streams_;
  std::vector<store::StreamId> ready_;  // may have responses
  std::vector<store::StreamId> leaderless_;
  std::vector<std::pair<store::StreamId, store::Error>> logged_out_;
  store::StreamId last_id_ = 0;
  security::RolesRevision checked_revision_ = 0;
};

}  // namespace raft::member
