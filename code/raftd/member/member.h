#pragma once
/// @file
/// One member of an etcd-compatible cluster, with no threads, sockets, files or clocks. The same
/// settings and inputs always give the same outputs, so it runs in a simulation as it does in
/// raftd.
///
/// A driver repeats these steps:
///
/// 1. Pass in whatever has arrived: requests, messages, disk completions and ticks.
/// 2. Call proceed(), and handle the outputs.
/// 3. Call deliver(), which runs the callbacks of finished requests and of watch streams.
/// 4. Wait for more input, unless has_work().

#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/invariants/view.h"
#include "raft/membership/configuration.h"
#include "raftd/member/address_book.h"
#include "raftd/member/outputs.h"
#include "raftd/member/request.h"
#include "raftd/member/settings.h"
#include "raftd/member/tracer.h"
#include "raftd/member/watch_sink.h"

namespace raft::member {

/// A member's view of the cluster.
struct Status {
  std::uint64_t cluster = 0;
  std::uint64_t member = 0;
  ServerId slot = {};
  std::uint64_t leader = 0;  ///< a member ID; 0 if no leader is known
  Term term = {};
  LogIndex last_index = {};
  LogIndex commit_index = {};
  LogIndex applied_index = {};
  std::uint64_t leader_changes = 0;  ///< the number of leaders seen since the start
  std::uint64_t origin = 0;          ///< in the ProposalId of this run's commands
};

/// A member's load, for monitoring.
struct Statistics {
  std::uint64_t quota_bytes = 0;
  std::size_t proposals_pending = 0;   ///< this member's commands that are not yet applied
  std::uint64_t proposals_failed = 0;  ///< those that timed out, or met an overloaded leader
  std::size_t watch_streams = 0;
  std::size_t watches = 0;
};

/// Why a member cannot continue.
struct Failure {
  std::string reason = {};
  bool permanent = false;        ///< a restart will not help
  bool wrong_directory = false;  ///< a peer has met this member with another one, or a later one
};

/// Not thread-safe.
class Member {
 public:
  /// Recovers the log from `disk`, which it only reads. An empty disk gives a new member.
  /// @return the member, or what is wrong with the log and the remedy
  static std::expected<std::unique_ptr<Member>, std::string> start(const Settings& settings,
                                                                   const storage::DiskReader& disk);
  /// Callbacks that have not run by now never do.
  ~Member();

  /// Starts a request. The callback never runs before this returns.
  RequestId submit(Request request, RequestContext context, Callback callback);
  /// Fails the request with `canceled`, unless it has finished.
  void cancel(RequestId id);

  /// Opens a stream. Add watches to it with CreateWatchRequest. The functions below ignore a stream
  /// that has been closed.
  store::StreamId open_watch_stream(WatchSink sink);
  void cancel_watch(store::StreamId stream, store::WatchId watch);
  void request_watch_progress(store::StreamId stream);
  /// The sink has written its last responses, and can take more.
  void acknowledge_watch(store::StreamId stream);
  /// The sink is not called again.
  void close_watch_stream(store::StreamId stream);
  /// Whether so many replies are queued that the driver should stop reading the stream's requests.
  bool watch_stream_is_full(store::StreamId stream) const;
  /// The approximate memory of the stream's watches, in bytes.
  std::size_t watch_stream_bytes(store::StreamId stream) const;

  /// The driver must have admitted the sender, and set `from_member` and `to_member`.
  void receive(const Message& message);
  /// @param from  the ID of the sender, whom the driver has authenticated
  void receive(std::uint64_t from, PeerMessage message);
  /// Part of a frame has arrived from this peer, whom the driver has admitted.
  void receiving(std::uint64_t from);
  /// Call it on each tick while frames for this peer are waiting for the link.
  void sending(std::uint64_t to);
  /// A peer has connected and described itself, or has sent another announcement. This member may
  /// not have its entry in the log yet. Returns the reason to send to a peer that is rejected.
  std::expected<void, std::string> admit(const AddressBook::Entry& peer,
                                         const coordination::Announcement& announcement);
  coordination::Announcement announcement_for(std::uint64_t peer) const;
  /// That peer's admit() has returned `reason`.
  void rejected_by(std::uint64_t peer, std::string_view reason);
  void disk_completed(const storage::DiskCompletion& completion);
  /// Call it every Settings::tick. Do not make up for ticks that were missed.
  void tick();

  /// Acts on everything that was passed in, but may leave committed entries for later calls. `now`
  /// must have been read after those inputs arrived.
  Outputs& proceed(Time now);
  /// Runs the callbacks that are due.
  void deliver();
  /// Whether another round of proceed() and deliver() is needed even without input.
  bool has_work() const;

  /// Call it first in a graceful stop. The member keeps serving, but no longer reports `no_leader`,
  /// after which clients would not resume their watches.
  void begin_shutdown();
  /// If this member leads, starts a transfer to a voter that responds. Call it again to retry.
  void resign();
  /// Fails all pending and future requests with `stopped`. Raft keeps running.
  void stop_serving();
  /// `tracer` may be null, and must otherwise outlive its use here.
  void set_tracer(Tracer* tracer);

  Status status() const;
  Statistics statistics() const;
  Header header() const;
  /// Set once the disk has failed, the member has been removed, or its directory is refused.
  std::optional<Failure> failure() const;
  /// For whom the member waits, if its cluster has not formed.
  std::optional<std::string> describe_missing_founders() const;
  /// The known members. It can include removed ones, which may not know of their removal yet.
  const AddressBook& book() const;
  /// The URLs at which to try a member of the book, in order. They can include more than its entry
  /// has, because this member's log may have the wrong address. Soon after a member's removal has
  /// committed, there are none.
  std::vector<std::string> urls_of(const AddressBook::Entry& peer) const;
  /// The latest configuration. It is empty until a new member finds itself in the log.
  const Configuration& configuration() const;
  /// Whether the removal of `peer` is committed.
  bool was_removed(const AddressBook::Entry& peer) const;
  /// The applied state. Read keys through requests: a large delete may be unfinished.
  const security::GuardedStore& state() const;
  /// The Raft node's state, valid until the next call that is not const.
  View view() const;
  /// The number of the last save that is on the disk.
  std::uint64_t durable_save() const;
  /// Whether the disk had no log when the member started.
  bool log_is_new() const;

 private:
  struct Components;

  explicit Member(std::unique_ptr<Components> components);

  std::unique_ptr<Components> parts_;
};

}  // namespace raft::member
