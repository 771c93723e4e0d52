// The switchable Raft's membership changes.

#include <utility>

#include "raft/core/majority.h"
#include "server.h"

namespace raft {

void SwitchableServer::find_members() {
  members_ = old_members_ =
      decode_configuration(snapshot_.members).value_or(Configuration{setup_.voters, {}});
  members_since_ = {};
  for (LogIndex index = state_.log.first_index(); index <= last(); index = index.next()) {
    if (state_.log[index].kind != EntryKind::configuration) continue;
    old_members_ = std::exchange(members_, *decode_configuration(state_.log[index].command));
    members_since_ = index;
  }
}

ServerSet SwitchableServer::peers() const {
  const ServerSet former =
      switches_.informs_removed_servers ? old_members_.electorate() : ServerSet{};
  return (members_.electorate() | former | state_.catching_up).without(setup_.me);
}

bool SwitchableServer::removed() const {
  if (members_.electorate().contains(setup_.me)) return false;
  return members_since_ <= state_.commit_index || !old_members_.electorate().contains(setup_.me);
}

bool SwitchableServer::is_quorum(ServerSet servers) const {
  if (bug(counts_non_voters)) return 2 * servers.size() > members_.voters.size();
  const bool of_new = has_majority(servers, members_.voters);
  if (!members_.joint() || bug(joint_needs_only_new)) return of_new;
  return has_majority(servers, members_.outgoing) && (of_new || bug(joint_needs_only_old));
}

std::optional<Refusal> SwitchableServer::refusal_of(const Reconfigure& request) {
  if (!leads()) return Refusal::not_leader;
  if (request.voters.empty()) return Refusal::no_voters;
  if (change_ || (members_since_ > state_.commit_index && !bug(overlapping_changes))) {
    return Refusal::change_in_progress;
  }
  if (!committed_in_term()) return Refusal::no_commit_in_this_term;
  return std::nullopt;
}

void SwitchableServer::on(const Reconfigure& request) {
  if (const auto refusal = refusal_of(request)) {
    output_.answer = Refused{*refusal, state_.leader};
    return;
  }
  output_.answer = ChangeBegun{};
  change_ = {request.voters, last(), now_};
  state_.catching_up = (request.voters - members_.voters).without(setup_.me);
  for (const ServerId server : state_.catching_up) {
    track(server);
    if (switches_.new_servers_start_empty) progress_[server].next = LogIndex{1};
    send_entries(server);
  }
  continue_change();
}

bool SwitchableServer::new_server_is_silent() {
  const std::uint64_t limit = switches_.catches_up_in_rounds
                                  ? timing().election_timeout_max
                                  : 10 * std::uint64_t{timing().election_timeout_min};
  for (const ServerId server : state_.catching_up - members_.voters) {
    if (now_ - progress_[server].replied_at >= limit) return true;
  }
  return false;
}

// A round that took long has let the log grow, so another one follows.
bool SwitchableServer::caught_up() {
  constexpr unsigned max_rounds = 10;
  for (const ServerId server : state_.catching_up - members_.voters) {
    if (progress_[server].match < change_->target) return false;
  }
  const bool quick = now_ - change_->round_started_at < timing().election_timeout_min;
  if (!switches_.catches_up_in_rounds || quick || change_->target == last()) return true;
  change_->target = last();
  change_->round_started_at = now_;
  if (++change_->rounds > max_rounds) end_change();
  return false;
}

Configuration SwitchableServer::next_configuration() const {
  const ServerSet from = members_.voters, to = change_->voters;
  if (switches_.changes == ChangeStyle::always_joint) return {to, from};
  if (switches_.changes == ChangeStyle::joint_if_needed) return first_step(from, to);
  // The leader leaves last, because it has to make the other changes.
  const ServerSet joining = to - from, leaving = (from - to).without(setup_.me);
  if (!joining.empty()) return {from.with(*joining.begin()), {}};
  if (!leaving.empty()) return {from.without(*leaving.begin()), {}};
  return {to, {}};
}

void SwitchableServer::continue_change() {
  const bool in_series = switches_.changes == ChangeStyle::one_at_a_time;
  while (change_ && !(in_series && members_since_ > state_.commit_index) && caught_up()) {
    const Configuration next = next_configuration();
    state_.catching_up = change_->voters;  // tells the fuzzer that more steps will follow
    if (next.voters == change_->voters) end_change();
    append_configuration(next);
  }
}

void SwitchableServer::end_change() {
  change_.reset();
  state_.catching_up = {};
}

void SwitchableServer::append_configuration(const Configuration& members) {
  append({.term = term(), .kind = EntryKind::configuration, .command = encode(members)});
  replicate();
  advance_commit();
}

}  // namespace raft
