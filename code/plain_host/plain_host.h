#pragma once
/// @file
/// Runs a server of the plain Raft in the simulator. The plain Raft reports no events, so the host
/// derives them by comparing the server's state before and after each step.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "node/gate.h"
#include "plain_host/rule_switch.h"
#include "plain_host/translation.h"
#include "simulation/host.h"

namespace raft::plain_host {

/// The host of one server of one version. Not thread-safe.
template <class Server>
class PlainHost final : public Host {
 public:
  /// @param rule  the position of the rule to disable, or -1 for none
  PlainHost(const Setup& setup, int rule)
      : rule_(rule),
        server_(setup.me.value, to_ids(setup.voters), static_cast<unsigned>(stirred(setup.seed)),
                settings_of(setup)) {
    view_.server = setup.me;
    update_view();
  }

  void step(const Input& input, Effects& effects, Occurrences& occurrences) override {
    effects.clear();
    disabled_rule = rule_;
    asked_ = {};
    std::visit([&](const auto& event) { handle(event, effects, occurrences); }, input);
    const bool quiet = std::holds_alternative<Tick>(input) && server_.outbox.empty() &&
                       occurrences.empty() && term_and_vote() == view_.term_and_vote;
    if (quiet) return;

    const View before = view_;
    update_view();
    report_role(before, occurrences);
    if constexpr (HasLog<Server>) report_log(before, effects, occurrences);
    if (Persists<Server> && view_.term_and_vote != before.term_and_vote) {
      effects.save.term_and_vote = view_.term_and_vote;
    }
    for (const auto& message : std::exchange(server_.outbox, {})) {
      effects.messages.push_back(Messages<Server>::from_plain(message, log_, asked_));
    }
  }

  bool restore([[maybe_unused]] const Saved& saved, Effects& effects,
               Occurrences& /*occurrences*/) override {
    effects.clear();
    if constexpr (Persists<Server>) {
      disabled_rule = rule_;
      auto state = server_.persistent_state();
      state.current_term = to_size(saved.term_and_vote.current_term.value);
      if (const auto vote = saved.term_and_vote.voted_for) state.voted_for = vote->value;
      for (const Entry& entry : saved.log.entries()) append_plain(state.log, entry);
      server_.restore(state);
      copy_log_from({1});
      update_view();
    }
    return true;
  }

  View view() const override {
    View view = view_;
    view.log = &log_;
    view.followers = followers_ ? &*followers_ : nullptr;
    (view.role == RoleName::leader ? view.heartbeat_elapsed : view.election_elapsed) =
        server_.ticks;
    view.election_timeout = server_.election_timeout;
    view.heartbeat_interval = server_.settings.heartbeat_interval;
    return view;
  }
  const Log& log() const override { return log_; }
  std::unique_ptr<Host> clone() const override { return std::make_unique<PlainHost>(*this); }
  std::uint64_t digest() const override {
    Digest digest;
    digest.add(this->digest(Relabelling{}));
    digest.add(server_.ticks);
    digest.add(server_.election_timeout);
    return digest.value();
  }
  std::uint64_t digest(const Relabelling& names) const override {
    RelabelledDigest digest(names);
    digest.add(view_.server);
    digest.add(static_cast<int>(view_.role));
    digest.add(view_.term_and_vote);
    digest.add(view_.leader);
    digest.add(view_.votes_granted);
    digest.add(view_.members);
    digest.add(view_.commit_index);
    digest.add(log_);
    digest.add(followers_);
    if constexpr (ChangesVoters<Server>) {
      const auto& change = server_.pending_change;
      digest.add(change ? to_servers(change->voters) : ServerSet{});
      digest.add(change ? change->target : 0);
    }
    return digest.value();
  }
  bool treats_all_alike() const override { return true; }

 private:
  using PlainRole = decltype(Server::role);

  static auto settings_of(const Setup& setup) {
    decltype(Server::settings) settings;
    settings.election_timeout_min = setup.timing.election_timeout_min;
    settings.election_timeout_max = setup.timing.election_timeout_max;
    settings.heartbeat_interval = setup.timing.heartbeat_interval;
    if constexpr (HasLog<Server>) settings.max_entries_per_message = setup.entries_per_message;
    return settings;
  }

  // ---- inputs

  void handle(const Tick& /*tick*/, Effects& /*effects*/, Occurrences& occurrences) {
    server_.tick();
    if constexpr (ChangesVoters<Server>) {
      const bool gave_up = !view_.newcomers.empty() && !server_.pending_change;
      if (gave_up) occurrences.emplace_back(trace::ChangeAbandoned{});
    }
  }
  void handle(const ElectionTimeout& /*timeout*/, Effects& /*effects*/, Occurrences& /*told*/) {
    if (!leads()) server_.start_election();
  }
  void handle(const HeartbeatTimeout& /*timeout*/, Effects& /*effects*/, Occurrences& /*told*/) {
    if (leads()) server_.send_heartbeats();
  }
  void handle(const TransferLeadership& /*request*/, Effects& /*effects*/, Occurrences& /*told*/) {}

  void handle(const Propose& propose, Effects& effects, Occurrences& /*told*/) {
    if constexpr (HasLog<Server>) {
      Answer answer = Refused{Refusal::not_leader, view_.leader};
      for (const Command& command : propose.commands) {
        const auto index = server_.propose(std::string(command.bytes()));
        if (index) answer = Accepted{log_.last_index().next(), {*index}};
      }
      effects.answers.push_back({propose.ticket, answer});
    }
  }

  void handle(const Reconfigure& request, Effects& effects, Occurrences& /*told*/) {
    if constexpr (ChangesVoters<Server>) {
      // With a rule disabled, a server can lose committed entries. Its log must not be overrun.
      if (!request.learners.empty() || server_.commit_index > server_.last_index()) return;
      effects.answers.push_back(
          {request.ticket, answer_for(server_.change_voters(to_ids(request.voters)))});
    }
  }

  template <class Result>
  Answer answer_for(Result result) const {
    if (result == Result::started) return ChangeBegun{};
    Refusal why = Refusal::not_leader;
    if (result == Result::no_voters) why = Refusal::no_voters;
    if (result == Result::in_progress) why = Refusal::change_in_progress;
    if (result == Result::no_commit_in_this_term) why = Refusal::no_commit_in_this_term;
    return Refused{why, view_.leader};
  }

  // The plain Raft trusts its peers, but a scenario can forge a message.
  void handle(const Message& message, Effects& effects, Occurrences& /*told*/) {
    const auto plain = Messages<Server>::to_plain(message);
    const auto* reply = std::get_if<AppendEntriesReply>(&message.body);
    const bool beyond_log = reply != nullptr && leads() && reply->match_index > log_.last_index();
    effects.message_refused = !plain || !well_addressed(message, view_.server) ||
                              (beyond_log && message.term == view_.term_and_vote.current_term);
    if (!plain || effects.message_refused) return;
    if (const auto* request = std::get_if<AppendEntries>(&message.body)) {
      // A stale request is rejected for its term, and the trace must not blame the log.
      const bool stale = message.term < view_.term_and_vote.current_term;
      asked_ = stale ? LogIndex{} : request->prev_log.index;
    }
    if (!beyond_log || message.term > view_.term_and_vote.current_term) server_.receive(*plain);
  }

  // ---- the state

  bool leads() const { return server_.role == PlainRole::leader; }
  TermAndVote term_and_vote() const {
    return {{server_.current_term}, to_server(server_.voted_for)};
  }

  void update_view() {
    const bool candidate = server_.role == PlainRole::candidate;
    view_.role = candidate ? RoleName::candidate : RoleName::follower;
    if (leads()) view_.role = RoleName::leader;
    view_.term_and_vote = term_and_vote();
    view_.leader = to_server(server_.leader);
    view_.votes_granted = candidate ? to_servers(server_.votes) : ServerSet{};
    if constexpr (ChangesVoters<Server>) {
      view_.members = to_configuration(server_.configuration());
      view_.members_since = {server_.configuration_index(server_.last_index())};
      const auto& change = server_.pending_change;
      view_.newcomers = change ? to_servers(change->voters) - view_.members.voters : ServerSet{};
    } else {
      view_.members = {.voters = to_servers(server_.voters)};
    }
    if constexpr (HasLog<Server>) {
      view_.commit_index = {server_.commit_index};
      update_followers();
    }
  }

  void update_followers() {
    followers_.reset();
    if (!leads()) return;
    const ServerSet peers = to_servers(server_.peers());
    Followers& followers = followers_.emplace();
    followers.track(peers, {});
    for (const ServerId peer : peers) {
      Progress progress(peer, {server_.next_index[peer.value] - 1});
      if (const auto match = server_.match_index[peer.value]) progress.succeeded({match});
      followers.of(peer) = progress;
    }
  }

  void copy_log_from(LogIndex first) {
    log_.truncate_from(first);
    for (std::size_t i = to_size(first.value); i < server_.log.size(); ++i) {
      log_.append(to_entry(server_.log[i]));
    }
  }

  // ---- events

  void report_role(const View& before, Occurrences& occurrences) const {
    const auto& [term, vote] = view_.term_and_vote;
    const bool new_term = term != before.term_and_vote.current_term;
    const bool started_election = new_term && vote == view_.server;
    if (started_election) {
      occurrences.emplace_back(trace::TimedOut{});
      occurrences.emplace_back(trace::RoleChanged{RoleName::candidate, term, std::nullopt});
    } else if (new_term || view_.role != before.role || view_.leader != before.leader) {
      occurrences.emplace_back(trace::RoleChanged{view_.role, term, view_.leader});
    }
    if (vote && (new_term || vote != before.term_and_vote.voted_for)) {
      occurrences.emplace_back(trace::Voted{term, *vote});
    }
    if (started_election && view_.role != RoleName::candidate) {
      occurrences.emplace_back(trace::RoleChanged{view_.role, term, view_.leader});
    }
  }

  // The plain Raft replaces an entry only with one of another term, so comparing terms is enough.
  void report_log(const View& before, Effects& effects, Occurrences& occurrences) {
    const LogIndex last{server_.last_index()};
    LogIndex first{1};
    while (first <= last && log_.contains(first) &&
           log_[first].term.value == server_.log[to_size(first.value)].term) {
      first = first.next();
    }
    const bool truncated = log_.contains(first);
    if (truncated) occurrences.emplace_back(trace::Truncated{first});
    copy_log_from(first);
    const auto appended = log_.from(first);
    if (!appended.empty()) {
      occurrences.emplace_back(trace::Appended{first, {appended.begin(), appended.end()}});
    }
    if (Persists<Server> && (truncated || !appended.empty())) effects.save.log_from = first;
    if (view_.commit_index != before.commit_index) {
      occurrences.emplace_back(trace::Committed{view_.commit_index});
    }
    while (server_.next_to_apply()) {
    }
    view_.last_applied = {server_.last_applied};
    if (view_.last_applied > before.last_applied) {
      effects.apply = {.after = before.last_applied, .up_to = view_.last_applied};
    }
  }

  int rule_;
  Server server_;
  View view_;  // without its pointers and timers
  Log log_;    // a copy of the server's
  std::optional<Followers> followers_;
  LogIndex asked_;  // see Messages::from_plain
};

}  // namespace raft::plain_host
