#include "raft/testing/recording.h"

#include <algorithm>

namespace raft::testing {
namespace {

bool describes(const Recording::Node& recorded, const Raft& node) {
  return recorded.role == node.role && recorded.leader == node.leader &&
         recorded.term_and_vote == TermAndVote{node.current_term, node.voted_for} &&
         recorded.commit_index == node.commit_index && recorded.log.last() == node.log.last() &&
         recorded.snapshot == node.snapshot;
}

}  // namespace

void Recording::add_node(std::chrono::milliseconds time, net::ReplicaId replica, const Raft& node) {
  const auto last = std::find_if(events.rbegin(), events.rend(), [&](const Event& event) {
    return event.replica == replica && (std::holds_alternative<Node>(event.what) ||
                                        std::holds_alternative<Crashed>(event.what));
  });
  const Node* const recorded = last != events.rend() ? std::get_if<Node>(&last->what) : nullptr;
  if (recorded != nullptr && describes(*recorded, node)) return;
  events.push_back({time, replica,
                    Node{.role = node.role,
                         .term_and_vote = {node.current_term, node.voted_for},
                         .leader = node.leader,
                         .commit_index = node.commit_index,
                         .log = node.log,
                         .snapshot = node.snapshot,
                         .configuration_index = node.configurations.back().index,
                         .configuration = node.configuration()}});
}

}  // namespace raft::testing
