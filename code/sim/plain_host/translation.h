#pragma once
/// @file
/// Converts between the types of one version of the plain Raft and the simulator's types.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/log.h"
#include "raft/membership/configuration.h"
#include "raft/node/any_message.h"

namespace raft::plain_host {

/// The version of chapter 3, or a later one.
template <class Server>
concept HasLog = requires(Server server) { server.log; };
/// The version of chapter 4, or a later one.
template <class Server>
concept Persists = requires(Server server) { server.persistent_state(); };
/// The version of chapter 5, or a later one.
template <class Server>
concept ChangesVoters = requires(Server server) { server.pending_change; };
/// The version of chapter 8, or a later one.
template <class Server>
concept HasSnapshots = requires(Server server) { server.log.snapshot; };
/// The version of chapter 9, or a later one.
template <class Server>
concept HasReads = requires(Server server) { server.start_read(); };
/// The version of chapter 10.
template <class Server>
concept HasPreVote = requires(Server server) { server.poll; };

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

/// Overwrites a plain entry.
void fill_entry(auto& plain, const Entry& entry) {
  plain.term = to_size(entry.term.value);
  if (entry.kind == EntryKind::command) plain.command = std::string(entry.command.bytes());
  if constexpr (requires { plain.configuration; }) {
    if (entry.kind != EntryKind::configuration) return;
    const Configuration members = decode_configuration(entry.command).value_or(Configuration{});
    auto& configuration = plain.configuration.emplace();
    configuration.voters = to_ids(members.voters);
    configuration.old_voters = to_ids(members.outgoing);
  }
}

/// Appends `entry` to a plain log, or to a vector of plain entries.
void append_plain(auto& entries, const Entry& entry) {
  std::remove_cvref_t<decltype(entries.back())> plain;
  fill_entry(plain, entry);
  entries.push_back(std::move(plain));
}

/// What traces show with a message, although the plain Raft neither sends nor reads it.
struct SenderContext {
  const Log& log;
  const Snapshot& snapshot;
  LogIndex asked;  ///< the `prev_log_index` of the request that is being handled
};

/// Converts the messages of one version. The plain Raft has no member IDs, so `from_member` is free
/// to carry a pre-vote's poll number, which the simulator's messages have no field for.
template <class Server>
struct Messages {
  using Plain = typename decltype(Server::outbox)::value_type;
  using Body = decltype(Plain::body);

  /// None for a message that this version does not have.
  static std::optional<Plain> to_plain(const Message& message) {
    if (message.term.value > max_number) return std::nullopt;
    // Fields are set by name, because a reader may have declared them in another order.
    Plain plain{};
    plain.from = message.from.value;
    plain.to = message.to.value;
    plain.term = to_size(message.term.value);
    if (const auto* request = std::get_if<RequestVote>(&message.body)) {
      fill(plain.body.template emplace<0>(), *request);
    } else if (const auto* vote = std::get_if<RequestVoteReply>(&message.body)) {
      plain.body.template emplace<1>().vote_granted = vote->vote_granted;
    } else if (const auto* append = std::get_if<AppendEntries>(&message.body)) {
      fill(plain.body.template emplace<2>(), *append);
    } else if (const auto* reply = std::get_if<AppendEntriesReply>(&message.body)) {
      fill(plain.body.template emplace<3>(), *reply);
    } else if (!fill_later(plain.body, message)) {
      return std::nullopt;
    }
    return plain;
  }

  static Message from_plain(const Plain& plain, const SenderContext& sender) {
    Message message{.from = to_server(plain.from), .to = to_server(plain.to), .term = {plain.term}};
    if (const auto* request = std::get_if<0>(&plain.body)) {
      message.body = request_vote(*request);
    } else if (const auto* vote = std::get_if<1>(&plain.body)) {
      message.body = RequestVoteReply{vote->vote_granted};
    } else if (const auto* append = std::get_if<2>(&plain.body)) {
      message.body = append_entries(*append);
    } else if (const auto* reply = std::get_if<3>(&plain.body)) {
      message.body = append_entries_reply(*reply, sender.log, sender.asked);
    } else if constexpr (HasSnapshots<Server>) {
      set_later(message, plain.body, sender.snapshot);
    }
    return message;
  }

 private:
  // ---- the messages of chapters 8 to 10, by their positions in Body

  static bool fill_later([[maybe_unused]] Body& body, [[maybe_unused]] const Message& message) {
    if constexpr (HasSnapshots<Server>) {
      if (const auto* install = std::get_if<InstallSnapshot>(&message.body)) {
        const Snapshot& snapshot = *install->snapshot;
        auto& plain = body.template emplace<4>();
        plain.last_index = to_size(snapshot.last.index.value);
        fill_entry(plain.last_entry,
                   {snapshot.last.term, EntryKind::configuration, snapshot.members});
        plain.data = *install->piece;
        return install->piece->size() == snapshot.size;
      }
    }
    if constexpr (HasReads<Server>) {
      if (const auto* verify = std::get_if<VerifyLeader>(&message.body)) {
        body.template emplace<5>().round = to_size(verify->round);
      } else if (const auto* verified = std::get_if<VerifyLeaderReply>(&message.body)) {
        body.template emplace<6>().round = to_size(verified->round);
      }
    }
    if constexpr (HasPreVote<Server>) {
      const std::size_t poll = to_size(message.from_member.value);
      if (const auto* request = std::get_if<RequestPreVote>(&message.body)) {
        auto& plain = body.template emplace<7>();
        plain.poll = poll;
        plain.last_log_index = to_size(request->last_log.index.value);
        plain.last_log_term = to_size(request->last_log.term.value);
      } else if (const auto* reply = std::get_if<RequestPreVoteReply>(&message.body)) {
        auto& plain = body.template emplace<8>();
        plain.poll = poll;
        plain.vote_granted = reply->vote_granted;
      } else if (std::holds_alternative<TimeoutNow>(message.body)) {
        body.template emplace<9>();
      }
    }
    return body.index() != 0;
  }

  static void set_later(Message& message, const Body& body, const Snapshot& snapshot) {
    if (const auto* install = std::get_if<4>(&body)) {
      message.body = InstallSnapshot{.snapshot = snapshot, .piece = install->data};
    }
    if constexpr (HasReads<Server>) {
      if (const auto* verify = std::get_if<5>(&body)) message.body = VerifyLeader{verify->round};
      if (const auto* reply = std::get_if<6>(&body)) message.body = VerifyLeaderReply{reply->round};
    }
    if constexpr (HasPreVote<Server>) {
      if (const auto* request = std::get_if<7>(&body)) {
        message.body = RequestPreVote{{{request->last_log_term}, {request->last_log_index}}};
        message.from_member = {request->poll};
      } else if (const auto* reply = std::get_if<8>(&body)) {
        message.body = RequestPreVoteReply{reply->vote_granted};
        message.from_member = {reply->poll};
      } else if (body.index() == 9) {
        message.body = TimeoutNow{};
      }
    }
  }

  // ---- the messages of Figure 2

  static void fill([[maybe_unused]] auto& plain, [[maybe_unused]] const RequestVote& request) {
    if constexpr (Persists<Server>) {
      plain.last_log_index = to_size(request.last_log.index.value);
      plain.last_log_term = to_size(request.last_log.term.value);
    }
    if constexpr (HasPreVote<Server>) plain.transfer = request.transfer;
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
    if constexpr (HasPreVote<Server>) request.transfer = plain.transfer;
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
    if constexpr (ChangesVoters<Server>) {
      if (!plain.success) reply.conflict = log.position({plain.last_log_index});
    }
    return reply;
  }
};

}  // namespace raft::plain_host
