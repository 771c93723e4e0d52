// Who sits where on the stage.

#include <utility>

#include "raft/core/ensure.h"
#include "raft/core/roster.h"
#include "sim/simulation/stage.h"

namespace raft {

// Whoever sits there next is another member, of whom nobody remembers anything.
void Stage::leave_seat(ServerId id) {
  ensure(can_join(id), "a seat that can be given again");
  by_hand();
  if (liveness_) liveness_->begin_anew();
  servers_.remove(id);
  invariants_.replaced(id);
  Server next;
  next.clock = at(id).clock;
  next.setup.member = {ServerId::highest + ++seats_given_again_};
  at(id) = std::move(next);
}

// Who asks for a change knows who it is that he adds.
Roster Stage::newcomers_to(const Configuration& members, ServerSet servers) const {
  Roster newcomers;
  for (const ServerId id : servers - members.everyone()) {
    const MemberId member = at(id).setup.member;
    if (member != members.roster.holder(id)) newcomers.give({id, member});
  }
  return newcomers;
}

}  // namespace raft
