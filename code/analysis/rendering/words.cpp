#include "analysis/rendering/words.h"

#include <algorithm>
#include <string>

#include "analysis/rendering/message_words.h"
#include "analysis/text/quoted_text.h"
#include "analysis/text/readable.h"
#include "analysis/text/typography.h"
#include "analysis/trace/cases.h"
#include "analysis/trace/message_kind.h"

namespace raft {
namespace {

std::string of_term(Term term) { return "term " + to_string(term); }

std::string vote_text(const std::optional<ServerId>& vote) {
  return vote ? "a vote for " + to_string(*vote) : "no vote";
}

}  // namespace

std::string milliseconds(VirtualTime time) {
  const auto tenths = time.count() / 100;
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
}

std::string place(LogIndex index) { return "#" + to_string(index); }

std::string up_to(LogIndex index) { return "…" + place(index); }

std::string groups_of(std::span<const ServerSet> groups) {
  std::string text;
  for (const ServerSet group : groups) text += (text.empty() ? "" : " | ") + to_string(group);
  return text;
}

std::string members_of(const Configuration& members) {
  const std::string old = members.joint() ? to_string(members.outgoing) + " and " : "";
  const std::string learners =
      members.learners.empty() ? "" : " with learners " + to_string(members.learners);
  return old + to_string(members.voters) + learners;
}

std::string content_of(const Entry& entry) {
  if (entry.kind == EntryKind::no_op) return "no-op";
  if (entry.kind == EntryKind::command) return readable(entry.command.bytes());
  const auto members = decode_configuration(entry.command);
  return members ? "config " + members_of(*members) : "unreadable config";
}

std::string command_text(std::string_view command) {
  const bool plain = !command.empty() && command != "-" && command != "nothing" &&
                     command.find_first_of(" \t#\"|[]{},\\\n\r") == std::string_view::npos &&
                     command.find("->") == std::string_view::npos &&
                     !typography::needs_quotes(command);
  if (plain) return readable(command);
  return readable(quoted_text(command));
}

std::string members_text(const Configuration& members) {
  const auto names = [](ServerSet servers) { return servers.empty() ? "" : to_string(servers); };
  const std::string old = members.joint() ? " | " + names(members.outgoing) : "";
  const std::string learners = members.learners.empty() ? "" : " + " + names(members.learners);
  return "{" + names(members.voters) + old + learners + "}";
}

std::string entry_text(const Entry& entry) {
  // Chapter 1's servers know no terms.
  const std::string term = entry.term == Term{} ? "" : to_string(entry.term) + ":";
  if (entry.kind == EntryKind::no_op) return term + "-";
  if (entry.kind == EntryKind::command) return term + command_text(entry.command.bytes());
  const auto members = decode_configuration(entry.command);
  return term + (members ? members_text(*members) : "{unreadable}");
}

std::string entries_text(std::span<const Entry> entries) {
  std::string text;
  for (const Entry& entry : entries) text += (text.empty() ? "" : ", ") + entry_text(entry);
  return "[" + text + "]";
}

std::string_view role_text(RoleName role) {
  switch (role) {
    case RoleName::candidate:
      return "candidate";
    case RoleName::leader:
      return "leader";
    case RoleName::follower:
      break;
  }
  return "follower";
}

std::string role_and_term(RoleName role, Term term) {
  return std::string(role_text(role)) + ", " + of_term(term);
}

namespace {

// Only chapter 1's servers send such: a write, or the news that the primary lives.
bool without_term(const Message& message) {
  return message.term == Term{} && std::holds_alternative<AppendEntries>(message.body);
}

std::string naive_name(const Message& message) {
  return is_heartbeat(message) ? "heartbeat" : "write";
}

std::string naive_contents(const Message& message) {
  if (is_heartbeat(message)) return "";
  return " " + entries_text(std::get<AppendEntries>(message.body).entries.span());
}

}  // namespace

std::string contents_of(const Message& message) {
  if (without_term(message)) return naive_name(message) + naive_contents(message);
  return std::string(name_of(kind_of(message))) + ", " + of_term(message.term) + ": " +
         std::visit([](const auto& body) { return said_by(body); }, message.body);
}

namespace {

// "S1's RequestVote of term 2".
std::string possessive(const trace::Flight* flight) {
  if (!flight) return "an unknown message";
  const Message& message = flight->message();
  if (without_term(message)) return to_string(message.from) + "'s " + naive_name(message);
  return to_string(message.from) + "'s " + std::string(name_of(kind_of(message))) + " of " +
         of_term(message.term);
}

std::string lost_text(const trace::Flight* flight, trace::LossReason why) {
  const std::string text = "does not receive " + possessive(flight) + ": ";
  switch (why) {
    case trace::LossReason::cut:
      return text + "the link is cut";
    case trace::LossReason::receiver_down:
      return text + "the receiver has crashed";
    case trace::LossReason::dropped:
      return text + "the message was dropped";
    case trace::LossReason::lost:
      break;
  }
  return text + "the network lost the message";
}

std::string saved_text(const trace::Saved& e) {
  std::string text;
  if (e.term_and_vote) {
    text = of_term(e.term_and_vote->current_term) + ", " + vote_text(e.term_and_vote->voted_for);
  }
  if (e.log_from) text += (text.empty() ? "" : ", ") + ("its log from " + place(*e.log_from));
  if (e.log_start)
    text += (text.empty() ? "" : ", ") + ("a compaction up to " + place(*e.log_start));
  return "saves " + (text.empty() ? "nothing" : text);
}

std::string role_changed_text(const trace::RoleChanged& e, bool is_leader) {
  if (e.role == RoleName::candidate) return "starts an election in " + of_term(e.term);
  // Chapter 1's servers know no terms, and there may be many that take writes.
  if (e.role == RoleName::leader)
    return e.term == Term{} ? "accepts writes" : "leads " + of_term(e.term);
  if (e.leader && !is_leader) {
    return "follows " + to_string(*e.leader) + (e.term == Term{} ? "" : " in " + of_term(e.term));
  }
  return "is a follower in " + of_term(e.term) + ", leader unknown";
}

std::string returned_text(const trace::Returned& e, bool by_server) {
  const std::string client = client_text(e.client, e.client_name);
  const std::string result = e.result.empty() ? "" : ": " + readable(e.result);
  const std::string which = " (operation " + std::to_string(e.operation) + ")";
  if (e.outcome == trace::Outcome::refused && !e.result.starts_with("rejected")) {
    return (by_server ? "rejects " + client : client + " is rejected") + which + result;
  }
  if (e.outcome == trace::Outcome::unknown && e.result.empty()) {
    return (by_server ? "never responds to " + client : client + " never receives a response") +
           which;
  }
  return (by_server ? "responds to " + client : client + " receives a response") + which +
         (result.empty() ? ": done" : result);
}

struct Deed {
  const TraceEvent& event;
  const trace::Flights& flights;

  std::string operator()(const trace::Sent& e) const {
    return "-> " + to_string(e.message.to) + " " + contents_of(e.message) +
           (e.copy_of ? " (duplicate)" : "");
  }
  std::string operator()(const trace::Delivered& e) const {
    const trace::Flight* flight = flights.find(e.id);
    if (!flight) return "receives an unknown message";
    return "<- " + to_string(flight->message().from) + " " + contents_of(flight->message());
  }
  std::string operator()(const trace::Lost& e) const {
    return lost_text(flights.find(e.id), e.reason);
  }
  std::string operator()(const trace::Refused& e) const {
    const std::string message = possessive(flights.find(e.id));
    if (e.other_holder)
      return "rejects " + message + ": it is to or from another member with the same server ID";
    return "rejects " + message + ": the message is invalid";
  }
  std::string operator()(const trace::Joined&) const { return "starts for the first time"; }
  std::string operator()(const trace::TimedOut&) const { return "times out waiting for a leader"; }
  std::string operator()(const trace::RoleChanged& e) const {
    return role_changed_text(e, e.leader == event.server);
  }
  std::string operator()(const trace::Voted& e) const {
    const bool own = event.server == e.candidate;
    return "votes for " + (own ? std::string("itself") : to_string(e.candidate)) + " in " +
           of_term(e.term);
  }
  std::string operator()(const trace::Appended& e) const {
    return "appends " + entries_text(e.entries) + " at " + place(e.first);
  }
  std::string operator()(const trace::Truncated& e) const {
    return "truncates its log from " + place(e.first);
  }
  std::string operator()(const trace::Committed& e) const {
    return "commits up to " + place(e.index);
  }
  std::string operator()(const trace::Applied& e) const {
    return "applies " + place(e.index) + ": " + readable(e.command) +
           (e.result.empty() ? "" : ", which returns " + readable(e.result));
  }
  std::string operator()(const trace::MembersChanged& e) const {
    if (e.index.value == 0) return "uses the initial configuration " + members_of(e.members);
    return std::string(e.members.joint() ? "uses the joint" : "uses the") + " configuration " +
           members_of(e.members) + ", from the entry at " + place(e.index);
  }
  std::string operator()(const trace::ChangeAbandoned&) const {
    return "aborts the membership change: a new server did not catch up";
  }
  std::string operator()(const trace::SnapshotTaken& e) const {
    return "takes a snapshot up to " + place(e.snapshot.last.index) + " of " +
           of_term(e.snapshot.last.term) + "; its log now starts after " + place(e.log_start);
  }
  std::string operator()(const trace::SnapshotInstalled& e) const {
    return "installs the snapshot up to " + place(e.snapshot.last.index) + " of " +
           of_term(e.snapshot.last.term) + ", replacing its state and its log";
  }
  std::string operator()(const trace::Saved& e) const { return saved_text(e); }
  std::string operator()(const trace::Crashed&) const {
    return "crashes and loses its volatile state";
  }
  std::string operator()(const trace::Stopped& e) const {
    return (e.at_start ? "fails to start: " : "stops with an error: ") + readable(e.why);
  }
  std::string operator()(const trace::Restarted& e) const {
    return "restarts with " + of_term(e.term_and_vote.current_term) + ", " +
           vote_text(e.term_and_vote.voted_for) +
           (e.snapshot ? ", a snapshot up to " + place(*e.snapshot) : "") +
           (e.last_index.value == 0 ? " and an empty log"
                                    : " and a log up to " + place(e.last_index));
  }
  std::string operator()(const trace::Paused&) const { return "is paused"; }
  std::string operator()(const trace::Resumed&) const { return "resumes"; }
  std::string operator()(const trace::ClockRate& e) const {
    return "has a clock that runs at " + std::to_string(e.permille / 10) + "." +
           std::to_string(e.permille % 10) + "% of normal speed";
  }
  std::string operator()(const trace::DiskChanged& e) const {
    if (e.how == "well") return "has a healthy disk again";
    return e.how == "backup" ? "backs up its disk" : "has a disk fault: " + readable(e.how);
  }
  std::string operator()(const trace::LinkCut& e) const {
    return "messages from " + to_string(e.from) + " to " + to_string(e.to) +
           " are lost from now on";
  }
  std::string operator()(const trace::LinkMended& e) const {
    return "messages from " + to_string(e.from) + " to " + to_string(e.to) + " are delivered again";
  }
  std::string operator()(const trace::Partitioned& e) const {
    return "the network is partitioned: " + groups_of(e.groups);
  }
  std::string operator()(const trace::Healed&) const { return "the network is healed"; }
  std::string operator()(const trace::Invoked& e) const {
    const std::string client = client_text(e.client, e.client_name);
    const std::string which = " (operation " + std::to_string(e.operation) + ")";
    if (e.again) {
      return client + (e.after_rejection ? " retries " : " times out and retries ") +
             readable(e.command) + " at " + to_string(*e.again) + which;
    }
    return (event.server ? "receives a request from " + client + ": " : client + " requests ") +
           readable(e.command) + which;
  }
  std::string operator()(const trace::Returned& e) const {
    return returned_text(e, event.server.has_value());
  }
  std::string operator()(const trace::ReadAsked& e) const {
    return "receives a request to read " + command_text(e.key) + way_of_reading(e.policy);
  }
  std::string operator()(const trace::ReadAnswered& e) const {
    if (!e.value) return "rejects the read of " + command_text(e.key) + ": not the leader";
    return "responds that " + command_text(e.key) + " is " + readable(*e.value);
  }
  std::string operator()(const trace::Caption& e) const { return readable(e.text); }
  std::string operator()(const trace::Expectation& e) const {
    const std::string text = "expected " + readable(e.text) + ": ";
    return text + (e.met ? "met" : "not met, found " + readable(e.found));
  }
  std::string operator()(const trace::Violated& e) const {
    std::string text = readable(e.invariant) + " is violated:";
    for (const std::string& fact : e.facts) text += " " + readable(fact);
    return text;
  }
};

bool is_telling(const trace::What& what) {
  return std::holds_alternative<trace::Caption>(what) ||
         std::holds_alternative<trace::Expectation>(what) ||
         std::holds_alternative<trace::Violated>(what) ||
         std::holds_alternative<trace::LinkCut>(what) ||
         std::holds_alternative<trace::LinkMended>(what) ||
         std::holds_alternative<trace::Partitioned>(what) ||
         std::holds_alternative<trace::Healed>(what);
}

}  // namespace

std::string way_of_reading(ReadPolicy policy) {
  if (policy == ReadPolicy::lease) return " by lease";
  return policy == ReadPolicy::local ? " locally" : "";
}

std::string deed(const TraceEvent& event, const trace::Flights& flights) {
  return std::visit(Deed{event, flights}, event.what);
}

std::string sentence(const TraceEvent& event, const trace::Flights& flights) {
  const std::string what = deed(event, flights);
  return event.server && !is_telling(event.what) ? to_string(*event.server) + " " + what : what;
}

std::string client_text(std::uint32_t number, const std::optional<std::string>& name) {
  return name ? readable(*name) : "client " + std::to_string(number);
}

std::string_view generated_value(const TraceEvent& event) {
  const auto* request = std::get_if<trace::Invoked>(&event.what);
  if (!request || event.server) return {};
  const std::string_view command = request->command;
  const std::size_t separator = command.find_last_of("= ");
  if (separator == std::string_view::npos) return {};
  const std::string_view value = command.substr(separator + 1);
  return value.starts_with(std::to_string(request->client) + ".") ? value : std::string_view();
}

std::string_view legend(bool terms) {
  if (!terms)
    return "#5 is index 5 in a server's log of writes. -> is a message sent, <- a message "
           "received.";
  return "#5 is log index 5. 3:x=1 is the command x=1 in an entry of term 3, and 3:- is a no-op.\n"
         "3:{S1 S2} is a configuration entry. -> is a message sent, <- a message received.";
}

}  // namespace raft
