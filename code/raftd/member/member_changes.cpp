#include "raftd/member/member_changes.h"

#include <algorithm>
#include <cstdint>
#include <variant>

#include "raftd/member/authorization.h"

namespace raft::member {

void MemberChanges::start(PendingRequest& request, MemberChange& change) {
  if (change.kind == MemberChange::Kind::add) {
    const auto offset = static_cast<std::uint32_t>(core_.random.next());
    change.member.id = next_id(core_.raft.configuration().roster, offset);
  }
  requests_.push_back(request.id);
}

void MemberChanges::poll() {
  std::erase_if(requests_, [this](RequestId id) { return pending_.find(id) == nullptr; });
  for (const RequestId id : requests_) {
    PendingRequest& request = *pending_.find(id);
    advance(request, std::get<MemberChangeRequest>(request.request).change);
  }
}

void MemberChanges::advance(PendingRequest& request, const MemberChange& change) {
  const MemberId subject{change.member.id};
  // A member may learn of its own removal from a peer instead of from its log.
  const bool removes_me = change.kind == MemberChange::Kind::remove && subject.value == core_.id;
  if (removes_me && cluster_.removed()) return pending_.complete(request, subject);
  // Unlike a write, a change is not authorized again when it is applied. If its caller has lost the
  // permission, stop retrying, but wait for the outcome of an attempt that is in flight.
  const auto denial = authorize(request);
  if (denial) request.attempt.state = Attempt::State::idle;
  if (!cluster_.settled()) return;

  const std::uint64_t index = core_.raft.configuration_index().value;
  const auto* const sent = std::get_if<ChangeMembers>(&request.operation);
  if (sent != nullptr && sent->configuration_index == index) return;
  if (sent != nullptr && is_done(change)) return pending_.complete(request, subject);
  if (denial) return pending_.fail(request, *denial);
  const auto next = reconfiguration(cluster_.configuration(), change, core_.settings.max_slots);
  if (!next) return pending_.fail(request, next.error());
  if (is_done(change)) return pending_.complete(request, subject);
  request.operation = ChangeMembers{change, index};
  forwarder_.send(request);
}

std::optional<store::Error> MemberChanges::authorize(const PendingRequest& request) const {
  const auto caller =
      authenticate(request.context.credentials, core_.users(), core_.now.unix_seconds);
  if (!caller) return caller.error();
  return check_privilege(*caller, {Privilege::root}, core_.raft.state());
}

bool MemberChanges::is_done(const MemberChange& change) const {
  const Configuration& current = cluster_.configuration();
  if (change.kind != MemberChange::Kind::add) return is_made(change, current);
  // The roster still has a new member that another client has already removed.
  return std::ranges::any_of(current.roster.places(), [&](const Roster::Place& place) {
    return place.member.value == change.member.id;
  });
}

}  // namespace raft::member
