// The step checks for pre-vote and check-quorum (chapter 10). A RequestPreVote may carry its
// sender's current term, as in the book, or the next one, as in etcd.

#include <algorithm>

#include "checked_step.h"

namespace raft::step_checks {
namespace {

void check_not_binding(const Step& step) {
  const bool request = step.received<RequestPreVote>();
  if ((!request && !step.received_pre_vote()) || step.started_election()) return;
  const ClusterHistory& cluster = step.listener.cluster();
  const TermAndVote& now = step.after.term_and_vote;
  if (step.term > cluster.highest_term && step.term > step.old_term &&
      cluster.polls_carry_next_term) {
    step.fault(Obligation::pre_vote_not_binding, [&] {
      return "It adopted term " + to_string(step.term) + ", which no election has started yet.";
    });
  } else if (request && now.voted_for == step.message->from && now != step.before.term_and_vote) {
    step.fault(Obligation::pre_vote_not_binding,
               [&] { return "It set votedFor to " + to_string(*now.voted_for) + "."; });
  }
}

void check_grant(const Step& step, const PreVoteMessage& reply, const RequestPreVote& request) {
  if (reply.term < step.message->term) step.listener.cluster().grants_keep_lower_term = true;
  if (request.last_log < step.before.log.last()) {
    step.fault_sent(Obligation::pre_vote_log, reply,
                    [] { return "its own log is more up-to-date"; });
  }
  const StepHistory::TermRecord& in_term = step.history.in_term;
  if (step.was_leader()) {
    step.fault_sent(Obligation::protect_leader, reply, [] { return "it is the leader"; });
  } else if (in_term.leader_contact && in_term.leader != reply.to) {
    const std::uint64_t time = step.history.now - *in_term.leader_contact;
    if (time + 1 >= step.setup.timing.election_timeout_min) return;
    step.fault_sent(Obligation::protect_leader, reply, [&] {
      return "its last message from the leader, " + to_string(*in_term.leader) + ", arrived only " +
             ms_text(time) + " ago";
    });
  }
}

void check_no_grant(const Step& step, const RequestPreVote& request) {
  const bool next_term = step.listener.cluster().polls_carry_next_term;
  if (step.message->term < (next_term ? step.old_term.next() : step.old_term)) return;
  if (request.last_log < step.before.log.last()) return;
  // A server may ignore one that was removed, but a new server knows no configuration yet.
  const ServerSet voters = step.members.electorate();
  if (!voters.empty() && !voters.contains(step.message->from)) return;
  const Timing& timing = step.setup.timing;
  const std::uint64_t time = step.history.now - step.history.last_leader_at;
  if (time <= std::uint64_t{timing.election_timeout_max} + timing.heartbeat_interval) return;
  step.fault(Obligation::grant_pre_vote, [&] {
    return "It did not grant the pre-vote, although it has had no leader for " + ms_text(time) +
           ", and its own log is not more up-to-date.";
  });
}

// Replies don't identify their poll, so any pre-vote that was granted in this term may count.
void check_election_earned(const Step& step) {
  if (!step.uses_pre_vote || step.old_term == Term{} || step.input_is<ElectionTimeout>()) return;
  const ServerSet granted = step.history.pre_votes.with(step.setup.me);
  if (is_quorum_of(step.members, granted)) return;
  step.fault(Obligation::pre_vote_quorum, [&] {
    return "It began term " + to_string(step.term) + " with pre-votes only from " +
           to_string(granted) + ". " + step.voters_text();
  });
}

// The voters that have replied to this leader within that time. Each has that long after an
// election or a membership change.
ServerSet in_contact(const Step& step, std::uint64_t time) {
  StepHistory::TermRecord& in_term = step.history.in_term;
  ServerSet servers{step.setup.me};
  for (const ServerId server : step.other_voters()) {
    const std::uint64_t last =
        std::max(in_term.leading_since, in_term.followers[server].replied_at);
    if (step.history.now - last < time) servers.add(server);
  }
  return servers;
}

}  // namespace

void check_pre_vote(const Step& step) {
  StepHistory& history = step.history;
  step.for_each_sent<RequestPreVote>([&](const auto& message, const RequestPreVote& request) {
    if (message.term > step.term) step.listener.cluster().polls_carry_next_term = true;
    history.in_term.leader_contact.reset();
    history.polling = true;
    if (request.last_log == step.before.log.last()) return;
    step.fault_sent(Obligation::pre_vote_log, message,
                    [&] { return "its log ends at " + position_text(step.before.log.last()); });
  });
  check_not_binding(step);
  if (const auto* request = step.received<RequestPreVote>()) {
    bool granted = false;
    step.for_each_sent<RequestPreVoteReply>([&](const auto& message, const auto& reply) {
      granted |= reply.vote_granted;
      if (reply.vote_granted) check_grant(step, message, *request);
    });
    if (!granted) check_no_grant(step, *request);
  }
  if (step.received_pre_vote()) history.pre_votes.add(step.message->from);
  if (step.started_election()) {
    check_election_earned(step);
    if (step.received_pre_vote() && !history.polling) {
      step.fault(Obligation::protect_leader,
                 "It started an election for a pre-vote that a leader or a new term had ended.");
    }
  }
  if (step.term != step.old_term) history.pre_votes = {};
  if (step.term != step.old_term || step.from_leader()) {
    history.polling = step.sent<RequestPreVote>() && !step.started_election();
  }
}

// A leader that looks at its followers once per timeout can take two timeouts to notice a fault.
void check_quorum_contact(const Step& step) {
  if (!step.was_leader() || !step.input_is<Tick>()) return;
  const Timing& timing = step.setup.timing;
  if (step.leads()) {
    const std::uint64_t time = 3 * std::uint64_t{timing.election_timeout_max};
    if (!step.uses_pre_vote || is_quorum_of(step.members, in_contact(step, time))) return;
    step.fault(Obligation::check_quorum, [&] {
      return "It is still the leader, although for " + ms_text(time) + " it has been in contact " +
             "only with " + to_string(in_contact(step, time)) + ". " + step.voters_text();
    });
  } else if (step.first_configuration()) {
    const std::uint64_t time = timing.election_timeout_min - 1;
    if (!is_quorum_of(step.members, in_contact(step, time))) return;
    step.fault(Obligation::keep_leading, [&] {
      const std::uint64_t elapsed = step.history.now - step.history.in_term.leading_since;
      if (elapsed < time) {
        return "It stepped down only " + ms_text(elapsed) + " after its election, before its " +
               "followers had an election timeout in which to respond.";
      }
      return "It stepped down, although in the last " + ms_text(time) + " it has been in " +
             "contact with " + to_string(in_contact(step, time)) + ". " + step.voters_text();
    });
  }
}

}  // namespace raft::step_checks
