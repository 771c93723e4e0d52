// A step of the switchable Raft: dispatching, the rules for terms, saving and applying.

#include "server.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace raft {
namespace {

RaftSwitches chosen_switches;

}  // namespace

void set_raft_switches(const RaftSwitches& switches) { chosen_switches = switches; }

std::unique_ptr<Stranger> switchable_raft(const Setup& setup, const Saved& saved) {
  return make_stranger<SwitchableServer>(setup, saved);
}

SwitchableServer::SwitchableServer(const Setup& setup, const Saved& saved)
    : switches_(chosen_switches),
      setup_(setup),
      random_(setup.seed ^ stirred(switches_.stream)),
      snapshot_(saved.snapshot) {
  state_.term_and_vote = saved.term_and_vote;
  if (bug(vote_not_restored)) vote().reset();
  saved_ = state_.term_and_vote;
  if (!bug(log_not_restored)) state_.log = saved.log;
  state_.commit_index = state_.last_applied = snapshot_.last.index;
  if (bug(commit_restored_as_log_end)) state_.commit_index = last();
  members_ = old_members_ = {setup.voters, {}};
  if (!bug(configuration_not_restored)) find_members();
  reset_timer();
}

Output SwitchableServer::step(const Figure2Input& input) {
  std::visit([&](const auto& event) { on(event); }, input);
  return finish_step();
}

Output SwitchableServer::finish_step() {
  if (!reads_.empty()) serve_reads();
  if (state_.term_and_vote != saved_) save_term_and_vote();
  apply();
  return std::exchange(output_, {});
}

void SwitchableServer::save_term_and_vote() {
  const bool silent = output_.messages.empty() && output_.read_messages.empty() &&
                      output_.pre_votes.empty() && !output_.save.needed();
  if (switches_.saves_term_lazily && silent) return;
  const TermAndVote before = std::exchange(saved_, state_.term_and_vote);
  if (bug(term_saved_only_with_vote) && !vote()) return;
  if (bug(vote_saved_only_with_term) && term() == before.current_term) return;
  output_.save.term_and_vote = saved_;
  if (bug(own_vote_not_saved) && vote() == setup_.me) output_.save.term_and_vote->voted_for.reset();
}

void SwitchableServer::save_from(LogIndex index) {
  if (switches_.saves_whole_log) index = state_.log.first_index();
  output_.save.log_from = std::min(output_.save.log_from.value_or(index), index);
}

void SwitchableServer::apply() {
  const LogIndex end = bug(applies_uncommitted) ? last() : state_.commit_index;
  if (state_.last_applied >= end) return;
  output_.apply = {bug(applies_only_newest) ? end.previous() : state_.last_applied, end};
  state_.last_applied = end;
}

void SwitchableServer::send(ServerId to, Figure2Message::Body body) {
  output_.messages.push_back({setup_.me, to, term(), std::move(body)});
}

void SwitchableServer::on(const Figure2Message& message) {
  if (disregards(message)) return;
  const bool request = std::holds_alternative<RequestVote>(message.body) ||
                       std::holds_alternative<AppendEntries>(message.body);
  if (request || !bug(reply_term_ignored)) observe_term(message.term);
  const bool stale = message.term < term();
  std::visit([&](const auto& body) { on(message.from, body, stale); }, message.body);
  if (bug(reply_echoes_term) && request) output_.messages.back().term = message.term;
}

void SwitchableServer::observe_term(Term seen) {
  if (seen <= term()) return;
  term() = seen;
  if (!bug(vote_kept_in_new_term)) vote().reset();
  if (!bug(leader_keeps_role) || !leads()) become_follower();
  if (switches_.new_term_restarts_timer) reset_timer();
}

void SwitchableServer::become_follower() {
  if (leads() && !bug(deposed_leader_keeps_deadline)) reset_timer();
  state_.role = RoleName::follower;
  state_.leader.reset();
  pre_votes_.reset();
  end_change();
}

void SwitchableServer::follow(ServerId leader) {
  become_follower();
  state_.leader = leader;
  leader_seen_at_ = now_;
  if (!bug(heartbeat_keeps_timer)) reset_timer();
}

}  // namespace raft
