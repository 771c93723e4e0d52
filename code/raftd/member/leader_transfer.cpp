#include "raftd/member/leader_transfer.h"

#include <utility>

namespace raft::member {

void LeaderTransfer::move_leader(PendingRequest& request, std::uint64_t target) {
  Move move{request.id, target};
  if (!core_.raft.leads()) return pending_.fail(request, store::Error::not_leader);
  if (advance(move)) moves_.push_back(move);
}

// Returns whether the request is still pending.
bool LeaderTransfer::advance(Move& move) {
  PendingRequest* const request = pending_.find(move.request);
  if (request == nullptr) return false;
  const AddressBook::Entry* const target = cluster_.book().find(move.target);
  if (target == nullptr || !core_.raft.configuration().voters.contains(target->seat)) {
    pending_.fail(*request, store::Error::bad_leader_transferee);
  } else if (cluster_.leader() == move.target) {
    pending_.complete(*request, {});
  } else if (!move.started && !core_.raft.leads()) {
    pending_.fail(*request, store::Error::not_leader);
  } else {
    if (!core_.raft.transferring() && !std::exchange(move.started, true)) {
      core_.raft.transfer_leadership(target->seat);
    }
    return true;
  }
  return false;
}

void LeaderTransfer::poll() {
  for (Move& move : std::exchange(moves_, {})) {
    if (advance(move)) moves_.push_back(move);
  }
}

}  // namespace raft::member
