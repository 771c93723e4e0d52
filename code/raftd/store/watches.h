#pragma once
/// @file
/// Watches: clients that are told of each change of their keys, from a revision on, in order, none
/// of them lost and none twice. They are no part of the state. Each server has its own, and takes
/// what it tells from the store's history.
///
/// So a watch needs no queue. It is a place in the history: "told up to before revision 17". A
/// client that reads slowly falls behind, and holds up nobody; a client that comes back asks for
/// the revision after the last one that it has seen, and is told what it missed. Only what was
/// compacted cannot be told any more. A watch that is further behind ends, and says so.
///
/// Whoever has the connections calls applied() behind each command, and then next() for a
/// connection that can take more, until there is nothing.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raftd/store/key_value.h"
#include "raftd/store/store.h"

namespace raft::store {

/// A connection, on which a client may have many watches. Whoever has it gives it a number.
using StreamId = std::uint64_t;
/// A client's name for a watch, unique in its stream.
using WatchId = std::int64_t;
/// Stands for no watch, or for all of a stream.
inline constexpr WatchId no_watch = -1;

/// The wish to watch. Unlike elsewhere, an empty key is the smallest key there is.
struct WatchCreate {
  std::string key = {};
  std::string range_end = {};
  Revision start_revision = 0;   ///< the first that is told; 0: the next; it may be a future one
  bool no_put = false;           ///< tell no PUT
  bool no_delete = false;        ///< tell no DELETE
  bool prev_kv = false;          ///< tell what was there before, unless that was compacted
  bool progress_notify = false;  ///< say now and then up to where there was nothing to tell
  bool fragment = false;         ///< a revision with much in it may be told in several responses
  WatchId id = 0;                ///< 0: the first from 0 on that was not used
};

/// What a client is told.
struct WatchResponse {
  /// The watch has been told all up to this revision; if created or canceled, that of the store.
  Revision revision = 0;
  WatchId id = no_watch;
  bool created = false;
  bool canceled = false;
  bool fragment = false;          ///< the next response goes on with the same revisions
  Revision compact_revision = 0;  ///< it was canceled since all before this revision is forgotten
  std::string cancel_reason = {};
  /// Of whole revisions, in their order; but see `fragment`. None: everything up to `revision` was
  /// told before. That is said of the whole stream, if there is no id.
  std::vector<Event> events = {};

  friend bool operator==(const WatchResponse&, const WatchResponse&) = default;
};

/// Limits the events that Watches::before_compaction() buffers, in bytes. Each limit can be
/// exceeded by one response, because a revision is never split.
struct WatchBufferLimits {
  std::size_t per_stream = std::size_t{8} << 20;
  std::size_t total = std::size_t{64} << 20;
};

/// All watches of a server.
class Watches {
 public:
  /// @param bytes_per_response  above that, more revisions wait for the next response
  explicit Watches(std::size_t bytes_per_response = 1 << 20) : enough_(bytes_per_response) {}
  Watches(std::size_t bytes_per_response, WatchBufferLimits limits)
      : enough_(bytes_per_response), limits_(limits) {}

  // What clients ask. The responses come out of next().
  void create(StreamId stream, WatchCreate wanted, const Store& store);
  void cancel(StreamId stream, WatchId id);
  /// Instead of create(): the client is told why there is no watch.
  void refuse(StreamId stream, std::string_view reason, const Store& store);
  /// Ends the watches against which there is something to say now; their clients are told what.
  /// @return as applied()
  std::vector<StreamId> end_where(
      const std::function<std::optional<std::string>(StreamId, const WatchCreate&)>& objection);
  /// Up to where has everything on this stream been told? Answered as soon as nothing is left and
  /// the store has reached the start revision of every watch on the stream.
  void request_progress(StreamId stream);
  /// The client is gone.
  void close(StreamId stream);

  /// The store has executed commands, or taken up a snapshot. @return the streams on which
  /// there is something new to tell. Each change is compared with the watches of its key, and with
  /// the range watches whose keys all share a prefix with it. Changes after
  /// Store::complete_revision() are left for a later call.
  std::vector<StreamId> applied(const Store& store);
  /// Call this with the store as it was just before a successful compaction at `revision`. It calls
  /// applied(), and buffers the undelivered events that the compaction would remove, so that their
  /// watches survive. A watch whose events exceed the limits is canceled by next() as usual.
  /// @return as applied()
  std::vector<StreamId> before_compaction(const Store& before,
                                          Revision revision = Keyspace::latest);
  /// The next response on this stream; none, if there is nothing to tell. The store is that of the
  /// last applied(). For the cost, see visit_changes() (store/change_search.h).
  std::optional<WatchResponse> next(StreamId stream, const Store& store);
  /// A while has passed: those who asked for it are told how far they are, unless they heard
  /// anything meanwhile or their start revision has not been reached. @return as applied()
  std::vector<StreamId> notify_progress();

  /// How many there are.
  std::size_t size() const { return size_; }
  /// How many responses wait already for next(): to what the client has asked, mostly. What it is
  /// to be told of changes does not wait here, but in the store; see before_compaction().
  std::size_t waiting(StreamId stream) const;
  /// About how much memory the watches of this stream and its buffered events take.
  std::size_t bytes(StreamId stream) const;

 private:
  struct Watch {
    WatchCreate wanted = {};
    Revision next = 0;       // from here on it was told nothing; if it is not behind, more may be
    bool behind = false;     // there is an event for it from `next` on
    bool heard = false;      // anything since notify_progress()
    std::uint64_t turn = 0;  // identifies its entry in Stream::behind; 0 if it has none
    bool indexed = false;    // it is in a WatchIndex
    // Progress before this revision would make the client resume before its start.
    Revision progress_from = 0;
  };
  struct Turn {
    std::uint64_t number = 0;
    WatchId id = 0;
  };
  struct Stream {
    std::map<WatchId, Watch> watches = {};
    std::deque<Turn> behind = {};  // in turn, so that none waits for ever; may have stale entries
    std::uint64_t turns = 0;
    std::deque<WatchResponse> ready = {};
    std::multiset<Revision> progress_from = {};  // of each watch
    WatchId next_id = 0;
    std::size_t bytes = 0;
    std::size_t buffered = 0;  // the bytes of the events in `ready`
    bool progress_requested = false;

    void enqueue(WatchId id, Watch& watch);
    Watch* watch_of(const Turn& turn);  // null if the entry is stale
    Revision earliest_progress() const {
      return progress_from.empty() ? 0 : *progress_from.rbegin();
    }
  };
  using Name = std::pair<StreamId, WatchId>;
  using WatchIndex = std::map<std::string, std::set<Name>, std::less<>>;

  std::set<Name>& neighbours_of(const WatchCreate& wanted);
  static std::vector<StreamId> without_duplicates(std::vector<StreamId> streams);
  void add_to_index(const Name& name, Watch& watch);
  void forget(StreamId stream, WatchId id);
  bool fall_behind(const Name& name, const KeyValue& change, std::vector<StreamId>& woken);
  void wake_ranges(const KeyValue& change, std::vector<StreamId>& woken);
  bool search_instead(Keyspace::History::Iterator& change, const Keyspace& keys,
                      std::vector<StreamId>& woken);
  void wake_for_progress(std::vector<StreamId>& woken);
  std::vector<StreamId> skipped(Revision first);
  WatchResponse tell(WatchId id, Watch& watch, const Store& store) const;
  void split(WatchResponse whole, bool may_split, Stream& stream);
  WatchResponse pop_ready(Stream& stream);
  std::size_t buffer(const Name& name, const Store& store, Revision last, std::size_t max_bytes);

  std::size_t enough_;
  WatchBufferLimits limits_;
  Revision seen_ = 0;    // up to here the changes were looked at
  Revision newest_ = 0;  // the store's last known revision; create() may see it before applied()
  std::size_t size_ = 0;
  std::size_t buffered_ = 0;  // the sum of Stream::buffered
  std::map<StreamId, Stream> streams_;
  std::set<StreamId> awaiting_start_;  // their progress request waits for a start revision
  // Those that a change may have to wake. One that is still behind at the next change drops out
  // until it has caught up.
  WatchIndex of_one_key_;
  WatchIndex of_ranges_;  // by the prefix that all keys of the range share
};

}  // namespace raft::store
