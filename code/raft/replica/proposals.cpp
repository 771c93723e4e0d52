#include "raft/replica/proposals.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "raft/wire/extension.h"

namespace raft::net {

void Proposals::add(RequestId id, const Request& request) {
  if (request.request_id.empty()) {
    plain_.ids.push_back(id);
    plain_.commands.emplace_back(request.bytes);
    return;
  }
  const auto led_for = replica_.duration_of(replica_.now - replica_.led_since());
  identified_.ids.push_back(id);
  identified_.commands.push_back(
      wire::encode(wire::IdentifiedCommand{.leader_ms = static_cast<std::uint64_t>(led_for.count()),
                                           .lifetime_ms = request.id_lifetime_ms,
                                           .max_table_bytes = max_table_bytes(),
                                           .id = request.request_id,
                                           .command = request.bytes}));
}

// If results may differ between replicas, so may the sizes of their tables. The leader must then
// decide for all of them whether the table is full.
std::uint64_t Proposals::max_table_bytes() const {
  const std::uint64_t limit = replica_.settings.request_id_table_bytes;
  if (replica_.machine.has_deterministic_results) return limit;
  return replica_.machine.request_id_bytes >= limit ? 0 : std::numeric_limits<std::uint64_t>::max();
}

void Proposals::append() {
  append(plain_, EntryKind::command);
  if (append(identified_, EntryKind::extension)) upgrades_.note_extension();
}

bool Proposals::append(Batch& batch, EntryKind kind) {
  if (batch.ids.empty()) return false;
  auto position = replica_.server.propose(batch.commands, {}, kind);
  for (const RequestId id : batch.ids) {
    if (position) {
      remember({*position, id});
      position->index = position->index.next();
    } else if (position.error().why == Refusal::too_much_uncommitted) {
      pending_.retry(id, "the leader has too many uncommitted entries", Cause::overloaded);
    } else {
      pending_.retry(id,
                     replica_.leads() ? "the leader is transferring its leadership" : "no leader");
    }
  }
  batch.ids.clear();
  batch.commands.clear();
  return position.has_value();
}

void Proposals::remember(Appended appended) {
  const auto index_of = [](const Appended& one) { return one.position.index; };
  if (appended_.empty() || index_of(appended_.back()) <= index_of(appended)) {
    return appended_.push_back(appended);
  }
  // The log was truncated since an earlier term in which this replica led.
  appended_.insert(std::ranges::upper_bound(appended_, index_of(appended), {}, index_of), appended);
}

void Proposals::applied(LogPosition position, Result result) {
  RequestId own = 0;
  for (; !appended_.empty() && appended_.front().position.index <= position.index;
       appended_.pop_front()) {
    const auto& [expected, id] = appended_.front();
    if (pending_.find_in_flight(id) == nullptr) continue;
    if (expected == position) {
      own = id;
    } else {
      pending_.retry(id, "the leader changed");
    }
  }
  if (own != 0) pending_.finish(own, std::move(result));
}

void Proposals::restored(LogIndex last) {
  for (; !appended_.empty() && appended_.front().position.index <= last; appended_.pop_front()) {
    const RequestId id = appended_.front().id;
    if (pending_.find_in_flight(id) == nullptr) continue;
    pending_.lose_attempt(id, "a snapshot replaced the command's log entry");
  }
}

}  // namespace raft::net
