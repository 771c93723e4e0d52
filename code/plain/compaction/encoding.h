#pragma once
// Turns Raft's entries and messages into text, and back.

#include "raft.h"
#include "text.h"

namespace plain {

// ---- Server IDs and entries

// For example, " { 1 2 3 }".
inline std::string encode(const std::set<ServerId>& ids) {
  std::string text = " {";
  for (const ServerId id : ids) text += numbers({id});
  return text + " }";
}

inline ServerId read_id(Reader& in) {
  const std::size_t id = in.number();
  if (id < 1 || id > 99) in.ok = false;
  return static_cast<ServerId>(id);
}

inline std::set<ServerId> read_ids(Reader& in) {
  std::set<ServerId> ids;
  in.expect("{");
  while (in.ok && !in.accept("}")) ids.insert(read_id(in));
  return ids;
}

// The term comes first, as in " 2 3:x=1" or " 2 voters { 1 2 3 } { }".
inline std::string encode(const Entry& entry) {
  const std::string term = numbers({entry.term});
  if (!entry.configuration) return term + with_length(entry.command);
  const Configuration& configuration = *entry.configuration;
  return term + " voters" + encode(configuration.voters) + encode(configuration.old_voters);
}

inline Entry read_entry(Reader& in) {
  Entry entry;
  entry.term = in.number();
  if (in.accept("voters")) {
    Configuration configuration;
    configuration.voters = read_ids(in);
    configuration.old_voters = read_ids(in);
    entry.configuration = configuration;
  } else {
    entry.command = in.string();
  }
  return entry;
}

// Chapter 9 keeps this file format, but adds sessions, which our state machine would misread.
inline bool uses_sessions(const Log& log) {
  if (log.snapshot.starts_with(" id ")) return true;
  bool opened = false;
  for (const Entry& entry : log.entries) {
    if (entry.command.starts_with("open session")) opened = true;
    Reader in{entry.command};  // does it start with a session's tag, as in "3#7 add x 1"?
    in.number("#");
    in.number();
    if (opened && in.ok) return true;
  }
  return false;
}

// ---- A pair of functions for each type of message

inline std::string encode_vote_request(const RequestVote& request) {
  return " RequestVote" + numbers({request.last_log_index, request.last_log_term});
}

inline RequestVote read_vote_request(Reader& in) {
  RequestVote request{};
  request.last_log_index = in.number();
  request.last_log_term = in.number();
  return request;
}

inline std::string encode_vote_reply(const RequestVoteReply& reply) {
  return " RequestVoteReply" + numbers({reply.vote_granted});
}

inline RequestVoteReply read_vote_reply(Reader& in) { return {.vote_granted = in.flag()}; }

inline std::string encode_append_request(const AppendEntries& request) {
  std::string text = " AppendEntries";
  text += numbers({request.prev_log_index, request.prev_log_term, request.leader_commit});
  for (const Entry& entry : request.entries) text += encode(entry);
  return text;
}

inline AppendEntries read_append_request(Reader& in) {
  AppendEntries request{};
  request.prev_log_index = in.number();
  request.prev_log_term = in.number();
  request.leader_commit = in.number();
  while (in.more()) request.entries.push_back(read_entry(in));
  return request;
}

inline std::string encode_append_reply(const AppendEntriesReply& reply) {
  return " AppendEntriesReply" + numbers({reply.success, reply.match_index, reply.last_log_index});
}

inline AppendEntriesReply read_append_reply(Reader& in) {
  AppendEntriesReply reply{};
  reply.success = in.flag();
  reply.match_index = in.number();
  reply.last_log_index = in.number();
  return reply;
}

inline std::string encode_snapshot_request(const InstallSnapshot& request) {
  std::string text = " InstallSnapshot";
  text += numbers({request.last_index});
  text += encode(request.last_entry);
  text += with_length(request.data);
  return text;
}

inline InstallSnapshot read_snapshot_request(Reader& in) {
  InstallSnapshot request{};
  request.last_index = in.number();
  request.last_entry = read_entry(in);
  request.data = in.string();
  return request;
}

// ---- Whole messages

inline std::string encode_body(const Body& body) {
  if (const auto* m = std::get_if<RequestVote>(&body)) return encode_vote_request(*m);
  if (const auto* m = std::get_if<RequestVoteReply>(&body)) return encode_vote_reply(*m);
  if (const auto* m = std::get_if<AppendEntries>(&body)) return encode_append_request(*m);
  if (const auto* m = std::get_if<AppendEntriesReply>(&body)) return encode_append_reply(*m);
  if (const auto* m = std::get_if<InstallSnapshot>(&body)) return encode_snapshot_request(*m);
  return "";  // a type that is missing above; the receiver will reject the message
}

inline Body read_body(Reader& in) {
  const std::string_view type = in.word();
  if (type == "RequestVote") return read_vote_request(in);
  if (type == "RequestVoteReply") return read_vote_reply(in);
  if (type == "AppendEntries") return read_append_request(in);
  if (type == "AppendEntriesReply") return read_append_reply(in);
  if (type == "InstallSnapshot") return read_snapshot_request(in);
  in.ok = false;
  return {};
}

// For example, "raft 2 1 5 RequestVoteReply 1" is S2's vote for S1 in term 5.
inline std::string encode(const Message& message) {
  return "raft" + numbers({message.from, message.to, message.term}) + encode_body(message.body);
}

inline std::optional<Message> decode(std::string_view line) {
  Reader in{line};
  in.expect("raft");
  Message message{};
  message.from = read_id(in);
  message.to = read_id(in);
  message.term = in.number();
  message.body = read_body(in);
  if (!in.is_complete()) return std::nullopt;
  return message;
}

}  // namespace plain
