#pragma once
/// @file
/// The rule "durable before sent" (paper, Figure 2). A step's messages and committed entries wait
/// here until everything that was saved up to that step is on the disk. So a power failure cannot
/// make a server forget anything that it has told another.

#include <cstdint>
#include <deque>
#include <optional>
#include <tuple>
#include <variant>

#include "raft/core/log.h"
#include "raft/core/snapshot.h"
#include "raft/node/any_message.h"
#include "raft/server/durable_log.h"
#include "raft/storage/write_ahead_log.h"

namespace raft {

/// An InstallSnapshot whose bytes have yet to be read from the file.
struct ChunkToSend {
  Message message;
  std::uint64_t max_bytes = 0;
  auto fields() const { return std::tie(message, max_bytes); }
};

/// Saves are identified by their numbers from the write-ahead log. A regular value.
class Outbox {
 public:
  /// Something to send, a chunk to restore, or the index up to which entries may be applied.
  using Item = std::variant<Message, ChunkToSend, SnapshotPiece, LogIndex>;

  /// The disk work that a step's outputs depend on.
  struct Barrier {
    std::uint64_t save = 0;         ///< the latest save
    std::uint64_t chunk_write = 0;  ///< the operation that stores the latest chunk from the leader
    auto fields() const { return std::tie(save, chunk_write); }
  };

  /// @param recovered  the end of the log that was read from the disk at startup
  Outbox(bool parallel_write, LogPosition recovered)
      : parallel_write_(parallel_write), durable_(parallel_write ? recovered : LogPosition{}) {}

  /// Moves a step's messages and chunk out of `effects`.
  void add_step(Effects& effects, Barrier barrier, bool leads, const Log& log,
                const storage::WriteAheadLog& wal);
  /// Adds an item that is due when `save` is durable.
  void add(Item item, std::uint64_t save);
  /// Removes the next item that is due.
  /// @param chunk_written  the latest operation on a snapshot file that has completed
  std::optional<Item> next(const storage::WriteAheadLog& wal, std::uint64_t chunk_written);

  /// With parallel writes: the durable end of a leader's log, if it has moved since the last call.
  std::optional<LogPosition> take_written(bool leads, const storage::WriteAheadLog& wal);
  /// With parallel writes: an entry that is committed and on this disk need not wait for the sync
  /// of later entries.
  LogIndex committed_and_durable(const Log& log) const { return durable_.committed(log); }

  auto fields() const { return std::tie(waiting_, chunk_replies_, durable_); }

 private:
  struct Waiting {
    std::uint64_t save = 0;
    Item item;
    auto fields() const { return std::tie(save, item); }
  };
  struct ChunkReply {
    Barrier barrier;
    Message message;
    auto fields() const { return std::tie(barrier, message); }
  };

  bool parallel_write_;
  DurableLog durable_;
  std::deque<Message> early_;             // need not wait for the disk
  std::deque<Waiting> waiting_;           // in the order of their steps
  std::deque<ChunkReply> chunk_replies_;  // apart, so that they delay no other reply
};

}  // namespace raft
