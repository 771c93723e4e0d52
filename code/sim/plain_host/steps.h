#pragma once
/// @file
/// Passes the simulator's inputs to a plain server, and collects its messages.

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "raft/node/gate.h"
#include "sim/plain_host/mirror.h"
#include "sim/plain_host/step_recorder.h"
#include "sim/plain_host/translation.h"

namespace raft::plain_host {

/// A new server with an empty log.
template <class Server>
Server make_server(const Setup& setup) {
  decltype(Server::settings) settings;
  settings.election_timeout_min = setup.timing.election_timeout_min;
  settings.election_timeout_max = setup.timing.election_timeout_max;
  settings.heartbeat_interval = setup.timing.heartbeat_interval;
  if constexpr (HasLog<Server>) settings.max_entries_per_message = setup.entries_per_message;
  if (in_step_scope()) begin_start();
  const RecordedLines recorded;
  return {setup.me.value, to_ids(setup.voters), static_cast<unsigned>(stirred(setup.seed)),
          settings};
}

/// Marks, in `from_member`, the RequestVote of an election that the server started by itself. A
/// scenario's `timeout` stands for a time without heartbeats that no clock has counted, so chapter
/// 5's rule against disruptive servers applies only to marked requests.
inline constexpr MemberId timer_driven{1};

/// Begins the recording of a step.
template <class Server>
void record_input(const Server& server, const auto& input) {
  if (!in_step_scope()) return;
  begin_step(input, message_chapter<Server>);
  note_ticks(server.ticks);
}

/// Ends the recording of a step. Call it only if is_recording().
template <class Server>
[[gnu::noinline]] void record_result(const Server& server, const Mirror<Server>& mirror,
                                     const StepResult& result = {}) {
  end_step(variables_of(server, mirror.view(server)), result);
}

/// One step of a server. Lives no longer than its arguments.
template <class Server>
class Step {
 public:
  Step(Server& server, Mirror<Server>& mirror, Effects& effects)
      : server_(server), mirror_(mirror), effects_(effects) {
    effects.clear();
  }

  /// Passes on any input but a proposal, which the caller handles.
  /// @param receive  takes a plain message to the server, and returns false if it was invalid
  void handle(const Input& input, const auto& receive) {
    const bool leads = server_.role == decltype(Server::role)::leader;
    input_ = &input;
    const RecordedLines recorded;
    if (std::holds_alternative<Tick>(input)) {
      server_.tick();
    } else if (std::holds_alternative<ElectionTimeout>(input)) {
      if (!leads) server_.start_election();
    } else if (std::holds_alternative<HeartbeatTimeout>(input)) {
      if (leads) server_.send_heartbeats();
    } else if (const auto* message = std::get_if<Message>(&input)) {
      deliver(*message, leads, receive);
    } else if (const auto* change = std::get_if<Reconfigure>(&input)) {
      if constexpr (ChangesVoters<Server>) reconfigure(*change);
    } else if (const auto* transfer = std::get_if<TransferLeadership>(&input)) {
      if constexpr (HasPreVote<Server>) transfer_leadership(*transfer, leads);
    }
  }

  /// Reports the step's events, and moves the outbox into the effects.
  void finish(Occurrences& occurrences) {
    if constexpr (requires { server_.needs_flush; }) {  // chapter 13's batching
      const RecordedLines recorded;
      while (server_.needs_flush) server_.flush();
    }
    const Save save = mirror_.update(server_, input_, occurrences);
    if constexpr (Persists<Server>) effects_.save = save;
    const bool forced = input_ != nullptr && std::holds_alternative<ElectionTimeout>(*input_);
    for (const auto& plain : std::exchange(server_.outbox, {})) {
      Message& message = effects_.messages.emplace_back(
          Messages<Server>::from_plain(plain, {mirror_.log(), mirror_.snapshot(), asked_}));
      const bool asks_for_vote = std::holds_alternative<RequestVote>(message.body);
      if (asks_for_vote && !forced) message.from_member = timer_driven;
    }
  }

 private:
  // The plain Raft trusts its peers, but a scenario can forge a message.
  void deliver(const Message& message, bool leads, const auto& receive) {
    const Term term{server_.current_term};
    const auto plain = Messages<Server>::to_plain(message);
    const auto* reply = std::get_if<AppendEntriesReply>(&message.body);
    const bool beyond_log =
        reply != nullptr && leads && reply->match_index > mirror_.log().last_index();
    effects_.message_refused = !plain || !well_addressed(message, to_server(server_.id)) ||
                               (beyond_log && message.term == term);
    if (!plain || effects_.message_refused || (beyond_log && message.term < term)) return;
    // A stale request is rejected for its term, and the trace must not blame the log.
    const auto* request = std::get_if<AppendEntries>(&message.body);
    if (request != nullptr && message.term >= term) asked_ = request->prev_log.index;

    const unsigned ticks = server_.ticks;
    const bool forced =
        std::holds_alternative<RequestVote>(message.body) && message.from_member != timer_driven;
    if (forced) server_.ticks = std::max(ticks, server_.settings.election_timeout_min);
    if (forced && is_recording()) note_ticks(server_.ticks);
    effects_.message_refused = !receive(*plain);
    if (forced && server_.ticks != 0) server_.ticks = ticks;
  }

  void reconfigure(const Reconfigure& request) {
    // With a rule disabled, a server can lose committed entries. Its log must not be overrun.
    if (!request.learners.empty() || server_.commit_index > mirror_.log().last_index().value)
      return;
    const auto result = server_.change_voters(to_ids(request.voters));
    using Result = decltype(result);
    Refusal why = Refusal::not_leader;
    if (result == Result::no_voters) why = Refusal::no_voters;
    if (result == Result::in_progress) why = Refusal::change_in_progress;
    if (result == Result::no_commit_in_this_term) why = Refusal::no_commit_in_this_term;
    answer(request.ticket, result == Result::started, ChangeBegun{}, why);
  }

  void transfer_leadership(const TransferLeadership& request, bool leads) {
    const bool started = leads && server_.transfer_leadership(request.to.value);
    answer(request.ticket, started, TransferBegun{},
           leads ? Refusal::no_such_voter : Refusal::not_leader);
  }

  void answer(Ticket ticket, bool started, const Answer& begun, Refusal why_not) {
    effects_.answers.push_back(
        {ticket, started ? begun : Refused{why_not, to_server(server_.leader)}});
  }

  Server& server_;
  Mirror<Server>& mirror_;
  Effects& effects_;
  const Input* input_ = nullptr;
  LogIndex asked_;
};

}  // namespace raft::plain_host
