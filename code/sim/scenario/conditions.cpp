#include "sim/scenario/conditions.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "analysis/linearizability/linearizability.h"
#include "analysis/rendering/words.h"
#include "analysis/text/counted.h"
#include "sim/scenario/differences.h"
#include "sim/scenario/scenario_text.h"

namespace raft {
namespace {

bool acts(const Stage& stage, ServerId server) {
  return stage.running(server) && !stage.paused(server);
}

}  // namespace

ServerSet running_members(const Stage& stage) {
  const auto leader = stage.leader();
  ServerSet members;
  for (const ServerId server : stage.servers()) {
    const Configuration configuration = stage.view(leader.value_or(server)).members;
    if (acts(stage, server) && configuration.everyone().contains(server)) members.add(server);
  }
  return members;
}

std::optional<Answer> refusal_of_last_read(const Stage& stage) {
  if (stage.reads().empty() || !stage.reads().back().reply) return std::nullopt;
  const auto* refused = std::get_if<Refused>(&stage.reads().back().reply->outcome);
  return refused ? std::optional<Answer>(*refused) : std::nullopt;
}

namespace {

LogIndex highest_commit(const Stage& stage, ServerSet servers) {
  LogIndex highest;
  for (const ServerId server : servers) {
    highest = std::max(highest, stage.view(server).commit_index);
  }
  return highest;
}

// The members that have applied all that is known to be committed.
ServerSet caught_up_members(const Stage& stage) {
  const ServerSet members = running_members(stage);
  const LogIndex commit = highest_commit(stage, members);
  ServerSet caught_up;
  for (const ServerId server : members) {
    if (stage.applied(server) >= commit) caught_up.add(server);
  }
  return caught_up;
}

const Log& log_of(const Stage& stage, ServerId server) { return *stage.view(server).log; }

// Of what the server has given up, the invariants know what it was; nobody does where they are off.
bool is_committed_on(const Stage& stage, ServerId server, std::string_view command) {
  const View view = stage.view(server);
  for (LogIndex index = view.commit_index; index > LogIndex{}; index = index.previous()) {
    const Entry* entry =
        view.log->contains(index) ? &(*view.log)[index] : stage.invariants().committed(index);
    if (entry && entry->kind == EntryKind::command && entry->command.bytes() == command)
      return true;
  }
  return false;
}

ServerSet who_has_committed(const Stage& stage, std::string_view command) {
  ServerSet servers;
  for (const ServerId server : stage.servers()) {
    if (stage.running(server) && is_committed_on(stage, server, command)) servers.add(server);
  }
  return servers;
}

std::string voted_for_text(std::optional<ServerId> candidate) {
  return candidate ? to_string(*candidate) : "no candidate";
}

std::string all_states_text(const Stage& stage) {
  std::string text;
  for (const ServerId server : stage.servers()) {
    text += (text.empty() ? "" : ", ") + state_text(stage, server);
  }
  return text;
}

// The last thing that was asked of a server may have been a read, which it refuses later.
std::optional<Answer> by_now(const Stage& stage, const std::optional<Answer>& last_answer) {
  const bool reads = last_answer && std::holds_alternative<std::monostate>(*last_answer);
  const auto refused = reads ? refusal_of_last_read(stage) : std::nullopt;
  return refused ? refused : last_answer;
}

const HandRead* latest_read(const Stage& stage, const condition::ReadIs& asked) {
  const auto& reads = stage.reads();
  const auto latest = std::find_if(reads.rbegin(), reads.rend(), [&](const HandRead& read) {
    return read.server == asked.server && read.key == asked.key;
  });
  return latest == reads.rend() ? nullptr : &*latest;
}

std::string answer_text(const std::optional<Answer>& answer) {
  if (!answer) return "no request has been made yet";
  const auto* refused = std::get_if<Refused>(&*answer);
  if (!refused) return "it was accepted";
  return fmt::format("it was rejected: {}", refusal_text(refused->why));
}

LogIndex end_of_snapshot(const Stage& stage, ServerId server) {
  const Snapshot* latest = stage.view(server).snapshot;
  return latest ? latest->last.index : LogIndex{};
}

template <class Number>
bool compares(const Number& found, condition::Relation relation, const Number& wanted) {
  if (relation == condition::Relation::at_most) return found <= wanted;
  return relation == condition::Relation::at_least ? found >= wanted : found == wanted;
}

std::uint64_t amount(const Stage& stage, const condition::SentAre& asked) {
  const Amount amount = stage.sent().amount(asked.filter, asked.since);
  return asked.bytes ? amount.bytes : amount.messages;
}

Linearizability checked(const Stage& stage, const condition::Linearizable& asked) {
  return check_linearizability(stage.history(), asked.steps.value_or(usual_search_limit));
}

// Whether a condition holds.
struct Holds {
  const Stage& stage;
  const std::optional<Answer>& last_answer;

  View view(ServerId server) const { return stage.view(server); }

  bool operator()(const condition::HasLeader& c) const {
    const auto leader = stage.leader();
    return leader && (!c.server || *leader == *c.server);
  }
  bool operator()(const condition::LeaderAmong& c) const {
    const auto leader = stage.leader();
    return leader && c.among.contains(*leader);
  }
  bool operator()(const condition::TermIs& c) const {
    return compares(view(c.server).term_and_vote.current_term, c.relation, c.term);
  }
  bool operator()(const condition::RoleIs& c) const { return view(c.server).role == c.role; }
  bool operator()(const condition::VoteIs& c) const {
    return view(c.server).term_and_vote.voted_for == c.candidate;
  }
  bool operator()(const condition::LogIs& c) const {
    const Log& log = log_of(stage, c.server);
    return log.position(log.start()) == c.start && std::ranges::equal(log.entries(), c.entries);
  }
  bool operator()(const condition::CommitIs& c) const {
    return compares(view(c.server).commit_index, c.relation, c.index);
  }
  bool operator()(const condition::AppliedIs& c) const {
    return compares(stage.applied(c.server), c.relation, c.index);
  }
  bool operator()(const condition::DurableIs& c) const {
    const auto disk = stage.driver(c.server).on_disk();
    return disk && compares(disk->log.last_index(), c.relation, c.index);
  }
  bool operator()(const condition::HasStopped& c) const {
    if (stage.running(c.server)) return false;
    return !c.why || stage.why_stopped(c.server).contains(*c.why);
  }
  bool operator()(const condition::StartIs& c) const {
    return compares(log_of(stage, c.server).start(), c.relation, c.index);
  }
  bool operator()(const condition::SnapshotIs& c) const {
    return compares(end_of_snapshot(stage, c.server), c.relation, c.index);
  }
  bool operator()(const condition::VotersAre& c) const {
    Configuration members = view(c.server).members;
    members.roster = {};  // the seats are meant, whoever has them
    return members == c.members;
  }
  bool operator()(const condition::Committed& c) const {
    return who_has_committed(stage, c.command).size() >= c.servers;
  }
  bool operator()(const condition::ValueIs& c) const {
    const std::string wanted = c.value.value_or("nothing");
    if (c.server) return stage.store(*c.server).get(c.key) == wanted;
    const ServerSet servers = caught_up_members(stage);
    for (const ServerId server : servers) {
      if (stage.store(server).get(c.key) != wanted) return false;
    }
    return !servers.empty();
  }
  bool operator()(const condition::ReadIs& c) const {
    const HandRead* read = latest_read(stage, c);
    const auto* said = read && read->reply ? std::get_if<Executed>(&read->reply->outcome) : nullptr;
    return said && said->result == c.value.value_or("nothing");
  }
  bool operator()(const condition::AllApplied&) const {
    return caught_up_members(stage) == running_members(stage);
  }
  bool operator()(const condition::Quiet&) const {
    return std::ranges::all_of(stage.in_flight(),
                               [&](const Flight* flight) { return stage.is_held(*flight); });
  }
  bool operator()(const condition::SameStores&) const {
    return same([&](ServerId a, ServerId b) { return stage.store(a) == stage.store(b); });
  }
  bool operator()(const condition::SameLogs&) const {
    return same(
        [&](ServerId a, ServerId b) { return !parting(log_of(stage, a), log_of(stage, b)); });
  }
  bool operator()(const condition::SameTerms&) const {
    return same([&](ServerId a, ServerId b) {
      return view(a).term_and_vote.current_term == view(b).term_and_vote.current_term;
    });
  }
  bool operator()(const condition::MessagesAre& c) const {
    return compares<std::uint64_t>(stage.in_flight(c.filter).size(), c.relation, c.count);
  }
  bool operator()(const condition::SentAre& c) const {
    return compares(amount(stage, c), c.relation, c.count);
  }
  // What cannot be decided is no bool: truth() asks the search itself.
  bool operator()(const condition::Linearizable& c) const {
    return checked(stage, c).verdict == Verdict::linearizable;
  }
  bool operator()(const condition::Safe&) const { return !stage.violation(); }
  bool operator()(const condition::Broken& c) const {
    return stage.violation() && stage.violation()->invariant == c.invariant;
  }
  bool operator()(const condition::WasRefused& c) const {
    const auto answer = by_now(stage, last_answer);
    const auto* refused = answer ? std::get_if<Refused>(&*answer) : nullptr;
    return refused && (!c.why || *c.why == refused->why);
  }
  bool operator()(const condition::WasAccepted&) const {
    return last_answer && !std::holds_alternative<Refused>(*by_now(stage, last_answer));
  }

  bool same(const auto& equal) const {
    std::optional<ServerId> first;
    for (const ServerId server : running_members(stage)) {
      if (!first) first = server;
      if (!equal(*first, server)) return false;
    }
    return true;
  }
};

// What there is, in words.
struct Found {
  const Stage& stage;
  const std::optional<Answer>& last_answer;

  View view(ServerId server) const { return stage.view(server); }

  std::string operator()(const condition::HasLeader&) const { return all_states_text(stage); }
  std::string operator()(const condition::LeaderAmong&) const { return all_states_text(stage); }
  std::string operator()(const condition::TermIs& c) const { return state_text(stage, c.server); }
  std::string operator()(const condition::RoleIs& c) const { return state_text(stage, c.server); }
  std::string operator()(const condition::VoteIs& c) const {
    const TermAndVote mine = view(c.server).term_and_vote;
    return fmt::format("in term {}, {} has voted for {}", to_string(mine.current_term),
                       to_string(c.server), voted_for_text(mine.voted_for));
  }
  std::string operator()(const condition::LogIs& c) const {
    const Log& log = log_of(stage, c.server);
    return fmt::format("{} log = {}", to_string(c.server),
                       log_text(log.position(log.start()), log.entries()));
  }
  std::string operator()(const condition::CommitIs& c) const {
    return fmt::format("the commit index of {} is {}", to_string(c.server),
                       to_string(view(c.server).commit_index));
  }
  std::string operator()(const condition::AppliedIs& c) const {
    const LogIndex applied = stage.applied(c.server), due = view(c.server).last_applied;
    return fmt::format("{} has applied up to {}{}", to_string(c.server), to_string(applied),
                       due > applied ? fmt::format(", and will apply up to {} after its disk write",
                                                   to_string(due))
                                     : "");
  }
  std::string operator()(const condition::DurableIs& c) const {
    const auto disk = stage.driver(c.server).on_disk();
    if (!disk) return fmt::format("{} would fail to start: {}", to_string(c.server), disk.error());
    return fmt::format("the log of {} is durable up to {}", to_string(c.server),
                       to_string(disk->log.last_index()));
  }
  std::string operator()(const condition::HasStopped& c) const {
    const std::string name = to_string(c.server), why = stage.why_stopped(c.server);
    if (stage.running(c.server)) return name + " is running";
    return name + (why.empty() ? " has crashed" : " has stopped: " + why);
  }
  std::string operator()(const condition::StartIs& c) const {
    return fmt::format("the log of {} starts after {}", to_string(c.server),
                       to_string(log_of(stage, c.server).start()));
  }
  std::string operator()(const condition::SnapshotIs& c) const {
    const LogIndex last = end_of_snapshot(stage, c.server);
    return to_string(c.server) + (last == LogIndex{}
                                      ? " has no snapshot"
                                      : "'s snapshot ends at index " + to_string(last));
  }
  std::string operator()(const condition::VotersAre& c) const {
    return fmt::format("voters {} = {}", to_string(c.server), members_text(view(c.server).members));
  }
  std::string operator()(const condition::Committed& c) const {
    const ServerSet servers = who_has_committed(stage, c.command);
    if (servers.empty()) return "no running server has committed it";
    return fmt::format("it is committed on {}", to_string(servers));
  }
  std::string operator()(const condition::ValueIs& c) const {
    const ServerSet servers = c.server ? ServerSet{*c.server} : caught_up_members(stage);
    if (servers.empty()) return "no running member has applied every committed entry";
    std::string text;
    for (const ServerId server : servers) {
      text += fmt::format("{}{} on {}", text.empty() ? c.key + " is " : ", ",
                          command_text(stage.store(server).get(c.key)), to_string(server));
    }
    return text;
  }
  std::string operator()(const condition::ReadIs& c) const {
    const std::string name = to_string(c.server);
    const HandRead* read = latest_read(stage, c);
    if (!read) return fmt::format("no read of {} was sent to {}", c.key, name);
    if (!read->reply) return fmt::format("{} has not responded", name);
    const auto* said = std::get_if<Executed>(&read->reply->outcome);
    return said ? fmt::format("{} returned {}", name, command_text(said->result))
                : fmt::format("{} rejected the read", name);
  }
  std::string operator()(const condition::AllApplied&) const {
    const ServerSet members = running_members(stage);
    return fmt::format("committed up to {}, but not applied yet by {}",
                       to_string(highest_commit(stage, members)),
                       to_string(members - caught_up_members(stage)));
  }
  std::string operator()(const condition::Quiet&) const { return in_flight_text(stage); }
  std::string operator()(const condition::SameStores&) const {
    return difference([&](ServerId server) { return pairs_in(stage, server).size(); },
                      difference_text);
  }
  std::string operator()(const condition::SameLogs&) const {
    return difference([&](ServerId server) { return log_of(stage, server).last_index(); },
                      parting_text);
  }
  // Where one differs first from the largest: nobody reads two wholes to find that.
  std::string difference(const auto& size, const auto& of_two) const {
    const ServerSet members = running_members(stage);
    if (members.empty()) return "no member is running";
    const ServerId largest = *std::ranges::max_element(members, {}, size);
    for (const ServerId server : members) {
      if (const std::string told = of_two(stage, largest, server); !told.empty()) return told;
    }
    return "they are the same";
  }
  std::string operator()(const condition::SameTerms&) const { return all_states_text(stage); }
  std::string operator()(const condition::MessagesAre& c) const {
    return fmt::format("{} matching; {}", stage.in_flight(c.filter).size(), in_flight_text(stage));
  }
  std::string operator()(const condition::SentAre& c) const {
    return fmt::format("{} {} sent{}", counted(amount(stage, c), c.bytes ? "byte" : "message"),
                       amount(stage, c) == 1 ? "was" : "were",
                       c.since ? fmt::format(" since \"{}\"", *c.since) : "");
  }
  std::string operator()(const condition::Linearizable& c) const {
    return explanation(checked(stage, c));
  }
  std::string operator()(const condition::Safe&) const { return violation(); }
  std::string operator()(const condition::Broken&) const { return violation(); }
  std::string operator()(const condition::WasRefused&) const {
    return answer_text(by_now(stage, last_answer));
  }
  std::string operator()(const condition::WasAccepted&) const {
    return answer_text(by_now(stage, last_answer));
  }

  std::string violation() const {
    return stage.violation() ? fmt::format("{} is violated", stage.violation()->invariant)
                             : "every invariant holds";
  }
};

}  // namespace

Truth truth(const Stage& stage, const Condition& condition,
            const std::optional<Answer>& last_answer) {
  bool is_so = false;
  if (const auto* asked = std::get_if<condition::Linearizable>(&condition.of)) {
    const Verdict verdict = checked(stage, *asked).verdict;
    if (verdict == Verdict::unknown) return Truth::unknown;
    is_so = verdict == Verdict::linearizable;
  } else {
    is_so = std::visit(Holds{stage, last_answer}, condition.of);
  }
  return is_so != condition.negated ? Truth::yes : Truth::no;
}

std::string found(const Stage& stage, const Condition& condition,
                  const std::optional<Answer>& last_answer) {
  return std::visit(Found{stage, last_answer}, condition.of);
}

std::string state_text(const Stage& stage, ServerId server) {
  const View view = stage.view(server);
  const bool leads = view.role == RoleName::leader;
  return fmt::format("{} {}{}{}{} term {}", to_string(server),
                     stage.running(server) ? "is " : "has crashed; it was ", leads ? "" : "a ",
                     role_text(view.role), leads ? " of" : " in",
                     to_string(view.term_and_vote.current_term));
}

std::string in_flight_text(const Stage& stage) {
  constexpr std::size_t most = 6;
  const auto flights = stage.in_flight();
  if (flights.empty()) return "no message is in flight";
  std::string text = "in flight: ";
  for (std::size_t i = 0; i < std::min(most, flights.size()); ++i) {
    text += fmt::format("{}{}{}", i == 0 ? "" : ", ", flight_text(stage, *flights[i]),
                        stage.is_held(*flights[i]) ? " (held)" : "");
  }
  return text + (flights.size() > most ? fmt::format(" and {} more", flights.size() - most) : "");
}

}  // namespace raft
