#include "raft/coordination/slow_links.h"

#include <variant>

namespace raft::coordination {

void SlowLinks::received(const Message& message, std::uint64_t now) {
  Link& link = links_[message.from_member.value];
  if (const auto* const request = std::get_if<AppendEntries>(&message.body)) {
    link.last = message;
    link.last->body =
        AppendEntries{.prev_log = request->prev_log, .leader_commit = request->leader_commit};
  } else if (message.is<AppendEntriesReply>() || message.is<InstallSnapshot>() ||
             message.is<InstallSnapshotReply>() || message.is<RequestVoteReply>()) {
    link.last = message;  // a forwarded command can overtake the first acknowledgment after a vote
  } else {
    // A server that asks for votes neither leads nor follows.
    if (message.is<RequestPreVote>() || message.is<RequestVote>()) link.last.reset();
    return;
  }
  link.received_at = link.handled_at = now;
}

std::optional<Message> SlowLinks::receiving(std::uint64_t peer, std::uint64_t now) {
  Link& link = links_[peer];
  if (now - link.handled_at < timing_.heartbeat_interval) return std::nullopt;
  link.handled_at = now;
  // On a fast link, the next heartbeat is often just arriving.
  if (now - link.received_at > 2 * std::uint64_t{timing_.heartbeat_interval}) link.busy_at = now;
  if (now - link.received_at > max_election_timeouts * timing_.election_timeout_min) {
    link.last.reset();
  }
  std::optional<Message> repeated;
  // rule: partial-frame-is-contact
  repeated = link.last;
  return repeated;
}

std::uint64_t SlowLinks::busy_at(std::uint64_t peer) const {
  const auto found = links_.find(peer);
  return found != links_.end() ? found->second.busy_at : 0;
}

}  // namespace raft::coordination
