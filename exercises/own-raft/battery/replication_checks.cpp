// The step checks that explain why replication stalls. None of them fails a run.

#include <algorithm>

#include "checked_step.h"

namespace raft::step_checks {
namespace {

LogIndex acknowledged_by(const Step& step, ServerId follower) {
  const auto& acknowledged = step.history.in_term.acknowledged;
  const auto found = acknowledged.find(follower);
  return found == acknowledged.end() ? LogIndex{} : found->second;
}

// A rejection may redirect the leader, so it is a fault only once the leader is seen to be stuck.
void check_compacted_request(const Step& step, const AppendEntries& request) {
  ClusterHistory& cluster = step.listener.cluster();
  const ServerId me = step.setup.me;
  const auto* reply = step.sent<AppendEntriesReply>();
  const LogIndex start = step.before.log.start();
  if (!reply || reply->success || request.prev_log.index >= start) {
    cluster.reject_compacted = cluster.reject_compacted.without(me);
    cluster.stalled = cluster.stalled.without(me);
    return;
  }
  cluster.reject_compacted.add(me);
  if (!cluster.stalled.contains(me)) return;
  step.fault(Obligation::accept_compacted, [&] {
    return "It keeps rejecting this request, although its snapshot covers the log up to index " +
           to_string(start) + ". The leader can't get past these rejections.";
  });
}

void check_acceptance(const Step& step, const AppendEntries& request) {
  const auto* reply = step.sent<AppendEntriesReply>();
  if (!reply || !step.before.log.holds(request.prev_log)) return;
  // A follower may redirect a request that starts among its discarded or committed entries.
  const LogIndex prev = request.prev_log.index;
  const LogIndex committed = step.before.commit_index;
  if (prev < step.before.log.start()) return;
  if (prev < committed && reply->success && reply->match_index == committed) return;
  if (!reply->success) {
    step.fault(Obligation::accept_entries,
               "It rejected the request, although prevLogIndex and prevLogTerm match its log.");
  } else if (reply->match_index < end_of(request)) {
    step.fault(Obligation::accept_entries, [&] {
      return "It replied with matchIndex " + to_string(reply->match_index) +
             (reply->match_index == LogIndex{} ? " (or none)" : "") +
             ", but the request ends at index " + to_string(end_of(request)) + ".";
    });
  } else if (step.after.commit_index < std::min(request.leader_commit, end_of(request))) {
    step.fault(Obligation::advance_commit, [&] {
      return "Its state.commitIndex is still " + to_string(step.after.commit_index) + ".";
    });
  }
}

void check_commit_advances(const Step& step) {
  if (!step.first_configuration() && !step.members_from_snapshot()) return;
  const LogPosition last = step.after.log.last();
  if (last.term != step.term || last.index <= step.after.commit_index) return;
  if (!step.after.log.contains(last.index)) return;
  if (step.after.log[last.index].kind == EntryKind::configuration) return;
  if (!is_quorum_of(step.members, step.replicas_of(last.index))) return;
  step.fault(Obligation::advance_commit, [&] {
    return "Its state.commitIndex is still " + to_string(step.after.commit_index) +
           ", although index " + to_string(last.index) + " is stored on " +
           to_string(step.replicas_of(last.index)) + ". " + step.voters_text();
  });
}

void check_no_op_sent(const Step& step) {
  if (!step.changed_from || step.other_voters().empty()) return;
  if (!step.sent<AppendEntries>() && step.output.snapshot_to.empty()) {
    return step.fault(Obligation::send_no_op, "It became leader and sent no AppendEntries.");
  }
  step.for_each_sent<AppendEntries>([&](const auto& message, const AppendEntries& request) {
    if (request.prev_log.index < *step.changed_from) return;
    step.fault_sent(Obligation::send_no_op, message, [&] {
      return "that request starts after its no-op at index " + to_string(*step.changed_from) +
             ", which no follower has yet";
    });
  });
}

void check_proposal_sent(const Step& step) {
  if (!step.changed_from || step.sent<AppendEntries>()) return;
  for (const auto& [server, follower] : step.history.in_term.followers) {
    if (!step.other_voters().contains(server) || follower.unanswered > 0) continue;
    if (acknowledged_by(step, server) != step.before.log.last_index()) continue;
    step.fault(Obligation::send_proposal, [&, idle = server] {
      return "It appended index " + to_string(*step.changed_from) +
             " and sent no AppendEntries, although " + to_string(idle) +
             " had answered every request.";
    });
  }
}

// The conflict hint is private to the reader's servers, so only the leader's reaction is judged.
void check_backing_up(const Step& step, ServerId server) {
  constexpr unsigned min_rejections = 5;
  const FollowerRecord& follower = step.history.in_term.followers[server];
  const std::uint64_t time = step.history.now - follower.rejecting_since;
  const std::uint64_t timeouts = follower.snapshot_sent ? 5 : 2;
  if (follower.rejections < min_rejections) return;
  if (time <= timeouts * step.setup.timing.election_timeout_max) return;
  const auto* retry = step.sent<AppendEntries>(server);
  if (retry && retry->prev_log.index != follower.prev_log_index) return;
  if (step.output.snapshot_to.contains(server)) return;
  ClusterHistory& cluster = step.listener.cluster();
  if (cluster.reject_compacted.contains(server)) return cluster.stalled.add(server);
  const LogIndex start = step.after.log.start();
  const bool discarded = start > LogIndex{} && follower.prev_log_index <= start;
  step.fault(discarded ? Obligation::send_snapshot : Obligation::back_up, [&] {
    return to_string(server) + " has rejected prevLogIndex " + to_string(follower.prev_log_index) +
           " for " + ms_text(time) + ", and the leader has " +
           (discarded ? "sent no snapshot in that time." : "tried no other.");
  });
}

void check_nobody_abandoned(const Step& step) {
  const LogIndex start = step.after.log.start();
  for (const ServerId server : step.other_voters()) {
    if (acknowledged_by(step, server) >= start) continue;
    if (step.sent<AppendEntries>(server) || step.output.snapshot_to.contains(server)) continue;
    StepHistory::TermRecord& in_term = step.history.in_term;
    const std::uint64_t time =
        step.history.now - std::max(in_term.leading_since, in_term.followers[server].sent_at);
    if (time <= 2 * std::uint64_t{step.setup.timing.election_timeout_max}) continue;
    step.fault(Obligation::send_snapshot, [&] {
      return "It has sent nothing to " + to_string(server) + " for " + ms_text(time) +
             ", and has discarded entries that " + to_string(server) + " has not acknowledged.";
    });
  }
}

}  // namespace

void check_replication_progress(const Step& step) {
  if (step.received<AppendEntries>() && !step.sent<AppendEntriesReply>()) {
    step.fault(Obligation::reply_to_requests, "It sent no reply.");
  }
  if (const auto* request = step.current<AppendEntries>()) {
    check_compacted_request(step, *request);
    check_acceptance(step, *request);
  }
  if (!step.leads()) return;
  const auto* reply = step.current<AppendEntriesReply>();
  if (reply || step.input_is<Propose>()) check_commit_advances(step);
  if (reply && !reply->success && step.other_voters().contains(step.message->from)) {
    check_backing_up(step, step.message->from);
  }
  if (step.won()) check_no_op_sent(step);
  if (step.input_is<Propose>()) check_proposal_sent(step);
  if (step.input_is<Tick>()) check_nobody_abandoned(step);
}

}  // namespace raft::step_checks
