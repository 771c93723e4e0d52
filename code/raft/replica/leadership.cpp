#include "raft/replica/leadership.h"

#include <utility>

namespace raft::net {

void Leadership::receive(ReplicaId sender, const BacklogNotice& notice) {
  lagging_.receive(sender, notice, replica_.now);
}

void Leadership::poll() {
  update_backlog();
  successor_.poll(voters_to_avoid());
  transfer_if_behind();
}

void Leadership::update_backlog() {
  if (!replica_.leads()) lagging_.end_slowdowns();
  const bool slow_down = replica_.leads() && lagging_.poll(replica_.now, replica_.applied_index());
  backlog_.update(slow_down && !stopping_);
  if (backlog_.is_delayed()) lagging_.slowed_down(replica_.now, replica_.applied_index());
}

// ---- Handing over

// As the leader, a replica that is far behind could answer nothing until it had caught up.
ServerSet Leadership::voters_to_avoid() const {
  const ServerSet voters = replica_.configuration().voters;
  const ServerSet avoided = lagging_.slots(replica_.now) & voters;
  if (avoided.empty()) return avoided;
  return avoided.contains_all(replica_.connected_slots() & voters) ? ServerSet{} : avoided;
}

void Leadership::transfer_if_behind() {
  const bool behind = replica_.leads() && backlog_.far_behind();
  ServerSet avoided;
  if (behind) {
    const ServerSet unreachable = replica_.configuration().voters - replica_.connected_slots();
    avoided = lagging_.slots(replica_.now) | unreachable;
  }
  const auto successor = lagging_leader_.poll(behind, avoided);
  if (!successor) return;
  const std::uint64_t waiting = replica_.commit_index().value - replica_.applied_index().value;
  replica_.log("transferring the leadership to replica " +
               std::to_string(replica_.id_in(*successor)) +
               ", because the state machine is slow, and " + std::to_string(waiting) +
               " entries are waiting for it");
}

void Leadership::shut_down(std::string reason) {
  stopping_ = std::move(reason);
  graceful_stop_.begin();
}

// ---- Reporting

// The leader gets a notice before each reply, so that it never acts on a reply without it. The
// others need one less often: any of them may lead next, or may be waiting for our response.
void Leadership::report_backlog(bool has_messages) {
  update_backlog();
  const BacklogNotice notice{replica_.applied_index(), backlog_.far_behind()};
  if (!notice.far_behind && !reported_backlog_) return;
  const ReplicaId leader = replica_.leads() ? 0 : replica_.leader();
  const bool broadcasts = replica_.now >= next_broadcast_ || !notice.far_behind;
  if (leader != 0 && (has_messages || broadcasts)) replica_.send(leader, notice);
  reported_backlog_ = notice.far_behind;
  if (!broadcasts) return;
  if (notice.far_behind) next_broadcast_ = replica_.now + replica_.timing().heartbeat_interval;
  for (const ServerId slot : replica_.connected_slots()) {
    const ReplicaId peer = replica_.id_in(slot);
    if (peer != leader) replica_.send(peer, notice);
  }
}

void Leadership::end_turn(bool has_requests) {
  if (const ReplicaId leader = replica_.leader(); leader != reported_leader_) {
    reported_leader_ = leader;
    replica_.log(leader == 0 ? "lost the leader"
                             : "replica " + std::to_string(leader) + " is the leader in term " +
                                   to_string(replica_.term()));
  }
  if (stopping_ &&
      graceful_stop_.poll(replica_.connected_slots(), has_requests, replica_.applied_index())) {
    replica_.stop(*stopping_);
  }
}

}  // namespace raft::net
