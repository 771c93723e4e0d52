#include "raft/replica/proposals.h"

#include <algorithm>
#include <utility>

namespace raft::net {
namespace {

const char* describe_refusal(Refusal refusal) {
  switch (refusal) {
    case Refusal::transfer_in_progress:
      return "the leader is transferring its leadership";
    case Refusal::too_much_uncommitted:
      return "the leader has too many uncommitted entries";
    default:
      return "no leader";
  }
}

}  // namespace

void Proposals::add(RequestId id, const std::string& command) {
  ids_.push_back(id);
  commands_.emplace_back(command);
}

void Proposals::append() {
  if (ids_.empty()) return;
  auto position = replica_.server.propose(commands_);
  for (const RequestId id : ids_) {
    if (position) {
      remember({*position, id});
      position->index = position->index.next();
    } else {
      pending_.retry(id, describe_refusal(position.error().why));
    }
  }
  ids_.clear();
  commands_.clear();
}

void Proposals::remember(Appended appended) {
  const auto index_of = [](const Appended& one) { return one.position.index; };
  if (appended_.empty() || index_of(appended_.back()) <= index_of(appended)) {
    return appended_.push_back(appended);
  }
  // The log was truncated since an earlier term in which this replica led.
  appended_.insert(std::ranges::upper_bound(appended_, index_of(appended), {}, index_of), appended);
}

void Proposals::applied(LogPosition position, std::string result) {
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
    pending_.fail(id, "a snapshot replaced the command's log entry");
  }
}

}  // namespace raft::net
