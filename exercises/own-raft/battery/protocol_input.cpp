#include "protocol_input.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <span>
#include <variant>

#include "raft/core/random.h"
#include "raft/membership/configuration.h"

namespace raft::protocol {
namespace {

std::string json_of(std::string_view text) {
  return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}
std::string json_of(ServerId server) { return std::to_string(server.value); }
std::string json_of(const Command& command) { return json_of(command.bytes()); }
std::string json_of(const Entry& entry);

std::string array_of(const auto& items) {
  std::string text = "[";
  for (const auto& item : items) {
    if (text.size() > 1) text += ',';
    text += json_of(item);
  }
  return text + ']';
}

std::string configuration_of(const Command& encoded) {
  const Configuration members = decode_configuration(encoded).value_or(Configuration{});
  return fmt::format(R"({{"voters":{},"oldVoters":{}}})", array_of(members.voters),
                     array_of(members.outgoing));
}

std::string json_of(const Entry& entry) {
  std::string text = R"({"term":)" + std::to_string(entry.term.value);
  if (entry.kind == EntryKind::command) text += R"(,"command":)" + json_of(entry.command);
  if (entry.kind == EntryKind::configuration) {
    text += R"(,"configuration":)" + configuration_of(entry.command);
  }
  return text + '}';
}

std::string json_of(const Snapshot& snapshot) {
  return fmt::format(R"({{"lastIncludedIndex":{},"lastIncludedTerm":{},"configuration":{}}})",
                     snapshot.last.index.value, snapshot.last.term.value,
                     configuration_of(snapshot.members));
}

// ---- Message bodies

std::string fields_of(LogPosition last) {
  return fmt::format(R"("lastLogIndex":{},"lastLogTerm":{})", last.index.value, last.term.value);
}
std::string fields_of(const RequestVote& request) {
  return fields_of(request.last_log) + (request.transfer ? R"(,"transfer":true)" : "");
}
std::string fields_of(const RequestPreVote& request) { return fields_of(request.last_log); }
std::string fields_of(const RequestVoteReply& reply) {
  return fmt::format(R"("voteGranted":{})", reply.vote_granted);
}
std::string fields_of(const RequestPreVoteReply& reply) {
  return fields_of(RequestVoteReply{reply.vote_granted});
}
std::string fields_of(const VerifyLeader& request) {
  return fmt::format(R"("round":{})", request.round);
}
std::string fields_of(const VerifyLeaderReply& reply) {
  return fields_of(VerifyLeader{reply.round});
}
std::string fields_of(const AppendEntries& request) {
  return fmt::format(R"("prevLogIndex":{},"prevLogTerm":{},"entries":{},"leaderCommit":{})",
                     request.prev_log.index.value, request.prev_log.term.value,
                     array_of(request.entries), request.leader_commit.value);
}
std::string fields_of(const AppendEntriesReply& reply) {
  // A hint may be negative: see Field::hint.
  const auto hint = [](auto number) { return static_cast<std::int64_t>(number.value); };
  return fmt::format(
      R"("success":{},"matchIndex":{},"prevLogIndex":{},"conflictIndex":{},"conflictTerm":{})",
      reply.success, hint(reply.match_index), hint(reply.prev_log_index),
      hint(reply.conflict.index), hint(reply.conflict.term));
}

Event envelope(std::string_view type, ServerId from, ServerId to, Term term,
               const std::string& fields) {
  return {"message", fmt::format(R"(,"message":{{"type":"{}","from":{},"to":{},"term":{},{}}})",
                                 type, from.value, to.value, term.value, fields)};
}

template <class... Bodies>
Event event_of(const MessageOf<Bodies...>& message) {
  return std::visit(
      [&]<class Body>(const Body& body) {
        return envelope(Body::traits.name, message.from, message.to, message.term, fields_of(body));
      },
      message.body);
}
Event event_of(const Tick&) { return {"wake"}; }
Event event_of(const ElectionTimeout&) { return {"electionTimeout"}; }
Event event_of(const HeartbeatTimeout&) { return {"heartbeatTimeout"}; }
Event event_of(const Propose& propose) {
  return {"propose", R"(,"commands":)" + array_of(propose.commands)};
}
Event event_of(const Reconfigure& reconfigure) {
  return {"reconfigure", R"(,"voters":)" + array_of(reconfigure.voters)};
}

}  // namespace

std::string hello_line() { return fmt::format(R"({{"type":"hello","version":{}}})", version); }

std::string input_line(const Event& event, ServerId server, std::uint64_t now) {
  return fmt::format(R"({{"type":"{}","server":{},"now":{}{}}})", event.type, server.value, now,
                     event.fields);
}

Event start_event(const Setup& setup, const Saved& saved) {
  // It fits in a Java int, and gives std::minstd_rand the state that the plain Raft's host does.
  const std::uint32_t seed = static_cast<std::uint32_t>(stirred(setup.seed)) % 0x7fff'ffff;
  const std::string settings =
      fmt::format(R"({{"electionTimeoutMin":{},"electionTimeoutMax":{},"heartbeatInterval":{},)"
                  R"("maxEntriesPerMessage":{}}})",
                  setup.timing.election_timeout_min, setup.timing.election_timeout_max,
                  setup.timing.heartbeat_interval, setup.entries_per_message);
  const auto& [term, vote] = saved.term_and_vote;
  const std::string disk = fmt::format(
      R"({{"currentTerm":{},"votedFor":{},"log":{},"snapshot":{}}})", term.value,
      vote ? json_of(*vote) : "null", array_of(saved.log.from(saved.snapshot.last.index.next())),
      saved.snapshot == Snapshot{} ? "null" : json_of(saved.snapshot));
  return {"start", fmt::format(R"(,"voters":{},"seed":{},"settings":{},"saved":{})",
                               array_of(setup.voters), seed, settings, disk)};
}

Event step_event(const Figure2Input& input) {
  return std::visit([](const auto& event) { return event_of(event); }, input);
}

Event message_event(const ReadMessage& message) { return event_of(message); }
Event message_event(const PreVoteMessage& message) { return event_of(message); }

Event install_event(ServerId from, ServerId to, Term term, const Snapshot& snapshot) {
  return envelope("InstallSnapshot", from, to, term, R"("snapshot":)" + json_of(snapshot));
}

Event snapshot_event(const Snapshot& snapshot) {
  return {"snapshot", R"(,"snapshot":)" + json_of(snapshot)};
}

Event apply_event(const SessionCommand& request, std::string_view result) {
  return {"apply",
          fmt::format(R"(,"session":{},"number":{},"command":{},"result":{})", request.session,
                      request.number, json_of(request.command), json_of(result))};
}

Event read_event(std::uint64_t id) { return {"read", fmt::format(R"(,"id":{})", id)}; }

}  // namespace raft::protocol
