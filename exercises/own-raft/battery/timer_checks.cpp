// The step checks for the election and heartbeat timers. None of them fails a run. Their limits are
// generous, because a server may restart its timer on other occasions too.

#include <algorithm>
#include <utility>

#include "checked_step.h"

namespace raft::step_checks {
namespace {

// The configuration before the one in effect.
Configuration previous_configuration(const Step& step) {
  const Log& log = step.before.log;
  for (LogIndex at = step.members_since.previous(); log.contains(at); at = at.previous()) {
    if (log[at].kind != EntryKind::configuration) continue;
    if (const auto members = decode_configuration(log[at].command)) return *members;
  }
  const auto members = step.snapshot ? decode_configuration(step.snapshot->members) : std::nullopt;
  return members.value_or(Configuration{.voters = step.setup.voters});
}

// Whether a configuration that is not known to be committed takes this server's vote away.
bool removal_pending(const Step& step) {
  const ServerId me = step.setup.me;
  if (step.members.voters.contains(me)) return false;
  if (step.members.outgoing.contains(me)) return true;
  return step.members_since > std::max(step.after.commit_index, step.after.log.start()) &&
         previous_configuration(step).electorate().contains(me);
}

std::string removal_text(const Step& step) {
  return step.members.joint() ? "it is one of the old voters in a joint configuration."
                              : "the configuration that removes it, at index " +
                                    to_string(step.members_since) + ", is not committed.";
}

// Three equal timeouts in a row on two servers are no coincidence.
void check_randomness(const Step& step, std::uint64_t timeout) {
  constexpr std::uint32_t min_range = 20;
  const Timing& timing = step.setup.timing;
  if (timing.election_timeout_max - timing.election_timeout_min < min_range) return;
  auto& all = step.listener.cluster().timeouts;
  auto& mine = all[step.setup.me];
  mine = {mine[1], mine[2], timeout};
  if (mine[0] == 0) return;
  for (const auto& [server, theirs] : all) {
    if (server == step.setup.me || theirs != mine) continue;
    step.fault(Obligation::random_timeouts, [&, twin = server] {
      return "Its last three election timeouts were " + std::to_string(mine[0]) + ", " +
             std::to_string(mine[1]) + " and " + ms_text(mine[2]) + ", exactly like those of " +
             to_string(twin) + ".";
    });
  }
}

void check_expiry(const Step& step) {
  const std::uint64_t waited = step.history.timer_ticks;
  const bool campaigns = step.started_election() && !step.message;
  if (campaigns && step.before.role == RoleName::leader) {
    step.fault(Obligation::election_timer, "It started an election while it was the leader.");
  }
  if (!step.input_is<Tick>()) return;
  if (campaigns && step.history.timer_restarted &&
      waited + 1 < step.setup.timing.election_timeout_min) {
    step.fault(Obligation::election_timer, [&] {
      return "It started an election only " + ms_text(waited) +
             " after its election timer should last have restarted.";
    });
  }
  // A server may draw one timeout per term, and use it for several pre-votes.
  const bool first_poll =
      step.sent<RequestPreVote>() && !std::exchange(step.history.in_term.timed_out, true);
  if (campaigns || first_poll) check_randomness(step, waited);
}

// A leader need not restart its timer in the step that deposes it. It may count from its last
// heartbeat, like the plain Raft. Or its timer may keep running while it leads, and so expire soon
// afterwards by chance, but not three times in a row.
void check_deposed_leader(const Step& step) {
  if (!step.history.stepped_down || !step.input_is<Tick>()) return;
  const std::uint64_t waited = step.history.timer_ticks;
  const std::uint64_t heartbeat = step.setup.timing.heartbeat_interval;
  if (waited + heartbeat * 3 / 2 >= step.setup.timing.election_timeout_min) {
    step.history.early_elections = 0;
    return;
  }
  if (!step.started_election() && !step.sent<RequestPreVote>()) return;
  if (++step.history.early_elections < 3) return;
  step.fault(Obligation::election_timer, [&] {
    return "Its timer expired only " + ms_text(waited) +
           " after it stepped down as the leader. It also expired early the last two times.";
  });
}

void record_restart(const Step& step) {
  const auto* vote = step.sent<RequestVoteReply>();
  const auto* pre_vote = step.sent<RequestPreVoteReply>();
  const bool restarts =
      step.leads() ? step.won() || step.sent<AppendEntries>() || !step.output.snapshot_to.empty()
                   : step.started_election() || step.from_leader() || (vote && vote->vote_granted);
  const bool steps_down = step.before.role == RoleName::leader && !step.leads();
  const bool may_restart = steps_down || step.sent<RequestVote>() || step.sent<RequestPreVote>() ||
                           (pre_vote && pre_vote->vote_granted) || step.current<VerifyLeader>();
  if (!restarts && (!may_restart || step.leads())) return;
  step.history.timer_ticks = 0;
  step.history.timer_restarted = restarts && !step.leads();
  step.history.stepped_down = steps_down && !restarts;
}

void check_election_overdue(const Step& step) {
  const std::uint64_t waited = step.history.timer_ticks;
  if (waited != 3 * std::uint64_t{step.setup.timing.election_timeout_max} + 1) return;
  if (removal_pending(step)) {
    step.fault(Obligation::removed_server, [&] {
      return "It has started no election for " + ms_text(waited) + ", although " +
             removal_text(step);
    });
  } else if (!step.members.voters.contains(step.setup.me)) {
    return;
  } else if (step.history.stepped_down) {
    step.fault(Obligation::election_timer, [&] {
      return "It stepped down as the leader " + ms_text(waited) +
             " ago, and has started no election since. Did it restart its timer then?";
    });
  } else {
    // A server that joined later and ignores its snapshot believes that it is not a voter.
    const bool by_snapshot = step.members_from_snapshot() && step.setup.voters.empty();
    step.fault(by_snapshot ? Obligation::snapshot_configuration : Obligation::election_timer, [&] {
      return "It had still not started an election " + ms_text(waited) +
             " after its election timer should last have restarted.";
    });
  }
}

void check_heartbeat_overdue(const Step& step) {
  const std::uint64_t waited = step.history.timer_ticks;
  if (waited <= 2 * std::uint64_t{step.setup.timing.heartbeat_interval}) return;
  if (!step.first_configuration() || step.other_voters().empty()) return;
  step.fault(Obligation::heartbeats, [&] {
    return "It had sent no heartbeat " + ms_text(waited) + " after its last AppendEntries.";
  });
}

// A tick is excluded because check-quorum may make any leader step down.
void check_removal(const Step& step) {
  const bool resigns = step.was_leader() && !step.leads() && !step.input_is<Tick>();
  const bool declines = step.input_is<ElectionTimeout>() && step.term == step.old_term &&
                        !step.leads() && !step.sent<RequestPreVote>();
  if ((declines || resigns) && removal_pending(step)) {
    step.fault(Obligation::removed_server, [&] {
      return (resigns ? "It stepped down, although " : "It started no election, although ") +
             removal_text(step);
    });
  } else if (resigns && step.changed_from &&
             step.after.commit_index < step.after.log.last_index()) {
    step.fault(Obligation::removed_server, [&] {
      return "It appended index " + to_string(step.after.log.last_index()) +
             " and stepped down before that entry was committed.";
    });
  }
}

// A removed leader may stay for a moment, to send its commit index or to transfer leadership.
void check_removed_leader(const Step& step) {
  if (step.members_since > step.after.commit_index) return;
  if (step.members.electorate().contains(step.setup.me)) return;
  std::optional<std::uint64_t>& removed_at = step.history.in_term.removed_at;
  if (!removed_at) removed_at = step.history.now;
  const std::uint64_t time = step.history.now - *removed_at;
  if (time <= step.setup.timing.election_timeout_max) return;
  step.fault(Obligation::removed_leader, [&] {
    return "It is still the leader " + ms_text(time) + " after its removal was committed. " +
           step.voters_text();
  });
}

}  // namespace

void check_timers(const Step& step) {
  const bool tick = step.input_is<Tick>();
  if (tick) ++step.history.timer_ticks;
  check_expiry(step);
  check_deposed_leader(step);
  check_removal(step);
  record_restart(step);
  if (!tick) return;
  if (step.leads()) {
    check_heartbeat_overdue(step);
    check_removed_leader(step);
  } else {
    check_election_overdue(step);
  }
}

}  // namespace raft::step_checks
