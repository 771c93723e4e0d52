#include "raft/server/outbox.h"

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
    } else {
      add(std::move(message), barrier.save);
    }
  }
  if (effects.piece) add(*std::move(effects.piece), barrier.save);
  if (effects.apply.needed()) add(effects.apply.up_to, barrier.save);
}

void Outbox::add(Item item, std::uint64_t save) { waiting_.push_back({save, std::move(item)}); }

std::optional<Outbox::Item> Outbox::next(const storage::WriteAheadLog& wal, std::uint64_t) {
  if (!early_.empty()) return pop(early_);
  if (!wal.ready()) return std::nullopt;
  if (!waiting_.empty() && waiting_.front().save <= wal.durable()) return pop(waiting_).item;
  return std::nullopt;
}

std::optional<LogPosition> Outbox::take_written(bool leads, const storage::WriteAheadLog& wal) {
  durable_.synced(wal.durable());
  return leads ? durable_.take_news() : std::nullopt;
}

}  // namespace raft
