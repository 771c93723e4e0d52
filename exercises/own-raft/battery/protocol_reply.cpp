#include "protocol_reply.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include "protocol_state.h"
#include "raft/membership/configuration.h"

namespace raft::protocol {
namespace {

std::vector<JsonValue> parse_line(const std::string& line, const Fail& fail) {
  std::vector<JsonValue> json = parse_json(line);
  if (!json.empty() && json.front().kind == JsonValue::object) return json;
  fail(line.starts_with('{')
           ? "The reply is not valid JSON. Write it with a JSON library, on a single line."
           : "Your program wrote a line to stdout that is not a JSON object. Only replies may go "
             "to stdout, so print everything else to stderr.");
  return json;
}

Command read_configuration(const Field& field) {
  field.allow({"voters", "oldVoters"});
  const Configuration members{field["voters"].servers(), field["oldVoters"].servers()};
  if (members.voters.empty()) field["voters"].reject("must list at least one server.");
  return encode(members);
}

std::vector<Entry> read_entries(const Field& field) {
  std::vector<Entry> entries;
  for (const Field& item : field.items()) {
    item.allow({"term", "command", "configuration"});
    Entry& entry = entries.emplace_back(Term{item["term"].number()}, EntryKind::no_op);
    if (const Field command = item["command"]; command && !command.text().empty()) {
      entry = {entry.term, EntryKind::command, Command(command.text())};
    }
    if (const Field members = item["configuration"]) {
      members.allow({"voters", "oldVoters"});
      if (members.is_zero()) continue;
      if (entry.kind == EntryKind::command) item.reject("has both a command and a configuration.");
      entry = {entry.term, EntryKind::configuration, read_configuration(members)};
    }
  }
  return entries;
}

// ---- save

void save_snapshot(const Field& field, const Asked& asked, KnownServer& server) {
  if (!asked.snapshot) field.reject("is true, but the input has no snapshot.");
  server.snapshot = *asked.snapshot;
  const LogPosition last = server.snapshot.last;
  Log& log = server.state.log;
  if (last.index >= log.start() && log.holds(last)) {
    log.compact(last.index);
  } else {
    log.reset(last);
  }
  server.state.last_applied = last.index;
}

// Returns the first index that really changes, so that saving too much costs no simulated time.
std::optional<LogIndex> save_log(const Field& field, Log& log) {
  field.allow({"from", "entries"});
  if (field.is_zero()) return std::nullopt;
  const LogIndex from{field["from"].number()};
  if (from < log.first_index() || from > log.last_index().next()) {
    field["from"].reject(fmt::format(
        "is {}, but the saved log can only change from index {} to {}.{}", from.value,
        log.first_index().value, log.last_index().next().value,
        from < log.first_index() ? "" : " Did an earlier step change the log without saving it?"));
  }
  const std::vector<Entry> entries = read_entries(field["entries"]);
  const std::span<const Entry> old = log.from(from);
  const auto [old_rest, new_rest] = std::ranges::mismatch(old, entries);
  if (old_rest == old.end() && new_rest == entries.end()) return std::nullopt;
  const LogIndex first = from.after(static_cast<std::uint64_t>(old_rest - old.begin()));
  log.truncate_from(first);
  log.append(std::span(new_rest, entries.end()));
  return first;
}

Save save_snapshot_and_log(const Field& field, const Asked& asked, KnownServer& server) {
  field.allow({"currentTerm", "votedFor", "log", "snapshot"});
  Save save;
  save.snapshot = field["snapshot"].boolean_or_false();
  if (save.snapshot) save_snapshot(field["snapshot"], asked, server);
  if (const Field log = field["log"]) save.log_from = save_log(log, server.state.log);
  return save;
}

// ---- messages

LogPosition read_last_log(const Field& message) {
  const LogIndex index{message["lastLogIndex"].number_or_zero()};
  return {.term = {message["lastLogTerm"].number_or_zero()}, .index = index};
}

// Ignoring the other kind of reply's flag would silently turn a yes into a no.
bool read_flag(const Field& message, std::string_view name, std::string_view other) {
  const Field flag = message[name];
  if (!flag.present() && !message[other].is_zero()) {
    message.reject(fmt::format("has \"{}\", which is not a field of {}. Did you mean \"{}\"?",
                               other, message["type"].text(), name));
  }
  return flag.boolean_or_false();
}

bool read_vote(const Field& message) { return read_flag(message, "voteGranted", "success"); }

AppendEntries read_append_entries(const Field& message, const Setup& setup) {
  AppendEntries request;
  request.prev_log.index = {message["prevLogIndex"].number_or_zero()};
  request.prev_log.term = {message["prevLogTerm"].number_or_zero()};
  request.leader_commit = {message["leaderCommit"].number_or_zero()};
  std::vector<Entry> entries = read_entries(message["entries"]);
  if (entries.size() > setup.entries_per_message) {
    message["entries"].reject(fmt::format("has {} entries, but maxEntriesPerMessage is {}.",
                                          entries.size(), setup.entries_per_message));
  }
  if (!entries.empty()) request.entries = Entries(std::move(entries));
  return request;
}

AppendEntriesReply read_append_entries_reply(const Field& message) {
  const bool success = read_flag(message, "success", "voteGranted");
  const Field match = message["matchIndex"];
  return {.success = success,
          .match_index = {success ? match.number_or_zero() : match.hint()},
          .prev_log_index = {message["prevLogIndex"].hint()},
          .conflict = {.term = {message["conflictTerm"].hint()},
                       .index = {message["conflictIndex"].hint()}}};
}

// The simulator builds the message itself, so it can't be any other than the one expected.
void check_install_snapshot(const Field& message, const KnownServer& server) {
  if (Term{message["term"].number()} != server.state.term_and_vote.current_term) {
    message["term"].reject("must be the sender's current term.");
  }
  const Field snapshot = message["snapshot"];
  snapshot.allow({"lastIncludedIndex", "lastIncludedTerm", "configuration"});
  if (server.snapshot == Snapshot{}) message.reject("sends a snapshot, but this server has none.");
  const auto [term, index] = server.snapshot.last;
  if (snapshot["lastIncludedIndex"].number() != index.value ||
      snapshot["lastIncludedTerm"].number() != term.value ||
      read_configuration(snapshot["configuration"]) != server.snapshot.members) {
    snapshot.reject(fmt::format(
        "must be this server's latest snapshot, unchanged. That one ends at index {} (term {}).",
        index.value, term.value));
  }
}

void read_message(const Field& message, const KnownServer& server, Output& output) {
  // One struct may serve for every type, so a message may have the fields of the others.
  message.allow({"type", "from", "to", "term", "prevLogIndex", "prevLogTerm", "entries",
                 "leaderCommit", "success", "matchIndex", "conflictIndex", "conflictTerm",
                 "lastLogIndex", "lastLogTerm", "transfer", "voteGranted", "snapshot", "round"});
  const Field type_field = message["type"];
  type_field.choice({"RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply",
                     "InstallSnapshot", "VerifyLeader", "VerifyLeaderReply", "RequestPreVote",
                     "RequestPreVoteReply"});
  const std::string& type = type_field.text();
  const ServerId from = server.setup.me;
  const ServerId to = message["to"].server();
  // Only a pre-vote can happen in term 0.
  const bool pre_vote = type.starts_with("RequestPreVote");
  const Term term{pre_vote ? message["term"].number_or_zero() : message["term"].number()};
  if (to == from) message["to"].reject("is the sender. A server sends no messages to itself.");
  if (!message["from"].is_zero() && message["from"].server() != from) {
    message["from"].reject(fmt::format("must be the sender, {}. You can omit it.", from.value));
  }
  const auto send = [&](auto& outbox, auto body) { outbox.push_back({from, to, term, body}); };
  const auto needs = [&](bool supported, std::string_view feature) {
    if (supported) return;
    type_field.reject(fmt::format("is {}, but the reply to hello did not list the feature \"{}\".",
                                  type, feature));
  };

  if (type == "RequestVote") {
    return send(output.messages,
                RequestVote{read_last_log(message), message["transfer"].boolean_or_false()});
  }
  if (type == "RequestVoteReply")
    return send(output.messages, RequestVoteReply{read_vote(message)});
  if (type == "AppendEntries") {
    return send(output.messages, read_append_entries(message, server.setup));
  }
  if (type == "AppendEntriesReply")
    return send(output.messages, read_append_entries_reply(message));
  if (type == "InstallSnapshot") {
    needs(server.features.snapshots, "snapshots");
    check_install_snapshot(message, server);
    return output.snapshot_to.add(to);
  }
  if (type.starts_with("VerifyLeader")) {
    needs(server.features.reads, "reads");
    const std::uint64_t round = message["round"].number_or_zero();
    if (type == "VerifyLeader") return send(output.read_messages, VerifyLeader{round});
    return send(output.read_messages, VerifyLeaderReply{round});
  }
  needs(server.features.pre_vote, "preVote");
  if (type == "RequestPreVote") {
    return send(output.pre_votes, RequestPreVote{read_last_log(message)});
  }
  send(output.pre_votes, RequestPreVoteReply{read_vote(message)});
}

// ---- responses to clients

// `end` is the last index of the log before the step.
Answer read_answer(const Field& field, const Asked& asked, LogIndex end, const Figure2& state) {
  constexpr Refusal refusals[] = {Refusal::not_leader, Refusal::no_voters,
                                  Refusal::change_in_progress, Refusal::no_commit_in_this_term};
  const bool appended = state.log.last_index() >= end.after(asked.commands);
  if (!field || field.text().empty()) {
    if (asked.kind != Asked::propose && asked.kind != Asked::reconfigure) return {};
    if (state.role != RoleName::leader) return Refused{Refusal::not_leader, state.leader};
    if (asked.kind == Asked::reconfigure || !appended) return {};
    return Accepted{end.next(), end.after(asked.commands)};
  }
  if (asked.kind == Asked::reconfigure) {
    const std::size_t choice =
        field.choice({"ok", "notLeader", "noVoters", "changeInProgress", "noCommitInThisTerm"});
    return choice == 0 ? Answer{ChangeBegun{}} : Refused{refusals[choice - 1], state.leader};
  }
  if (asked.kind != Asked::propose) field.reject("is only for propose and reconfigure.");
  if (field.choice({"ok", "notLeader"}) != 0) return Refused{Refusal::not_leader, state.leader};
  if (!appended) field.reject("is \"ok\", but save.log does not append an entry for each command.");
  return Accepted{end.next(), end.after(asked.commands)};
}

Answered read_response(const Field& field, const KnownServer& server) {
  field.allow({"id", "readIndex"});
  const std::uint64_t id = field["id"].number();
  if (id == 0 || id > server.reads.size()) {
    field["id"].reject("is not the ID of a read that this server has received since it started.");
  }
  const Ticket ticket = server.reads[static_cast<std::size_t>(id - 1)];
  const Field index = field["readIndex"];
  // From a leader, 0 is the commit index of one that has answered too early.
  if (!index || index.equals(-1) || (index.equals(0) && server.state.role != RoleName::leader)) {
    return {ticket, Refused{Refusal::not_leader, server.state.leader}};
  }
  return {ticket, ReadAt{{index.number()}}};
}

std::optional<std::string> read_cached_result(const Field& field, const Asked& asked,
                                              Encoding& encoding) {
  const bool empty = field && field.text().empty();
  if (asked.kind != Asked::apply) {
    if (field && !empty) field.reject("is only for apply.");
    return std::nullopt;
  }
  if (!encoding.writes_empty_result) encoding.writes_empty_result = empty;
  if (!field || (empty && *encoding.writes_empty_result)) return std::nullopt;
  return field.text();
}

void read_wake_at(const Field& reply, KnownServer& server) {
  for (const Field& text : {reply["answer"], reply["cachedResult"]}) {
    server.encoding.writes_zeros |= text && text.is_zero();
  }
  const Field field = reply["wakeAt"];
  if (!field || (field.equals(0) && server.encoding.writes_zeros && server.wake_at)) return;
  server.wake_at = field.number();
}

void allow_reply_fields(const Field& reply) {
  reply.allow(
      {"state", "save", "messages", "wakeAt", "answer", "reads", "cachedResult", "features"});
}

}  // namespace

Features read_features(const std::string& line, const Fail& fail) {
  const std::vector<JsonValue> json = parse_line(line, fail);
  const Field reply(json.front(), fail);
  allow_reply_fields(reply);
  Features features;
  bool* const flags[] = {&features.snapshots, &features.sessions, &features.reads,
                         &features.pre_vote};
  const Field listed = reply["features"];
  for (const Field& name : listed.items()) {
    *flags[name.choice({"snapshots", "sessions", "reads", "preVote"})] = true;
  }
  return features;
}

Reply read_reply(const std::string& line, const Asked& asked, KnownServer& server,
                 const Fail& fail) {
  const std::vector<JsonValue> json = parse_line(line, fail);
  const Field reply(json.front(), fail);
  allow_reply_fields(reply);
  Reply result;
  Output& output = result.output;
  Figure2& state = server.state;
  const LogIndex end = state.log.last_index();
  const Term term = state.term_and_vote.current_term;
  const TermAndVote saved = server.saved;
  const Field save = reply["save"], visible = reply["state"];
  const Field messages = reply["messages"], reads = reply["reads"];

  if (save) output.save = save_snapshot_and_log(save, asked, server);
  if (visible) read_state(visible, asked, server);
  for (const Field& message : messages.items()) read_message(message, server, output);
  if (!visible.is_zero()) clear_omitted(visible, term, output, server);
  if (save) save_term_and_vote(save, server);
  if (server.saved != saved) output.save.term_and_vote = server.saved;
  output.answer = read_answer(reply["answer"], asked, end, state);
  for (const Field& read : reads.items()) output.reads.push_back(read_response(read, server));
  result.cached_result = read_cached_result(reply["cachedResult"], asked, server.encoding);
  read_wake_at(reply, server);

  if (asked.kind == Asked::start || asked.kind == Asked::apply) {
    if (output.save.needed() || !messages.items().empty() || !output.reads.empty()) {
      reply.reject("to start or apply cannot send messages, answer reads or change the disk.");
    }
  } else if (const LogIndex last = std::min(state.commit_index, state.log.last_index());
             last > state.last_applied) {
    output.apply = {.after = std::exchange(state.last_applied, last), .up_to = last};
  }
  return result;
}

}  // namespace raft::protocol
