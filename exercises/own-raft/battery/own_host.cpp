#include "own_host.h"

#include <algorithm>
#include <concepts>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "malformed.h"
#include "raft/core/digest.h"
#include "raft/core/ensure.h"
#include "raft/membership/configuration.h"
#include "raft/node/gate.h"
#include "sim/simulation/serving_host.h"
#include "step_checker.h"

namespace raft {
namespace {

Ticket ticket_of(const Input& input) {
  if (const auto* propose = std::get_if<Propose>(&input)) return propose->ticket;
  if (const auto* reconfigure = std::get_if<Reconfigure>(&input)) return reconfigure->ticket;
  return {};
}

template <class Body, class Envelope>
constexpr bool is_one_of = std::constructible_from<typename Envelope::Body, Body>;

bool is_empty(const Output& output) {
  return !output.save.needed() && output.messages.empty() && !output.apply.needed() &&
         std::holds_alternative<std::monostate>(output.answer) && output.snapshot_to.empty() &&
         output.reads.empty() && output.read_messages.empty() && output.pre_votes.empty();
}

// Compares only the ends of the logs.
bool looks_the_same(const Figure2& a, const Figure2& b) {
  return a.term_and_vote == b.term_and_vote && a.role == b.role && a.leader == b.leader &&
         a.commit_index == b.commit_index && a.last_applied == b.last_applied &&
         a.votes == b.votes && a.catching_up == b.catching_up && a.log.start() == b.log.start() &&
         a.log.last() == b.log.last();
}

// A stranger and what its host has seen of it.
class OwnHost final : public ServingHost {
 public:
  OwnHost(MakeStranger make, const Setup& setup)
      : make_(make), setup_(setup), stranger_(make(setup, {})) {
    look_again();
  }
  OwnHost(const OwnHost& other)
      : make_(other.make_),
        setup_(other.setup_),
        stranger_(other.stranger_->clone()),
        seen_(other.seen_),
        snapshot_(other.snapshot_),
        members_(other.members_),
        members_since_(other.members_since_),
        saved_up_to_(other.saved_up_to_),
        history_(other.history_) {}

  void step(const Input& input, Effects& effects, Occurrences& occurrences) override;
  void hear(const ServerEvent& event, Effects& effects, Occurrences& occurrences) override;
  bool answers_reads() const override { return stranger_->answers_reads(); }
  void read(Ticket ticket, Effects& effects, Occurrences& occurrences) override {
    effects.clear();
    if (!answers_reads()) return;
    const Output output = stranger_->read(ticket);
    check_rules(nullptr, output, ticket);
    step_ended(output, {}, false, effects, occurrences);
  }
  std::optional<std::string> execute(const SessionCommand& said, KeyValueStore& store) override {
    if (!stranger_->executes_once()) return std::nullopt;
    FaultListener* const listener = FaultListener::current();
    if (!listener) return stranger_->execute(said, store);
    const KeyValueStore before = store;
    std::string result = stranger_->execute(said, store);
    check_command(setup_, {said, seen_, before, store, result}, history_, *listener);
    return result;
  }
  bool restore(const Saved& saved, Effects& effects, Occurrences&) override {
    effects.clear();
    stranger_ = make_(setup_, saved);
    snapshot_ = saved.snapshot;
    saved_up_to_ = stranger_->state().log == saved.log ? saved.log.last_index() : LogIndex{};
    history_ = StepHistory(saved);
    if (FaultListener* const listener = FaultListener::current()) {
      check_start(setup_, saved, stranger_->state(), *listener);
    }
    look_again();
    return true;
  }
  View view() const override;
  // The driver asks for these two after every step, and a whole view costs more than a tick.
  StateSummary summary() const override;
  const Log& log() const override { return stranger_->state().log; }
  std::unique_ptr<Host> clone() const override { return std::make_unique<OwnHost>(*this); }
  std::uint64_t digest() const override;
  // Nobody knows what a stranger makes of the servers' names.
  std::uint64_t digest(const Relabelling&) const override { return digest(); }
  bool treats_all_alike() const override { return false; }

 private:
  // The state at the end of the last step.
  void look_again() {
    seen_ = stranger_->state();
    find_members();
  }
  bool listens_to(const Message& message) const;
  void tick(const Input& input, Effects& effects, Occurrences& occurrences);
  Output hear(const Message& message);
  void take(const InstallSnapshot& install, Effects& effects, Occurrences& told);
  void step_ended(const Output& output, Ticket ticket, bool was_message, Effects& effects,
                  Occurrences& occurrences);
  void ask(const Output& output, Ticket ticket, Effects& effects) const;
  void skip_saved_entries(Save& save);
  void check(const Output& output) const;
  void check_rules(const Input* input, const Output& output, std::optional<Ticket> read = {});
  void tell_role(const Figure2& now, Occurrences& told);
  void see_start_of(const Log& log);
  void tell_log(const Figure2& now, bool all_of_it, Occurrences& told);
  void find_members();

  MakeStranger make_;
  Setup setup_;
  std::unique_ptr<Stranger> stranger_;
  Figure2 seen_;
  Snapshot snapshot_;  // the latest
  Configuration members_;
  LogIndex members_since_;
  LogIndex saved_up_to_;  // the log has not changed up to here since it was saved
  StepHistory history_;
};

// ---- in

Output OwnHost::hear(const Message& message) {
  return std::visit(
      [&]<class Body>(const Body& body) -> Output {
        if constexpr (std::same_as<Body, InstallSnapshot>) {
          return stranger_->snapshot_arrived(message.from, message.term, *body.snapshot);
        } else if constexpr (is_one_of<Body, Figure2Message>) {
          return stranger_->step(Figure2Message{message.from, message.to, message.term, body});
        } else if constexpr (is_one_of<Body, ReadMessage>) {
          return stranger_->hear(ReadMessage{message.from, message.to, message.term, body});
        } else if constexpr (is_one_of<Body, PreVoteMessage>) {
          return stranger_->hear(PreVoteMessage{message.from, message.to, message.term, body});
        } else {
          return {};
        }
      },
      message.body);
}

// Snapshots go whole, so nobody answers that pieces are missing. The library's gate would drop
// conflict hints that are not log positions, and pre-votes in term 0, so it is not used here.
bool OwnHost::listens_to(const Message& message) const {
  if (message.to != setup_.me || message.from == setup_.me || !in_range(message.from)) return false;
  if (why_malformed(message)) return false;
  if (const auto* install = std::get_if<InstallSnapshot>(&message.body)) {
    return stranger_->takes_snapshots() && install->piece->size() == install->snapshot->size &&
           decode_configuration(install->snapshot->members);
  }
  return std::visit(
      [&]<class Body>(const Body&) {
        return is_one_of<Body, Figure2Message> ||
               (is_one_of<Body, ReadMessage> && stranger_->hears_read_messages()) ||
               (is_one_of<Body, PreVoteMessage> && stranger_->hears_pre_votes());
      },
      message.body);
}

// Nine steps in ten are ticks that only move a timer.
void OwnHost::tick(const Input& input, Effects& effects, Occurrences& occurrences) {
  static const Figure2Input one_tick = Tick{};
  const Output output = stranger_->step(one_tick);
  check_rules(&input, output);
  if (is_empty(output) && looks_the_same(stranger_->state(), seen_)) return;
  ensure(!output.save.snapshot,
         "save.snapshot to be set only by snapshot_taken() or snapshot_arrived()");
  step_ended(output, {}, false, effects, occurrences);
}

void OwnHost::step(const Input& input, Effects& effects, Occurrences& occurrences) {
  effects.clear();
  if (std::holds_alternative<Tick>(input)) return tick(input, effects, occurrences);
  const auto* message = std::get_if<Message>(&input);
  effects.message_refused = message && !listens_to(*message);
  if (effects.message_refused) return;
  const Output output = std::visit(
      [&]<class What>(const What& what) {
        if constexpr (std::same_as<What, Message>) {
          return hear(what);
        } else if constexpr (std::constructible_from<Figure2Input, What>) {
          return stranger_->step(what);
        } else {
          return Output{};
        }
      },
      input);
  check_rules(&input, output);
  if (output.save.snapshot) {
    const auto* install = message ? std::get_if<InstallSnapshot>(&message->body) : nullptr;
    ensure(install, "save.snapshot to be set only by snapshot_taken() or snapshot_arrived()");
    take(*install, effects, occurrences);
  }
  step_ended(output, ticket_of(input), message != nullptr, effects, occurrences);
}

void OwnHost::take(const InstallSnapshot& install, Effects& effects, Occurrences& told) {
  snapshot_ = *install.snapshot;
  effects.piece = {*install.snapshot, install.offset, *install.piece};
  told.emplace_back(trace::SnapshotInstalled{snapshot_});
  seen_.log.reset(snapshot_.last);
  seen_.commit_index = snapshot_.last.index;
  find_members();
}

void OwnHost::hear(const ServerEvent& event, Effects& effects, Occurrences& occurrences) {
  effects.clear();
  const auto* taken = std::get_if<SnapshotTaken>(&event);
  if (!taken) return;
  const Snapshot& snapshot = taken->snapshot;
  snapshot_ = snapshot;
  const Output output = stranger_->snapshot_taken(snapshot);
  check_rules(nullptr, output);
  occurrences.emplace_back(trace::SnapshotTaken{snapshot, stranger_->state().log.start()});
  step_ended(output, {}, false, effects, occurrences);
}

// ---- out

void OwnHost::step_ended(const Output& output, Ticket ticket, bool was_message, Effects& effects,
                         Occurrences& occurrences) {
  check(output);
  const Figure2& now = stranger_->state();
  tell_role(now, occurrences);
  see_start_of(now.log);
  tell_log(now, was_message, occurrences);
  if (now.commit_index != seen_.commit_index) {
    occurrences.emplace_back(trace::Committed{now.commit_index});
    seen_.commit_index = now.commit_index;
  }
  seen_.last_applied = now.last_applied;
  seen_.votes = now.votes;
  seen_.catching_up = now.catching_up;
  ask(output, ticket, effects);
  skip_saved_entries(effects.save);
}

// A server may save its whole log each time. If the disk rewrote it, a torn write could lose
// entries that the server has acknowledged.
void OwnHost::skip_saved_entries(Save& save) {
  saved_up_to_ = std::max(saved_up_to_, seen_.log.start());
  if (!save.log_from || *save.log_from > saved_up_to_.next()) return;
  save.log_from = std::exchange(saved_up_to_, seen_.log.last_index()).next();
}

void OwnHost::ask(const Output& output, Ticket ticket, Effects& effects) const {
  effects.save = output.save;
  effects.apply = output.apply;
  if (!std::holds_alternative<std::monostate>(output.answer)) {
    effects.answers.push_back({ticket, output.answer});
  }
  std::ranges::copy(output.reads, std::back_inserter(effects.answers));
  const auto send = [&](const auto& message) {
    std::visit(
        [&](const auto& body) {
          effects.messages.push_back({message.from, message.to, message.term, body});
        },
        message.body);
  };
  std::ranges::for_each(output.messages, send);
  std::ranges::for_each(output.read_messages, send);
  std::ranges::for_each(output.pre_votes, send);
  const Term term = stranger_->state().term_and_vote.current_term;
  for (const ServerId to : output.snapshot_to) {
    effects.messages.push_back({setup_.me, to, term, InstallSnapshot{.snapshot = snapshot_}});
  }
}

void OwnHost::check(const Output& output) const {
  const auto check_envelope = [&](const auto& message) {
    ensure(message.from == setup_.me, "message.from to be setup.me in an outgoing message");
    ensure(message.to.value >= 1 && message.to.value <= ServerId::highest,
           "message.to to be a server from S1 to S64");
    ensure(message.to != setup_.me, "message.to to be a server other than the sender");
  };
  std::ranges::for_each(output.messages, check_envelope);
  std::ranges::for_each(output.read_messages, check_envelope);
  std::ranges::for_each(output.pre_votes, check_envelope);
  for (const Figure2Message& message : output.messages) {
    const auto* append = std::get_if<AppendEntries>(&message.body);
    ensure(!append || append->entries.size() <= setup_.entries_per_message,
           "at most setup.entries_per_message entries in an AppendEntries");
  }
  ensure(!output.save.log_from || output.save.log_from->value >= 1,
         "save.log_from to be at least 1");
  ensure(output.snapshot_to.empty() || snapshot_ != Snapshot{},
         "output.snapshot_to to be empty until this server has a snapshot");
  ensure(!output.snapshot_to.contains(setup_.me),
         "output.snapshot_to not to contain the sender");
}

// Call this while seen_ still holds the state before the step.
void OwnHost::check_rules(const Input* input, const Output& output, std::optional<Ticket> read) {
  FaultListener* const listener = FaultListener::current();
  if (!listener) return;
  const ObservedStep step{.input = input,
                          .before = seen_,
                          .members = members_,
                          .members_since = members_since_,
                          .after = stranger_->state(),
                          .output = output,
                          .snapshot = &snapshot_,
                          .read = read,
                          .uses_pre_vote = stranger_->hears_pre_votes()};
  check_step(setup_, step, history_, *listener);
}

// The order is the one in which a node of parts tells it: the term and the role, then the vote.
void OwnHost::tell_role(const Figure2& now, Occurrences& told) {
  const Term term = now.term_and_vote.current_term;
  const bool later = term != seen_.term_and_vote.current_term;
  const bool stands = later && now.role != RoleName::follower;
  if (stands) {
    told.emplace_back(trace::TimedOut{});
    told.emplace_back(trace::RoleChanged{RoleName::candidate, term, std::nullopt});
  } else if (later || now.role != seen_.role || now.leader != seen_.leader) {
    told.emplace_back(trace::RoleChanged{now.role, term, now.leader});
  }
  const auto before = later ? std::nullopt : seen_.term_and_vote.voted_for;
  if (now.term_and_vote.voted_for && now.term_and_vote.voted_for != before) {
    told.emplace_back(trace::Voted{term, *now.term_and_vote.voted_for});
  }
  if (stands && now.role == RoleName::leader) {
    told.emplace_back(trace::RoleChanged{RoleName::leader, term, now.leader});
  }
  seen_.term_and_vote = now.term_and_vote;
  seen_.role = now.role;
  seen_.leader = now.leader;
}

void OwnHost::see_start_of(const Log& log) {
  ensure(log.start() <= snapshot_.last.index,
         "the saved snapshot to cover every discarded entry (is save.snapshot set?)");
  ensure(log.start() >= seen_.log.start(), "log.start() never to decrease");
  if (log.start() > seen_.log.last_index()) return seen_.log.reset(log.position(log.start()));
  seen_.log.compact(log.start());
}

// Only a message can make a server replace what it has. For other inputs the ends are compared.
void OwnHost::tell_log(const Figure2& now, bool all_of_it, Occurrences& told) {
  const auto old_log = seen_.log.entries();
  const auto new_log = now.log.entries();
  const bool same_end = now.log.last() == seen_.log.last();
  if (!all_of_it && same_end) return;
  std::size_t same = std::min(old_log.size(), new_log.size());
  if (all_of_it || old_log.size() > new_log.size()) {
    const auto apart = std::ranges::mismatch(old_log, new_log);
    same = static_cast<std::size_t>(apart.in1 - old_log.begin());
  }
  if (same == old_log.size() && same == new_log.size()) return;
  const LogIndex first = now.log.first_index().after(same);
  saved_up_to_ = std::min(saved_up_to_, first.previous());
  if (same < old_log.size()) {
    told.emplace_back(trace::Truncated{first});
    seen_.log.truncate_from(first);
  }
  const auto fresh = new_log.subspan(same);
  if (!fresh.empty()) {
    told.emplace_back(trace::Appended{first, {fresh.begin(), fresh.end()}});
    seen_.log.append(fresh);
  }
  find_members();
}

// The latest configuration in the log is in force, committed or not (paper section 6); if there is
// none, that of the snapshot.
void OwnHost::find_members() {
  members_ = decode_configuration(snapshot_.members).value_or(Configuration{setup_.voters, {}});
  members_since_ = snapshot_.members_since;
  for (LogIndex at = seen_.log.last_index(); seen_.log.contains(at); at = at.previous()) {
    const Entry& entry = seen_.log[at];
    if (entry.kind != EntryKind::configuration) continue;
    const auto members = decode_configuration(entry.command);
    if (!members) continue;
    members_ = *members;
    members_since_ = at;
    return;
  }
}

View OwnHost::view() const {
  const Figure2& now = stranger_->state();
  return {.server = setup_.me,
          .role = now.role,
          .term_and_vote = now.term_and_vote,
          .leader = now.leader,
          .votes_granted = now.role == RoleName::candidate ? now.votes : ServerSet{},
          .log = &now.log,
          .commit_index = now.commit_index,
          .last_applied = now.last_applied,
          .snapshot = stranger_->hears_of_snapshots() ? &snapshot_ : nullptr,
          .members = members_,
          .members_since = members_since_,
          .newcomers = now.role == RoleName::leader ? now.catching_up : ServerSet{}};
}

StateSummary OwnHost::summary() const {
  const Figure2& now = stranger_->state();
  return {.server = setup_.me,
          .role = now.role,
          .term_and_vote = now.term_and_vote,
          .commit_index = now.commit_index,
          .last_applied = now.last_applied,
          .last = now.log.last(),
          .log_start = now.log.start()};
}

std::uint64_t OwnHost::digest() const {
  const Figure2& now = stranger_->state();
  Digest digest;
  digest.add(now.term_and_vote);
  digest.add(now.log);
  digest.add(now.commit_index);
  digest.add(now.last_applied);
  digest.add(snapshot_);
  return digest.value();
}

}  // namespace

std::unique_ptr<Host> host_of(MakeStranger make, const Setup& setup) {
  return std::make_unique<OwnHost>(make, setup);
}

}  // namespace raft
