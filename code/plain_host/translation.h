#pragma once
/// @file
/// Converts between the types of one version of the plain Raft and the simulator's types.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/log.h"
#include "membership/configuration.h"
#include "node/any_message.h"

namespace raft::plain_host {

/// The version of chapter 3, or a later one.
template <class Server>
concept HasLog = requires(Server server) { server.log; };
/// The version of chapter 4, or a later one.
template <class Server>
concept Persists = requires(Server server) { server.persistent_state(); };
/// The version of chapter 5.
template <class Server>
concept ChangesVoters = requires(Server server) { server.pending_change; };

inline ServerId to_server(unsigned id) { return {static_cast<std::uint8_t>(id)}; }
inline std::optional<ServerId> to_server(std::optional<unsigned> id) {
  return id ? std::optional(to_server(*id)) : std::nullopt;
}
inline ServerSet to_servers(const std::set<unsigned>& ids) {
  ServerSet servers;
  for (const unsigned id : ids) servers.add(to_server(id));
  return servers;
}
inline std::set<unsigned> to_ids(ServerSet servers) {
  std::set<unsigned> ids;
  for (const ServerId server : servers) ids.insert(server.value);
  return ids;
}
// An index has 32 bits in WebAssembly, where no log in memory can be longer.
/// The plain Raft counts in std::size_t, which has 32 bits in the browser. Limiting the numbers in
/// forged messages keeps a run the same on every platform.
inline constexpr std::uint64_t max_number = 0x7fff'ffff;
inline std::size_t to_size(std::uint64_t number) {
  return static_cast<std::size_t>(std::min(number, max_number));
}

Configuration to_configuration(const auto& plain) {
  return {.voters = to_servers(plain.voters), .outgoing = to_servers(plain.old_voters)};
}

Entry to_entry(const auto& plain) {
  const Term term{plain.term};
  if constexpr (requires { plain.configuration; }) {
    if (plain.configuration) {
      return {term, EntryKind::configuration, encode(to_configuration(*plain.configuration))};
    }
  }
  const EntryKind kind = plain.command.empty() ? EntryKind::no_op : EntryKind::command;
  return {term, kind, Command(plain.command)};
}

/// Appends `entry` to a vector of plain entries.
void append_plain(auto& entries, const Entry& entry) {
  auto& plain = entries.emplace_back();
  plain.term = to_size(entry.term.value);
  if (entry.kind == EntryKind::command) plain.command = std::string(entry.command.bytes());
  if constexpr (requires { plain.configuration; }) {
    if (entry.kind != EntryKind::configuration) return;
    const Configuration members = decode_configuration(entry.command).value_or(Configuration{});
    plain.configuration = {to_ids(members.voters), to_ids(members.outgoing)};
  }
}

/// Converts the messages of one version.
template <class Server>
struct Messages {
  using Plain = typename decltype(Server::outbox)::value_type;
  using Body = decltype(Plain::body);

  /// None for a message that is not in the paper's Figure 2.
  static std::optional<Plain> to_plain(const Message& message) {
    if (message.term.value > max_number) return std::nullopt;
    Plain plain{message.from.value, message.to.value, to_size(message.term.value), {}};
    if (const auto* request = std::get_if<RequestVote>(&message.body)) {
      fill(plain.body.template emplace<0>(), *request);
    } else if (const auto* vote = std::get_if<RequestVoteReply>(&message.body)) {
      plain.body.template emplace<1>().vote_granted = vote->vote_granted;
    } else if (const auto* append = std::get_if<AppendEntries>(&message.body)) {
      fill(plain.body.template emplace<2>(), *append);
    } else if (const auto* reply = std::get_if<AppendEntriesReply>(&message.body)) {
      fill(plain.body.template emplace<3>(), *reply);
    } else {
      return std::nullopt;
    }
    return plain;
  }

  /// @param asked  the `prev_log_index` of the request that is being handled. Traces show it with a
  ///               rejection, but the plain Raft neither sends nor reads it.
  static Message from_plain(const Plain& plain, const Log& senders_log, LogIndex asked) {
    Message message{.from = to_server(plain.from), .to = to_server(plain.to), .term = {plain.term}};
    if (const auto* request = std::get_if<0>(&plain.body)) {
      message.body = request_vote(*request);
    } else if (const auto* vote = std::get_if<1>(&plain.body)) {
      message.body = RequestVoteReply{vote->vote_granted};
    } else if (const auto* append = std::get_if<2>(&plain.body)) {
      message.body = append_entries(*append);
    } else {
      message.body = append_entries_reply(std::get<3>(plain.body), senders_log, asked);
    }
    return message;
  }

 private:
  static void fill([[maybe_unused]] auto& plain, [[maybe_unused]] const RequestVote& request) {
    if constexpr (Persists<Server>) {
      plain = {to_size(request.last_log.index.value), to_size(request.last_log.term.value)};
    }
  }
  static void fill([[maybe_unused]] auto& plain, [[maybe_unused]] const AppendEntries& request) {
    if constexpr (HasLog<Server>) {
      plain.prev_log_index = to_size(request.prev_log.index.value);
      plain.prev_log_term = to_size(request.prev_log.term.value);
      for (const Entry& entry : request.entries) append_plain(plain.entries, entry);
      plain.leader_commit = to_size(request.leader_commit.value);
    }
  }
  static void fill([[maybe_unused]] auto& plain, [[maybe_unused]] const AppendEntriesReply& reply) {
    if constexpr (HasLog<Server>) {
      plain.success = reply.success;
      plain.match_index = to_size(reply.match_index.value);
    }
    if constexpr (ChangesVoters<Server>) plain.last_log_index = to_size(reply.conflict.index.value);
  }

  static RequestVote request_vote([[maybe_unused]] const auto& plain) {
    RequestVote request;
    if constexpr (Persists<Server>) {
      request.last_log = {.term = {plain.last_log_term}, .index = {plain.last_log_index}};
    }
    return request;
  }
  static AppendEntries append_entries([[maybe_unused]] const auto& plain) {
    AppendEntries request;
    if constexpr (HasLog<Server>) {
      std::vector<Entry> entries;
      for (const auto& entry : plain.entries) entries.push_back(to_entry(entry));
      request.prev_log = {.term = {plain.prev_log_term}, .index = {plain.prev_log_index}};
      if (!entries.empty()) request.entries = Entries(std::move(entries));
      request.leader_commit = {plain.leader_commit};
    }
    return request;
  }
  static AppendEntriesReply append_entries_reply([[maybe_unused]] const auto& plain,
                                                 [[maybe_unused]] const Log& log,
                                                 [[maybe_unused]] LogIndex asked) {
    AppendEntriesReply reply;
    if constexpr (HasLog<Server>) {
      reply.success = plain.success;
      reply.match_index = {plain.match_index};
      if (!plain.success) reply.prev_log_index = asked;
    }
    if constexpr (ChangesVoters<Server>) reply.conflict = log.position({plain.last_log_index});
    return reply;
  }
};

}  // namespace raft::plain_host
