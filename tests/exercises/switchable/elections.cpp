// The switchable Raft's elections.

#include <variant>

#include "server.h"

namespace raft {

void SwitchableServer::on(const ElectionTimeout&) {
  if (!leads()) start_election(true);
}

void SwitchableServer::time_out() {
  if (bug(sole_voter_skips_election) && peers().empty()) return become_leader();
  const PreVote style = switches_.pre_vote;
  if (style == PreVote::none || (style == PreVote::current_term && term() == Term{})) {
    return start_election(false);
  }
  start_pre_vote();
}

void SwitchableServer::start_election(bool forced) {
  if (removed()) return reset_timer();
  if (!bug(no_term_increment) || term() == Term{}) term() = term().next();
  reset_timer();
  state_.role = RoleName::candidate;
  state_.leader.reset();
  pre_votes_.reset();
  forced_election_ = forced;
  vote() = setup_.me;
  if (bug(no_self_vote)) vote().reset();
  if (!bug(keeps_votes_of_last_election)) state_.votes = {};
  if (!bug(own_vote_not_counted)) state_.votes.add(setup_.me);
  vote_count_ = 1;
  denials_ = {};
  request_votes(peers());
  if (wins()) become_leader();
}

void SwitchableServer::request_votes(ServerSet voters) {
  RequestVote request{.last_log = state_.log.last(),
                      .transfer = forced_election_ && switches_.stickiness != Stickiness::none};
  if (bug(advertises_commit_index)) request.last_log = state_.log.position(state_.commit_index);
  if (bug(advertises_current_term)) request.last_log.term = term();
  for (const ServerId voter : voters) send(voter, request);
  heartbeat_at_ = now_ + timing().heartbeat_interval;
}

bool SwitchableServer::up_to_date(LogPosition theirs) const {
  const LogPosition mine = state_.log.last();
  if (bug(no_election_restriction)) return true;
  if (bug(compares_only_length)) return theirs.index >= mine.index;
  if (bug(compares_only_last_term)) return theirs.term >= mine.term;
  if (bug(needs_both_term_and_length)) {
    return theirs.term >= mine.term && theirs.index >= mine.index;
  }
  return bug(needs_strictly_newer_log) ? theirs > mine : theirs >= mine;
}

// Leader stickiness. It comes before the rule for higher terms.
bool SwitchableServer::disregards(const Figure2Message& message) {
  const auto* request = std::get_if<RequestVote>(&message.body);
  if (!request || request->transfer || switches_.stickiness == Stickiness::none) return false;
  if (message.term <= term() || !has_live_leader()) return false;
  if (switches_.stickiness == Stickiness::denies) send(message.from, RequestVoteReply{false});
  return true;
}

void SwitchableServer::on(ServerId from, const RequestVote& request, bool stale) {
  if (stale && switches_.drops_stale_vote_requests) return;
  const bool free = vote().value_or(from) == from || bug(votes_twice);
  const bool grant = (!stale || bug(grants_stale_request)) && free && up_to_date(request.last_log);
  if (grant && !bug(vote_not_recorded)) vote() = from;
  if (grant || (bug(denied_vote_resets_timer) && !leads())) reset_timer();
  send(from, RequestVoteReply{grant});
}

bool SwitchableServer::wins() const {
  if (bug(counts_duplicate_votes)) return 2 * vote_count_ > members_.voters.size();
  if (bug(half_wins_election)) return 2 * state_.votes.size() >= members_.voters.size();
  return is_quorum(state_.votes);
}

void SwitchableServer::on(ServerId from, const RequestVoteReply& reply, bool stale) {
  if (stale && !bug(counts_stale_votes)) return;
  if (state_.role != RoleName::candidate) return;
  if (!reply.vote_granted && !bug(counts_denied_votes)) {
    denials_.add(from);
    if (switches_.concedes && !is_quorum(members_.electorate() - denials_)) become_follower();
    return;
  }
  state_.votes.add(from);
  ++vote_count_;
  if (wins()) become_leader();
}

}  // namespace raft
