#pragma once
/// @file
/// Chapter 5: the cluster changes its members while it runs. Paper section 6; dissertation
/// chapter 4.
///
/// The part keeps the configurations that stand in the log, the latest of which is in force from
/// the moment it is appended, committed or not, and leads a change through its phases. It does not
/// by itself make a change safe: OneChangeAtATime, JointConsensus and CommitBeforeChange do, each
/// in a file of its own, so that each can be left out and missed.

#include <algorithm>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/core/ensure.h"
#include "raft/core/log.h"
#include "raft/election/election.h"
#include "raft/membership/catch_up.h"
#include "raft/membership/change.h"
#include "raft/membership/configuration.h"
#include "raft/node/events.h"
#include "raft/node/input.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "raft/replication/replication.h"
#include "raft/safety/durability.h"

namespace raft {

/// A configuration and the entry that brought it; index 0 is the one the cluster began with.
struct InForce {
  LogIndex since;
  Configuration members;

  auto fields() const { return std::tie(since, members); }
  friend bool operator==(const InForce&, const InForce&) = default;
};

/// The part of chapter 5.
struct Membership {
  using builds_on = After<Election, Replication, IfListed<Durability>>;
  using hears = Events<Appended, Truncated, Restored, Reconfigure, Current<AppendEntriesReply>,
                       Tick, Committed, SteppedDown>;
  using objects_to = Questions<Candidacy, Sound, Plausible<AppendEntries>>;

  explicit Membership(const Setup& setup)
      : configurations{
            {LogIndex{}, Configuration{.voters = setup.voters, .roster = setup.roster}}} {}

  std::vector<InForce> configurations;  ///< ascending; the last is in force
  std::optional<Change> change;         ///< of a leader

  const Configuration& members() const { return configurations.back().members; }
  /// Those before them, of two configurations or more.
  const Configuration& before() const { return configurations.end()[-2].members; }
  bool members_committed(const auto& node) const {
    return configurations.back().since <= node.commit_index;
  }
  /// Who is spoken to in each seat.
  const Roster& roster() const { return change ? change->roster : members().roster; }

  // [in-force]
  void on(const Appended& appended, auto& node) {
    bool changed = false;
    LogIndex index = appended.first;
    for (const Entry& entry : node.log.from(appended.first)) {
      if (entry.kind == EntryKind::configuration) {
        const auto members = decode_configuration(entry.command);
        ensure(members.has_value(), "a configuration that the gate has let in");
        configurations.push_back({index, *members});
        changed = true;
      }
      index = index.next();
    }
    if (changed) adopt(node);
  }

  void on(const Truncated& truncated, auto& node) {
    while (configurations.back().since >= truncated.first) configurations.pop_back();
    adopt(node);
  }

  void on(const Restored&, auto& node) { on(Appended{node.log.first_index()}, node); }

  // [shorter-log]
  /// What came before this configuration is forgotten; what the log says after it holds.
  void begin_with(const InForce& first, auto& node) {
    configurations = {first};
    adopt(node);
    on(Appended{std::max(first.since.next(), node.log.first_index())}, node);
  }

  /// A newcomer is still getting what comes before the log: its round begins after that.
  void not_yet(ServerId server, const auto& node) {
    if (!change) return;
    for (CatchUp& newcomer : change->newcomers) {
      if (newcomer.server == server) newcomer.begin_round(node.log.last_index());
    }
  }

  /// Up to this index, only the configuration in force there and the one before it are needed.
  void forget_before(LogIndex index) {
    while (configurations.size() > 2 && configurations[2].since <= index) {
      configurations.erase(configurations.begin());
    }
  }
  // [shorter-log]-end

  [[gnu::noinline]] void adopt(auto& node) {
    node.voters = members().voters;
    ServerSet others = members().everyone();
    // A removed server is still spoken to, until the next change: it must hear that it is out,
    // or it would stand for election again and again.
    if (configurations.size() > 1) others = others | before().everyone();
    if (change) others = others | change->voters;
    node.peers = others.without(node.me);
    if (node.followers) node.followers->track(node.peers, node.log.last_index());
  }
  // [in-force]-end

  bool allows(const Candidacy&, const auto& node) const {
    if (members().electorate().contains(node.me)) return true;
    return !members_committed(node) && before().electorate().contains(node.me);
  }

  // [change]
  void on(const Reconfigure& wanted, auto& node) {
    const auto answer = [&](const Answer& said) {
      node.effects().answers.push_back({wanted.ticket, said});
    };
    const auto refuse = [&](Refusal why) { answer(Refused{why, node.known_leader()}); };
    if (!node.leads()) return refuse(Refusal::not_leader);
    if (wanted.voters.empty()) return refuse(Refusal::no_voters);
    Refusal why{};
    if (!node.agreed(MembershipChange{why})) return refuse(why);
    if (!can_sit(wanted.newcomers)) return refuse(Refusal::seat_taken);
    begin(wanted, node);
    answer(ChangeBegun{});
  }

  void begin(const Reconfigure& wanted, auto& node) {
    const ServerSet voters = wanted.voters;
    change = Change{voters, wanted.learners - voters, members().roster, {}};
    give_seats(wanted.newcomers, node);
    for (const ServerId newcomer : (voters - members().electorate()).without(node.me)) {
      change->newcomers.push_back({.server = newcomer, .target = node.log.last_index()});
    }
    adopt(node);
    for (const CatchUp& newcomer : change->newcomers) node.send(newcomer.server, AppendEntries{});
    append_when_ready(node);
  }

  [[gnu::noinline]] void append_when_ready(auto& node) {
    const auto ready = [&](const CatchUp& c) { return c.ready(node.election_timer.shortest()); };
    if (!std::all_of(change->newcomers.begin(), change->newcomers.end(), ready)) return;
    Configuration next = first_step(members().voters, change->voters);
    next.learners = change->learners;
    next.roster = change->roster;
    change.reset();
    append_configuration(next, node);
  }

  [[gnu::noinline]] void append_configuration(const Configuration& next, auto& node) {
    const Command command = encode(next);
    node.append({&command, 1}, EntryKind::configuration, node);
  }
  // [change]-end

  // [catch-up]
  void on(const Current<AppendEntriesReply>& reply, auto& node) {
    if (!change || !reply.message.success) return;
    const auto newcomer = std::find_if(change->newcomers.begin(), change->newcomers.end(),
                                       [&](const CatchUp& c) { return c.server == reply.from; });
    if (newcomer == change->newcomers.end()) return;
    if (!newcomer->round_finished(node.followers->of(reply.from).match_index())) return;
    newcomer->begin_next_round(node.log.last_index(), node.election_timer.shortest());
    append_when_ready(node);
  }

  void on(const Tick&, auto& node) {
    if (!change) return;
    bool hopeless = false;
    for (CatchUp& newcomer : change->newcomers) {
      ++newcomer.ticks;
      hopeless |= newcomer.hopeless(node.election_timer.shortest());
    }
    if (hopeless) abandon_change(node);
  }

  void abandon_change(auto& node) {
    forget_other_holders(std::exchange(change, std::nullopt)->roster, node);
    adopt(node);
    node.tell(ChangeAbandoned{});
  }
  // [catch-up]-end

  // Never in the place of one who is there still: two majorities could then meet in a seat alone.
  bool can_sit(const Roster& newcomers) const {
    return std::ranges::all_of(newcomers.places(), [&](const Roster::Place& place) {
      const MemberId holder = members().roster.holder(place.seat);
      return members().everyone().contains(place.seat) ? place.member == holder
                                                       : place.member > holder;
    });
  }

  void give_seats(const Roster& newcomers, auto& node) {
    for (const Roster::Place& place : newcomers.places()) change->roster.give(place);
    forget_other_holders(newcomers, node);
  }

  // What is known of one holder of a seat is not known of another.
  void forget_other_holders(const Roster& roster, auto& node) {
    for (const Roster::Place& place : roster.places()) {
      if (members().roster.holder(place.seat) == place.member) continue;
      node.followers->track(node.peers.without(place.seat), node.log.last_index());
    }
  }

  // [finish]
  void on(const Committed&, auto& node) {
    if (!node.leads() || !members_committed(node)) return;
    if (members().joint()) {
      Configuration next = members();
      next.outgoing = {};
      append_configuration(next, node);
    } else if (!members().voters.contains(node.me)) {
      node.follow(std::nullopt, node);
    }
  }

  void on(const SteppedDown&, auto& node) {
    if (!std::exchange(change, std::nullopt)) return;
    adopt(node);
  }
  // [finish]-end

  bool allows(const Plausible<AppendEntries>& request, const auto&) const {
    return all_readable(request.received.message.entries.span());
  }

  bool allows(const Sound& disk, const auto&) const {
    return all_readable(disk.saved.log.entries());
  }

  static bool all_readable(std::span<const Entry> entries) {
    return std::ranges::all_of(entries, [](const Entry& entry) {
      return entry.kind != EntryKind::configuration ||
             decode_configuration(entry.command).has_value();
    });
  }

  auto fields() const { return std::tie(configurations, change); }
  friend bool operator==(const Membership&, const Membership&) = default;
};

}  // namespace raft
