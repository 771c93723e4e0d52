#pragma once
/// @file
/// Keeps a server with the wrong directory out of its cluster, and two histories apart.
///
/// Raft assumes that an ID names one disk, that the disk never goes back, and that a cluster has
/// one history. A server cannot check that alone, so it announces what it knows about all
/// directories ahead of its messages, and the receiver stores that before it acts on a message. Any
/// server that depends on the vote or entry of another, even indirectly, therefore knows with which
/// directory and in which start it was given.
///
/// | The mistake | What reveals it |
/// |---|---|
/// | A majority has empty directories | A founder is missing (founding.h) |
/// | An empty directory, or another cluster's | Its incarnation number (incarnations.h) |
/// | A copy from before a restart | It lacks that start (starts.h) |
/// | A more recent copy | It lacks entries that a running peer knows it has stored |
///
/// Peers store a server's number and start only once it votes or replicates. A wrong directory that
/// is refused before that leaves no trace, so it cannot turn the other servers against each other.

#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raft/coordination/announcement.h"
#include "raft/coordination/founding.h"
#include "raft/coordination/local_server.h"
#include "raft/core/log.h"
#include "raft/node/any_message.h"

namespace raft::coordination {

/// What a directory stores about itself and the other members' directories.
struct DirectoryRecords {
  Incarnations numbers = {};
  StartHistory own_starts = {};
  PeerStarts peer_starts = {};
  /// The ID of the peer that found this directory to be an old copy, or 0. It is stored, because
  /// that peer may be down at the next start.
  std::uint64_t refused_by = 0;

  friend bool operator==(const DirectoryRecords&, const DirectoryRecords&) = default;
};

/// Not thread-safe.
class Admission {
 public:
  using Member = Incarnations::Member;
  /// Replaces the directory's records. They are durable when it returns.
  using Store = std::function<std::expected<void, std::string>(const DirectoryRecords&)>;

  /// What the driver supplies for one start.
  struct Settings {
    DirectoryRecords stored = {};  ///< must have the server's own number
    std::uint32_t start = 0;       ///< random
    Store store = {};
  };

  /// Why a peer is rejected.
  struct Rejection {
    enum class Kind : std::uint8_t {
      peer_replaced,  ///< The peer has run with another directory, and must stop.
      peer_outdated,  ///< The peer has an old copy of its directory, and must stop.
      self_refused,   ///< This server must stop. See refusal().
      two_histories,  ///< Neither side can tell which is right, so both keep running.
      disk_error,
    };

    Kind kind = Kind::two_histories;
    Member member = {};      ///< that has run with two directories
    std::string error = {};  ///< of the disk
  };

  /// Why this server must stop.
  struct Refusal {
    bool outdated = false;   ///< its directory is certainly an old copy, and not just another one
    std::uint64_t peer = 0;  ///< the ID of the server that knows better
  };

  /// `server` must outlive this object.
  /// @param log      the server's, as it has just been recovered
  /// @param initial  the cluster's first configuration; empty if this server joins
  Admission(const LocalServer& server, const Log& log, Member self, const Configuration& initial,
            Settings settings);

  /// What to send to that peer before any message.
  Announcement announcement_for(Member peer) const;
  /// Whether all peers need a new announcement before any further message.
  bool take_changed();
  /// Call it for each announcement. Waits for the disk if any of it is new.
  std::expected<void, Rejection> admit(Member peer, const Announcement& theirs);
  /// That peer has rejected our announcement, as `peer_replaced` or `peer_outdated`.
  void rejected_by(std::uint64_t peer, Rejection::Kind kind);

  /// Whether the node may see this message, whose sender has been admitted.
  bool may_receive(const Message& message);
  /// Whether the message may be sent. Check take_changed() afterwards.
  bool may_send(const Message& message);
  /// The disk error that made one of those two return false, once.
  std::optional<std::string> take_error() { return std::exchange(error_, std::nullopt); }

  /// While this holds, the node must get no ticks, and the server must serve nothing.
  bool awaits_founders() const { return founding_.has_value(); }
  /// The IDs of the founders that it waits for.
  std::vector<std::uint64_t> missing_founders() const;
  /// Call it on each tick. Returns whether to log missing_founders().
  bool should_report_founders();
  const std::optional<Refusal>& refusal() const { return refusal_; }

 private:
  using Stage = Announcement::Stage;

  std::optional<Rejection> find_conflict(Member peer, const Announcement& theirs);
  std::set<Member> diverging_starts(Member peer, const Announcement& theirs) const;
  bool lacks(Acknowledged acknowledged) const;
  Removals removals() const;
  bool is_unused() const;
  Rejection refuse(Refusal refusal);

  bool shows_founding(Member peer, const Announcement& theirs) const;
  std::expected<void, std::string> meet(Member peer, const Announcement& theirs);
  std::expected<void, std::string> learn(Member peer, const Announcement& theirs);
  std::expected<void, std::string> advance(Stage stage, DirectoryRecords records);
  bool takes_part(const Message& message);
  void remember(Member peer, Acknowledged acknowledged);

  const LocalServer& server_;
  Member self_;
  Store store_;
  DirectoryRecords known_;  // on the disk from Stage::established on
  StartHistory starts_;     // with this one
  Stage stage_ = Stage::unfounded;
  std::optional<Founding> founding_;
  std::vector<std::uint64_t> reported_founders_;
  Removals announced_removals_;
  std::map<ServerId, std::pair<std::uint64_t, Acknowledged>> acknowledged_;  // by each slot's ID
  Acknowledged progress_;
  Acknowledged announced_progress_;
  std::uint64_t announced_at_ = 0;  // a tick
  std::optional<Term> emptied_in_;  // the term in which recovery may have emptied the log
  std::optional<Refusal> refusal_;
  std::optional<std::string> error_;
  bool reported_error_ = false;
  bool changed_ = false;
};

}  // namespace raft::coordination
