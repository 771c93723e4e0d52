// S1 and S2 both ask S3 for its vote in term 1. This runs before the chapter has written `receive`,
// so it calls the handlers itself.

#include <iostream>
#include <variant>

#include "raft.h"

using namespace plain;

namespace {

void request_vote(ServerId id, Server& voter) {
  Server candidate(id, voter.voters, /*seed=*/id);
  candidate.start_election();
  voter.current_term = candidate.current_term;
  voter.handle_request_vote(id, RequestVote{});

  for (const Message& message : voter.outbox) {
    if (const auto* reply = std::get_if<RequestVoteReply>(&message.body)) {
      std::cout << "S" << voter.id << (reply->vote_granted ? " votes for S" : " denies S") << id
                << "\n";
      candidate.handle_request_vote_reply(voter.id, *reply);
    }
  }
  voter.outbox.clear();
  if (candidate.role == Role::leader) {
    std::cout << "S" << id << " leads term " << candidate.current_term << "\n";
  }
}

}  // namespace

int main() {
  Server voter(3, {1, 2, 3}, /*seed=*/3);
  request_vote(1, voter);
  request_vote(2, voter);
}
