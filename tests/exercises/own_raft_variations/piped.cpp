// The switchable Raft as a program for `raft own-raft`: variation-piped VARIATION,... STREAM

#include <cstdint>
#include <exception>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "switchable/server.h"
#include "variations.h"

namespace raft::variations {
namespace {

using Json = nlohmann::json;

// ---- Reading

ServerSet servers_in(const Json& ids) {
  ServerSet servers;
  for (const Json& id : ids) servers.add({id});
  return servers;
}

LogPosition position_in(const Json& object, const std::string& prefix) {
  return {Term{object.at(prefix + "Term")}, LogIndex{object.at(prefix + "Index")}};
}

Command configuration_in(const Json& object) {
  const Json& members = object.at("configuration");
  return encode(
      Configuration{servers_in(members.at("voters")), servers_in(members.at("oldVoters"))});
}

std::vector<Entry> entries_in(const Json& array) {
  std::vector<Entry> entries;
  for (const Json& item : array) {
    const Term term{item.at("term")};
    if (item.contains("command")) {
      entries.push_back({term, EntryKind::command, Command(item["command"].get<std::string>())});
    } else if (item.contains("configuration")) {
      entries.push_back({term, EntryKind::configuration, configuration_in(item)});
    } else {
      entries.push_back({term, EntryKind::no_op});
    }
  }
  return entries;
}

Snapshot snapshot_in(const Json& object) {
  const Json& snapshot = object.at("snapshot");
  if (snapshot.is_null()) return {};
  return {.last = position_in(snapshot, "lastIncluded"), .members = configuration_in(snapshot)};
}

SwitchableServer started(const Json& input) {
  const Json &settings = input.at("settings"), &disk = input.at("saved");
  const Setup setup{.me = {input.at("server")},
                    .voters = servers_in(input.at("voters")),
                    .timing = {settings.at("electionTimeoutMin"), settings.at("electionTimeoutMax"),
                               settings.at("heartbeatInterval")},
                    .seed = input.at("seed"),
                    .entries_per_message = settings.at("maxEntriesPerMessage")};
  Saved saved{.term_and_vote = {Term{disk.at("currentTerm")}}, .snapshot = snapshot_in(disk)};
  if (!disk.at("votedFor").is_null()) saved.term_and_vote.voted_for = ServerId{disk["votedFor"]};
  saved.log.reset(saved.snapshot.last);
  saved.log.append(entries_in(disk.at("log")));
  return {setup, saved};
}

Output deliver(const Json& m, SwitchableServer& server) {
  const std::string type = m.at("type");
  const ServerId from{m.at("from")}, to{m.at("to")};
  const Term term{m.at("term")};
  const auto step = [&](Figure2Message::Body body) {
    return server.step(Figure2Message{from, to, term, std::move(body)});
  };
  if (type == "AppendEntries") {
    return step(AppendEntries{position_in(m, "prevLog"), Entries(entries_in(m.at("entries"))),
                              LogIndex{m.at("leaderCommit")}});
  }
  if (type == "AppendEntriesReply") {
    return step(AppendEntriesReply{m.at("success"), LogIndex{m.at("matchIndex")},
                                   LogIndex{m.at("prevLogIndex")}, position_in(m, "conflict")});
  }
  if (type == "RequestVote") {
    return step(RequestVote{position_in(m, "lastLog"), m.value("transfer", false)});
  }
  if (type == "RequestVoteReply") return step(RequestVoteReply{m.at("voteGranted")});
  if (type == "InstallSnapshot") return server.snapshot_arrived(from, term, snapshot_in(m));
  if (type == "RequestPreVote") {
    return server.hear(PreVoteMessage{from, to, term, RequestPreVote{position_in(m, "lastLog")}});
  }
  if (type == "RequestPreVoteReply") {
    return server.hear(PreVoteMessage{from, to, term, RequestPreVoteReply{m.at("voteGranted")}});
  }
  ReadMessage message{from, to, term, VerifyLeader{m.at("round")}};
  if (type == "VerifyLeaderReply") message.body = VerifyLeaderReply{m.at("round")};
  return server.hear(message);
}

Output handle(const std::string& type, const Json& input, SwitchableServer& server) {
  if (type == "wake") return server.wake();
  if (type == "message") return deliver(input.at("message"), server);
  if (type == "electionTimeout") return server.step(ElectionTimeout{});
  if (type == "heartbeatTimeout") return server.step(HeartbeatTimeout{});
  if (type == "reconfigure") return server.step(Reconfigure{servers_in(input.at("voters"))});
  if (type == "snapshot") return server.snapshot_taken(snapshot_in(input));
  if (type == "read") return server.read({input.at("id")});
  if (type != "propose") return {};
  std::vector<Command> commands;
  for (const Json& text : input.at("commands")) commands.emplace_back(text.get<std::string>());
  return server.step(Propose{commands});
}

// ---- Writing

Json json_of(std::optional<ServerId> server) { return server ? Json(server->value) : Json(); }

Json json_of(ServerSet servers) {
  Json ids = Json::array();
  for (const ServerId server : servers) ids.push_back(server.value);
  return ids;
}

Json configuration_json(const Command& encoded) {
  const Configuration members = decode_configuration(encoded).value_or(Configuration{});
  return {{"voters", json_of(members.voters)}, {"oldVoters", json_of(members.outgoing)}};
}

Json json_of(std::span<const Entry> entries) {
  Json array = Json::array();
  for (const Entry& entry : entries) {
    Json& item = array.emplace_back(Json{{"term", entry.term.value}});
    if (entry.kind == EntryKind::command) item["command"] = entry.command.bytes();
    if (entry.kind == EntryKind::configuration) {
      item["configuration"] = configuration_json(entry.command);
    }
  }
  return array;
}

void put(Json& object, const std::string& prefix, LogPosition position) {
  object[prefix + "Term"] = position.term.value;
  object[prefix + "Index"] = position.index.value;
}

template <class Body>
void put_body(Json& m, const Body& body) {
  m["type"] = Body::traits.name;
  if constexpr (requires { body.last_log; }) put(m, "lastLog", body.last_log);
  if constexpr (requires { body.transfer; }) {
    if (body.transfer) m["transfer"] = true;
  }
  if constexpr (requires { body.vote_granted; }) m["voteGranted"] = body.vote_granted;
  if constexpr (requires { body.round; }) m["round"] = body.round;
  if constexpr (requires { body.entries; }) {
    put(m, "prevLog", body.prev_log);
    m["entries"] = json_of(body.entries.span());
    m["leaderCommit"] = body.leader_commit.value;
  }
  if constexpr (requires { body.success; }) {
    m["success"] = body.success;
    m["matchIndex"] = body.match_index.value;
    m["prevLogIndex"] = body.prev_log_index.value;
    put(m, "conflict", body.conflict);
  }
}

Json messages_of(const Output& output, const SwitchableServer& server) {
  Json messages = Json::array();
  const auto add = [&](ServerId to, Term term) -> Json& {
    return messages.emplace_back(Json{{"to", to.value}, {"term", term.value}});
  };
  const auto add_all = [&](const auto& list) {
    for (const auto& message : list) {
      Json& m = add(message.to, message.term);
      std::visit([&](const auto& body) { put_body(m, body); }, message.body);
    }
  };
  add_all(output.messages);
  add_all(output.read_messages);
  add_all(output.pre_votes);
  for (const ServerId to : output.snapshot_to) {
    Json& m = add(to, server.state().term_and_vote.current_term);
    m["type"] = "InstallSnapshot";
    put(m["snapshot"], "lastIncluded", server.snapshot().last);
    m["snapshot"]["configuration"] = configuration_json(server.snapshot().members);
  }
  return messages;
}

Json json_of(const TermAndVote& both) {
  return {{"currentTerm", both.current_term.value}, {"votedFor", json_of(both.voted_for)}};
}

Json json_of(const Figure2& state) {
  Json object = json_of(state.term_and_vote);
  object["role"] = state.role == RoleName::leader      ? "leader"
                   : state.role == RoleName::candidate ? "candidate"
                                                       : "follower";
  object["leader"] = json_of(state.leader);
  object["votes"] = json_of(state.votes);
  object["commitIndex"] = state.commit_index.value;
  object["catchingUp"] = json_of(state.catching_up);
  return object;
}

const char* answer_text(const Answer& answer) {
  const auto* refused = std::get_if<Refused>(&answer);
  if (!refused) return "ok";
  if (refused->why == Refusal::not_leader) return "notLeader";
  if (refused->why == Refusal::no_voters) return "noVoters";
  return refused->why == Refusal::change_in_progress ? "changeInProgress" : "noCommitInThisTerm";
}

Json reply_of(const Output& output, const SwitchableServer& server) {
  Json reply = {{"state", json_of(server.state())}, {"messages", messages_of(output, server)}};
  if (output.save.term_and_vote) reply["save"] = json_of(*output.save.term_and_vote);
  if (output.save.snapshot) reply["save"]["snapshot"] = true;
  if (const auto from = output.save.log_from) {
    const Json entries = json_of(server.state().log.from(*from));
    reply["save"]["log"] = {{"from", from->value}, {"entries", entries}};
  }
  if (output.answer != Answer{}) reply["answer"] = answer_text(output.answer);
  for (const Answered& read : output.reads) {
    const auto* at = std::get_if<ReadAt>(&read.answer);
    const Json index = at ? Json(at->index.value) : Json();
    reply["reads"].push_back({{"id", read.ticket.number}, {"readIndex", index}});
  }
  return reply;
}

// ---- The program

Json apply_once(const Json& input, SwitchableServer& server) {
  const SessionCommand request{input.at("session"), input.at("number")};
  if (const auto cached = server.cached_result(request)) return {{"cachedResult", *cached}};
  server.cache_result(request, input.at("result"));
  return Json::object();
}

Json respond(const Json& input, std::map<unsigned, SwitchableServer>& servers) {
  constexpr std::uint64_t poll_interval = 10;
  const std::string type = input.at("type");
  if (type == "hello") return {{"features", {"snapshots", "sessions", "reads", "preVote"}}};
  if (type == "start") servers.insert_or_assign(input.at("server"), started(input));
  SwitchableServer& server = servers.at(input.at("server"));
  if (type == "apply") return apply_once(input, server);
  const std::uint64_t now = input.at("now");
  server.set_clock(now);
  Json reply = reply_of(handle(type, input, server), server);
  if (type == "start" || type == "wake") reply["wakeAt"] = now + poll_interval;
  return reply;
}

}  // namespace
}  // namespace raft::variations

int main(int count, char** words) try {
  using namespace raft::variations;
  const auto combination = count == 3 ? parse(words[1]) : std::nullopt;
  if (!combination) {
    std::cerr << "Usage: variation-piped VARIATION,... STREAM (see own-raft-variations --list)\n";
    return 2;
  }
  raft::set_raft_switches(switches_of(completed(*combination, 0), std::stoull(words[2])));
  std::ios::sync_with_stdio(false);
  std::map<unsigned, raft::SwitchableServer> servers;
  for (std::string line; std::getline(std::cin, line);) {
    std::cout << respond(Json::parse(line), servers).dump() << '\n' << std::flush;
  }
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
