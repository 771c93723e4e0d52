#pragma once
// Your own Raft. An OwnRaft is one server. The simulator creates several, delivers their messages,
// stores their persistent state, and calls step() for each input. As in the book's plain Raft, a
// server has no clock, thread, socket or file.
//
// This file compiles, but the server does nothing yet. Organize it as you like, and add headers
// next to it if you want. Keep the class name, the constructor's parameters, step() and state().
//
// ---- Numbers (code/raft/core/vocabulary.h)
//
//   Term         Wraps an integer, .value. Use Term{3}, term.next() and any comparison, so
//                std::min and std::max work too. There is no + or ++.
//   LogIndex     The same, plus index.previous() and index.after(n), which is index + n.
//   LogPosition  {.term, .index} of an entry. It compares by term and then by index, so the greater
//                of two last positions belongs to the more up-to-date log.
//   ServerId     S1 to S64. It works as a std::map key. For printing, use to_string(id).
//   ServerSet    A set of ServerId, with add(id), remove(id), contains(id), size() and empty().
//                with(id) and without(id) return a changed copy, and |, & and - combine two sets.
//                  for (const ServerId peer : setup_.voters.without(setup_.me)) ...
//                  if (has_majority(state_.votes, setup_.voters)) ...
//   Random       Random(setup.seed) is a generator; keep one as a member. between(low, high)
//                returns a std::uint64_t and includes both ends. Use no other randomness, or a
//                failure won't be reproducible.
//
// ---- The log (code/raft/core/log.h)
//
//   Command      A client's command: bytes that Raft copies but never interprets.
//   Entry        {.term, .kind, .command}. The kind is EntryKind::command (the default), no_op or
//                configuration.
//   Log          Entries from index 1. Index 0 has term 0, but no entry.
//                  last_index(), last()  the last entry's LogIndex and LogPosition; 0 if empty
//                  log[index]            an Entry, from index 1 to last_index()
//                  term_at(index)        a Term, from index 0 to last_index()
//                  position(index)       a LogPosition, from index 0 to last_index()
//                  holds(position)       the consistency check: does that index have that term?
//                  append(entry)         adds one Entry at the end
//                  truncate_from(index)  deletes that entry and all later ones
//                  from(index, n)        a std::span of up to n entries, starting at that index
//                  last_not_after(term, index)
//                                        the last LogPosition that exceeds neither argument
//   Entries      The entries in an AppendEntries: a read-only sequence with size(), empty(), span()
//                and range-for. It owns its entries, because a message outlives the step that sends
//                it. The span from Log::from only points into the log, so it doesn't convert to
//                Entries. Call entries_from(), at the end of this file, which makes the copy.
//
// ---- Messages (code/raft/node/messages.h)
//
//   Message             {.from, .to, .term, .body}. The body is one of the next four.
//   RequestVote         {.last_log}: the LogPosition of the candidate's last entry. For the
//                       optional .transfer, see "Requirements beyond Figure 2" in the book.
//   RequestVoteReply    {.vote_granted}
//   AppendEntries       {.prev_log, .entries, .leader_commit}. prev_log is a LogPosition.
//   AppendEntriesReply  {.success, .match_index, .prev_log_index, .conflict}. On success, set
//                       match_index to the last index that the request covered. A rejection can
//                       echo the request's index in prev_log_index, and give the leader a hint in
//                       conflict, a LogPosition. Only your own code reads these two, so they may
//                       hold any numbers, and you can leave them out until level 9.
//
// ---- State and output (exercises/own-raft/battery/stranger.h, code/raft/node/effects.h)
//
//   TermAndVote  {.current_term, .voted_for}. voted_for is a std::optional<ServerId>.
//   Figure2      The state that the simulator inspects: term_and_vote, log, commit_index,
//                last_applied, role, leader, votes and catching_up. The role is RoleName::follower,
//                candidate or leader, and leader is a std::optional<ServerId>. The simulator reads
//                votes only on a candidate: reset it when an election starts, and you needn't
//                clear it on stepping down.
//   Saved        The contents of the disk: term_and_vote and log.
//   Output       The result of a step. The simulator saves, then sends, then applies.
//                  To save the term and vote, in each step that changes either:
//                    output.save.term_and_vote = state_.term_and_vote;
//                  To save the log, give the lowest index that this step appended or deleted.
//                  log_from is a std::optional<LogIndex> that starts empty, meaning no change.
//                  Each time you change the log at `index`, lower it:
//                    output.save.log_from = std::min(output.save.log_from.value_or(index), index);
//                  To send a message:
//                    send(peer, RequestVote{.last_log = state_.log.last()}, output);
//                  To apply the newly committed entries:
//                    output.apply = {.after = state_.last_applied, .up_to = state_.commit_index};
//                    state_.last_applied = state_.commit_index;
//
// ---- Membership, for level 15 (code/raft/membership/configuration.h)
//
//   Configuration  {.voters, .outgoing}, two ServerSets. outgoing is the plain Raft's old_voters.
//                  encode(configuration) returns the Command for a configuration entry, and
//                  decode_configuration(entry.command) returns a std::optional<Configuration>.

#include <algorithm>
#include <map>
#include <span>
#include <utility>
#include <variant>
#include <vector>

#include "own_node.h"
#include "raft/core/log.h"
#include "raft/core/majority.h"
#include "raft/core/random.h"
#include "raft/core/server_set.h"
#include "raft/membership/configuration.h"

namespace raft {

class OwnRaft {
 public:
  // Called when a server starts, and again each time it restarts after a crash.
  //
  // setup.me                   this server's ID
  // setup.voters               the initial voters, including this server; empty if it joins later
  // setup.timing               election_timeout_min, election_timeout_max and heartbeat_interval,
  //                            each a std::uint32_t number of ticks
  // setup.entries_per_message  the maximum number of entries in one AppendEntries
  // setup.seed                 for this server's Random; each server gets a different seed
  // saved                      the state that this server's earlier Outputs have saved
  OwnRaft(const Setup& setup, const Saved& saved) : setup_(setup) {
    // Restore the persistent state from `saved` here.
    (void)saved;
  }

  // Handles one input by calling the matching on() below.
  Output step(const Input& input) {
    Output output;
    std::visit([&](const auto& event) { on(event, output); }, input);
    return output;
  }

  // The simulator checks its invariants against this state after every step.
  const Figure2& state() const { return state_; }

 private:
  // One millisecond has passed on this server's clock. Count the ticks, and call one of the next
  // two handlers when a timer expires.
  void on(const Tick&, Output&) {}

  // Start an election now, unless this server is the leader. Scenarios also trigger this directly.
  void on(const ElectionTimeout&, Output&) {}

  // If this server is the leader, send AppendEntries to every follower now. Scenarios also trigger
  // this directly.
  void on(const HeartbeatTimeout&, Output&) {}

  // Clients have submitted propose.commands, a std::span of Command that is never empty. A leader
  // appends an entry for each command and responds with their first and last index, both inclusive:
  //   output.answer = Accepted{first_index, last_index};
  // Any other server rejects the proposal and names the leader, if it knows one:
  //   output.answer = Refused{Refusal::not_leader, state_.leader};
  void on(const Propose&, Output&) {}

  // Level 15: an operator wants reconfigure.voters, a ServerSet, to be the voters. Respond with
  // ChangeBegun{}, or with Refused and one of the reasons not_leader, no_voters, change_in_progress
  // and no_commit_in_this_term.
  void on(const Reconfigure&, Output& output) {
    output.answer = Refused{Refusal::not_supported, state_.leader};
  }

  // A message has arrived. This is the place to compare message.term with the current term. The
  // simulator has already dropped malformed messages, such as one with term 0.
  void on(const Message& message, Output& output) {
    std::visit([&](const auto& body) { on(message, body, output); }, message.body);
  }

  void on(const Message&, const RequestVote&, Output&) {}
  void on(const Message&, const RequestVoteReply&, Output&) {}
  void on(const Message&, const AppendEntries&, Output&) {}
  void on(const Message&, const AppendEntriesReply&, Output&) {}

  void send(ServerId to, Message::Body body, Output& output) const {
    const Term term = state_.term_and_vote.current_term;
    output.messages.push_back({.from = setup_.me, .to = to, .term = term, .body = std::move(body)});
  }

  // Copies the entries from `first` onward, as many as fit in one message. The result is empty if
  // `first` is past the end of the log. Use it as AppendEntries{.entries = entries_from(next)}.
  Entries entries_from(LogIndex first) const {
    const std::span<const Entry> batch = state_.log.from(first, setup_.entries_per_message);
    return Entries(std::vector<Entry>(batch.begin(), batch.end()));
  }

  Setup setup_;
  Figure2 state_;
};

}  // namespace raft
