#pragma once
// The operator's `voters` request. replica.h declares these functions, and includes this file last.

namespace plain {

inline void Replica::change_voters(ClientId client, Reader& in) {
  std::set<ServerId> voters;
  while (in.more()) voters.insert(read_id(in));
  if (!in.ok || voters.empty()) {
    respond(client, "error: expected IDs from 1 to 99, as in voters 1 2 4");
  } else if (raft.role != Role::leader || raft.is_transferring()) {
    redirect(client);
  } else {
    start_change(client, voters);
  }
}

// The leader may still give up the change, so respond_to_changes sends the response later.
inline void Replica::start_change(ClientId client, const std::set<ServerId>& voters) {
  // A client whose first attempt timed out joins the change that is already pending.
  const bool is_retry = is_pending(voters);
  if (is_retry || raft.change_voters(voters) == ChangeResult::started) {
    voters_requests.push_back({.client = client, .voters = voters});
  } else {
    respond(client, "rejected: not ready for a change, try again");
  }
}

inline bool Replica::is_pending(const std::set<ServerId>& voters) const {
  return raft.pending_change && raft.pending_change->voters == voters;
}

inline void Replica::respond_to_changes() {
  std::vector<VotersRequest> still_pending;
  for (const VotersRequest& request : voters_requests) {
    if (is_pending(request.voters)) {
      still_pending.push_back(request);
    } else if (raft.configuration().voters == request.voters) {
      respond(request.client, "started");
    } else if (raft.role != Role::leader) {
      respond(request.client, "unknown: leadership lost");
    } else {
      respond(request.client, "error: the new voters did not catch up; are they all running?");
    }
  }
  voters_requests = still_pending;
}

}  // namespace plain
