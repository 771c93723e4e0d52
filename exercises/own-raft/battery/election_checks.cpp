// The step checks for terms, votes and the envelopes of messages (chapter 2).

#include "checked_step.h"
#include "malformed.h"

namespace raft::step_checks {
namespace {

std::string vote_text(const TermAndVote& value) {
  return "currentTerm " + to_string(value.current_term) + " and votedFor " +
         (value.voted_for ? to_string(*value.voted_for) : "null");
}

ServerSet votes_of(const Step& step) { return step.history.in_term.votes.with(step.setup.me); }

void check_stale_message(const Step& step) {
  const auto* vote = step.sent<RequestVoteReply>();
  const auto* reply = step.sent<AppendEntriesReply>();
  const char* action = nullptr;
  if (step.term < step.old_term) {
    action = "It went back to the message's lower term.";
  } else if (step.received_pre_vote() && step.listener.cluster().grants_keep_lower_term) {
    return;
  } else if ((vote && vote->vote_granted) || (reply && reply->success)) {
    action = "It accepted the request, although the request's term is lower than its own.";
  } else if (step.output.save.snapshot) {
    action = "It installed a snapshot from a message with a lower term.";
  } else if (step.after.role != step.before.role || step.changed_from ||
             step.after.commit_index != step.before.commit_index) {
    action = "It changed its role, log or commit index for a message with a lower term.";
  }
  if (action) step.fault(Obligation::reject_stale_term, action);
}

void check_message_term(const Step& step) {
  const Message* message = step.message;
  if (!message) return;
  if (message->term < step.old_term) return check_stale_message(step);
  if (step.started_election()) return;
  // A server may ignore a disruptive candidate, a pre-vote, and a server that is not a member.
  const bool reply = step.received<RequestVoteReply>() || step.received<AppendEntriesReply>();
  const bool binding = step.from_leader() || (reply && step.first_configuration() &&
                                              step.members.voters.contains(message->from));
  const RoleName role = step.after.role;
  if (binding && step.term < message->term) {
    step.fault(Obligation::adopt_higher_term,
               [&] { return "It stayed in term " + to_string(step.term) + "."; });
  } else if (step.term == message->term && role != RoleName::follower &&
             (step.term > step.old_term || (step.from_leader() && role == RoleName::candidate))) {
    step.fault(Obligation::step_down, role == RoleName::leader
                                          ? "Its state.role is still leader."
                                          : "Its state.role is still candidate.");
  }
}

void check_vote_change(const Step& step) {
  const auto old_vote = step.before.term_and_vote.voted_for;
  const auto vote = step.after.term_and_vote.voted_for;
  if (step.term == step.old_term && old_vote && vote != old_vote) {
    step.fault(Obligation::one_vote_per_term, [&] {
      return (vote ? "It changed its vote to " + to_string(*vote) : "It cleared its vote") +
             " without a new term.";
    });
  }
  if (step.term > step.old_term && !step.started_election() && step.term == step.message->term &&
      vote && vote != step.message->from) {
    step.fault(Obligation::new_term_new_vote, [&] {
      return "It entered term " + to_string(step.term) + ", but its state.votedFor is still " +
             to_string(*vote) + ". (A field that a reply omits keeps its value.)";
    });
  }
}

void check_candidacy(const Step& step) {
  // A server may call itself a candidate during a pre-vote.
  const bool new_candidate = step.after.role == RoleName::candidate &&
                             step.before.role != RoleName::candidate &&
                             !step.sent<RequestPreVote>();
  if (new_candidate && step.term == step.old_term) {
    step.fault(Obligation::start_election, "It became a candidate without incrementing its term.");
  } else if (step.started_election() && step.after.term_and_vote.voted_for != step.setup.me) {
    step.fault(Obligation::start_election,
               "It began a new term, but its state.votedFor is not its own ID.");
  }
  if (!step.won()) return;
  if (step.term == Term{}) {
    step.fault(Obligation::start_election, "It became leader of term 0, without an election.");
  }
  if (!is_quorum_of(step.members, votes_of(step))) {
    step.fault(Obligation::election_quorum, [&] {
      return "It became leader of term " + to_string(step.term) + " with the votes of " +
             to_string(votes_of(step)) + ". " + step.voters_text();
    });
  }
  if (step.after.log.last().term != step.term) {
    step.fault(Obligation::no_op, "It became leader and appended no entry.");
  }
}

void check_form(const Step& step, const auto& message) {
  const char* reason = why_malformed(message);
  if (!reason) return;
  step.fault(Obligation::well_formed_message, [&] {
    return "It sent " + message_text(message) + " to " + to_string(message.to) +
           ", which is dropped as malformed: " + reason + ".";
  });
}

void report_wrong_term(const Step& step, const auto& message) {
  step.fault_sent(Obligation::current_term_in_message, message,
                  [&] { return "its current term is " + to_string(step.term); });
}

// A pre-vote may be about the next term, and its reply may echo the request's.
bool has_valid_term(const Step& step, const PreVoteMessage& message) {
  if (message.term == step.term) return true;
  if (std::holds_alternative<RequestPreVote>(message.body)) {
    // A sole voter wins its pre-vote, and begins that term, in the same step.
    return message.term == step.term.next() || message.term == step.old_term;
  }
  return step.received<RequestPreVote>() && message.term == step.message->term;
}

void check_vote_saved(const Step& step, const Figure2Message& message) {
  if (step.history.saved == step.after.term_and_vote) return;
  step.fault_sent(Obligation::persist_term_and_vote, message,
                  [] { return "it has not saved this vote"; });
}

void check_granted_vote(const Step& step, const Figure2Message& message) {
  const auto* request = step.received<RequestVote>();
  if (request && step.message->term > step.term) {
    step.fault_sent(Obligation::adopt_higher_term, message,
                    [] { return "did not adopt the candidate's term"; });
  }
  if (step.after.term_and_vote.voted_for != message.to) {
    step.fault_sent(Obligation::one_vote_per_term, message,
                    [] { return "its state.votedFor is not that server"; });
  }
  const bool repeated = step.before.term_and_vote == step.after.term_and_vote;
  if (request && !repeated && request->last_log < step.before.log.last()) {
    step.fault_sent(Obligation::election_restriction, message,
                    [] { return "its own log is more up-to-date"; });
  }
  check_vote_saved(step, message);
}

void check_denial(const Step& step, const RequestVote& request) {
  const ServerId candidate = step.message->from;
  if (step.term < step.message->term && step.members.electorate().contains(candidate) &&
      step.listener.cluster().forced_election == std::pair(candidate, step.message->term) &&
      (step.history.in_term.leader || step.leads())) {
    step.fault(Obligation::forced_election,
               "It ignored the request of an election that the scenario forced.");
  }
  const auto* reply = step.sent<RequestVoteReply>();
  if (!reply || reply->vote_granted || step.term != step.message->term || step.after.leader) return;
  if (step.after.term_and_vote.voted_for.value_or(candidate) != candidate) return;
  if (request.last_log < step.before.log.last()) return;
  step.fault(Obligation::grant_vote, "It denied a vote that it could have granted.");
}

// A voter that the server leaves out suggests that it uses the wrong configuration.
template <class Request>
void check_every_voter_contacted(const Step& step) {
  if (!step.sent<Request>()) return;
  for (const ServerId voter : step.other_voters() - step.output.snapshot_to) {
    if (step.sent<Request>(voter)) continue;
    step.fault(step.or_configuration(Obligation::contact_every_voter), [&] {
      return "It sent no " + std::string(Request::traits.name) + " to " + to_string(voter) + ". " +
             step.voters_text();
    });
  }
}

}  // namespace

// The other checks trust the state, so they would blame the wrong rule for one that lags behind.
void check_reported_state(const Step& step) {
  const TermAndVote& shown = step.after.term_and_vote;
  if (const auto& saved = step.output.save.term_and_vote) {
    if (saved->current_term > step.term ||
        (saved->current_term == step.term && saved->voted_for && *saved != shown)) {
      step.fault(Obligation::report_state, [&] {
        return "It saved " + vote_text(*saved) + ", but its state has " + vote_text(shown) + ".";
      });
    }
  }
  const RoleName role = step.after.role;
  for (const Figure2Message& message : step.output.messages) {
    if (message.term > step.term) {
      step.fault_sent(Obligation::report_state, message,
                      [&] { return "its state.currentTerm is " + to_string(step.term); });
    } else if (std::holds_alternative<RequestVote>(message.body) && role == RoleName::follower &&
               step.started_election()) {
      step.fault_sent(Obligation::report_state, message,
                      [] { return "its state.role is follower"; });
    } else if (std::holds_alternative<AppendEntries>(message.body) && role == RoleName::candidate &&
               !step.was_leader() && is_quorum_of(step.members, votes_of(step))) {
      step.fault_sent(Obligation::report_state, message,
                      [] { return "its state.role is candidate"; });
    }
  }
}

void check_terms_and_votes(const Step& step) {
  check_message_term(step);
  check_candidacy(step);
  check_vote_change(step);
}

void check_envelopes(const Step& step) {
  const auto check = [&](const auto& message) {
    check_form(step, message);
    if (message.term != step.term) report_wrong_term(step, message);
  };
  for (const Figure2Message& message : step.output.messages) check(message);
  for (const ReadMessage& message : step.output.read_messages) check(message);
  for (const PreVoteMessage& message : step.output.pre_votes) {
    check_form(step, message);
    if (!has_valid_term(step, message)) report_wrong_term(step, message);
  }
}

void check_sent_votes(const Step& step) {
  step.for_each_sent<RequestVote>([&](const Figure2Message& message, const RequestVote& request) {
    // A candidate that wins at once has appended its no-op since.
    const LogPosition last = step.before.log.last();
    if (request.last_log != last) {
      step.fault_sent(Obligation::election_restriction, message,
                      [&] { return "its log ends at " + position_text(last); });
    }
    check_vote_saved(step, message);
  });
  step.for_each_sent<RequestVoteReply>([&](const auto& message, const RequestVoteReply& reply) {
    if (reply.vote_granted) check_granted_vote(step, message);
  });
}

void check_term_saved(const Step& step) {
  const Term saved = step.history.saved.current_term;
  if (saved == step.term || step.output.messages.empty()) return;
  step.fault_sent(Obligation::persist_term_and_vote, step.output.messages.front(),
                  [&] { return "its saved term is " + to_string(saved); });
}

void check_election_progress(const Step& step) {
  if (const auto* request = step.current<RequestVote>()) check_denial(step, *request);
  const bool counts = step.current<RequestVoteReply>() || step.started_election();
  if (counts && step.after.role == RoleName::candidate &&
      is_quorum_of(step.members, votes_of(step)) && !step.history.polling) {
    step.fault(step.or_configuration(Obligation::win_election), [&] {
      return "Its state.role is still candidate, with the votes of " + to_string(votes_of(step)) +
             ". " + step.voters_text();
    });
  }
  if (step.started_election()) check_every_voter_contacted<RequestVote>(step);
  if (step.won()) check_every_voter_contacted<AppendEntries>(step);
  if (!step.input_is<ElectionTimeout>()) return;
  if (step.started_election()) {
    step.listener.cluster().forced_election = {step.setup.me, step.term};
  } else if (step.sent<RequestPreVote>()) {
    step.fault(Obligation::forced_election, "It requested pre-votes, and started no election.");
  } else if (step.history.in_term.leader && step.members.voters.contains(step.setup.me)) {
    step.fault(Obligation::forced_election, "It started no election.");
  }
}

}  // namespace raft::step_checks
