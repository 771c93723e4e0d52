#include "raft/server/outbox.h"

#include <algorithm>
#include <utility>

namespace raft {
namespace {

// These promise nothing about the sender's log, so they depend only on its term being saved.
bool needs_only_term(const Message& message, bool leads) {
  return (leads && message.is<AppendEntries>()) || message.is<VerifyLeader>() ||
         message.is<VerifyLeaderReply>() || message.is<ReadIndex>() || message.is<ReadIndexReply>();
}

template <class T>
T pop(std::deque<T>& queue) {
  T first = std::move(queue.front());
  queue.pop_front();
  return first;
}

}  // namespace

void Outbox::add_step(Effects& effects, Barrier barrier, bool leads, const Log& log,
                      const storage::WriteAheadLog& wal) {
  if (parallel_write_) durable_.step_ended(effects, barrier.save, log);
  const bool may_send_early = parallel_write_ && wal.ready() && durable_.has_term(wal.durable());
  for (Message& message : effects.messages) {
    if (may_send_early && needs_only_term(message, leads)) {
      early_.push_back(std::move(message));
    } else if (message.is<InstallSnapshotReply>()) {
      // The leader sends more chunks when it gets this reply, so holding it until the write has
      // completed paces the transfer by our disk. A second copy tells the leader that a chunk is
      // missing. More would only pile up while the disk is stuck.
      const auto copies = std::ranges::count(chunk_replies_, message, &ChunkReply::message);
      if (copies < 2) chunk_replies_.push_back({barrier, std::move(message)});
    } else {
      add(std::move(message), barrier.save);
    }
  }
  if (effects.piece) add(*std::move(effects.piece), barrier.save);
  if (effects.apply.needed()) add(effects.apply.up_to, barrier.save);
}

void Outbox::add(Item item, std::uint64_t save) { waiting_.push_back({save, std::move(item)}); }

std::optional<Outbox::Item> Outbox::next(const storage::WriteAheadLog& wal,
                                         std::uint64_t chunk_written) {
  if (!early_.empty()) return pop(early_);
  if (!wal.ready()) return std::nullopt;
  if (!chunk_replies_.empty()) {
    const Barrier& barrier = chunk_replies_.front().barrier;
    const bool is_due = barrier.save <= wal.durable() && barrier.chunk_write <= chunk_written;
    if (is_due) return pop(chunk_replies_).message;
  }
  if (!waiting_.empty() && waiting_.front().save <= wal.durable()) return pop(waiting_).item;
  return std::nullopt;
}

std::optional<LogPosition> Outbox::take_written(bool leads, const storage::WriteAheadLog& wal) {
  durable_.synced(wal.durable());
  return leads ? durable_.take_news() : std::nullopt;
}

}  // namespace raft
