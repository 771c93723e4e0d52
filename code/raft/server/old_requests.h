#pragma once
/// @file
/// What clients want, until the node has said whether it takes it. All that has come meanwhile goes
/// to the node as one proposal, so that it costs one save and one message to each follower.

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "raft/core/command.h"
#include "raft/node/input.h"

namespace raft {

/// The requests that were not proposed yet, and those that were and are not answered. A regular
/// value.
class Requests {
 public:
  void add(Ticket ticket, Command command) {
    commands_.push_back(std::move(command));
    tickets_.push_back(ticket);
  }
  bool any() const { return !commands_.empty(); }

  /// All commands that were added since the last time; they stay here until forget_commands(). The
  /// ticket is that of the first.
  Propose propose() {
    const Ticket ticket = tickets_.front();
    proposed_[ticket.number] = std::exchange(tickets_, {});
    return {.commands = commands_, .ticket = ticket};
  }
  void forget_commands() { commands_.clear(); }

  /// Whom the answer with this ticket is for; if it is none of a proposal, who asked. They are
  /// forgotten here.
  std::vector<Ticket> askers(Ticket ticket) {
    const auto proposal = proposed_.extract(ticket.number);
    return proposal.empty() ? std::vector{ticket} : std::move(proposal.mapped());
  }

 private:
  std::vector<Command> commands_;
  std::vector<Ticket> tickets_;
  std::map<std::uint64_t, std::vector<Ticket>> proposed_;  // by the ticket of the proposal
};

}  // namespace raft
