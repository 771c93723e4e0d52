#pragma once
/// @file
/// Records plain servers that run outside the simulator, so that their run can be replayed.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "analysis/trace/event.h"
#include "sim/plain_host/mirror.h"

namespace raft::plain_host {

/// For the servers of chapter 8 or later, with no restart or membership change. Not thread-safe.
template <class Server>
class TraceRecorder {
 public:
  using PlainMessage = typename Messages<Server>::Plain;

  explicit TraceRecorder(std::string node) { trace_.header.node.name = std::move(node); }

  const Trace& trace() const { return trace_; }
  void advance(VirtualTime time) { now_ += time; }
  void caption(std::string text) { record(std::nullopt, trace::Caption{std::move(text)}); }

  /// Call this for each server before its first step.
  void add(const Server& server) {
    mirrors_.emplace(server.id, server);
    trace_.header.servers.add(to_server(server.id));
    record(to_server(server.id), trace::Joined{});
  }

  /// Records what the server has done since the last call. Applied entries have no results.
  void observe(const Server& server, const Input* input = nullptr) {
    Mirror<Server>& mirror = mirrors_.at(server.id);
    const ServerId id = to_server(server.id);
    Occurrences occurrences;
    const Save save = mirror.update(server, input, occurrences);
    for (const Occurrence& occurrence : occurrences) {
      std::visit([&](const auto& what) { record(id, what); }, occurrence);
    }
    trace::Saved saved{save.term_and_vote, save.log_from};
    if (save.snapshot) saved.log_start = mirror.log().start();
    if (save.needed()) record(id, saved);
    for (LogIndex& index = applied_[id]; index.value < server.last_applied;) {
      index = index.next();
      if (!mirror.log().contains(index) || mirror.log()[index].kind != EntryKind::command) continue;
      record(id, trace::Applied{index, std::string(mirror.log()[index].command.bytes())});
    }
  }

  /// Returns the message's number, for delivered() or lost().
  MessageId sent(const PlainMessage& plain) {
    const Mirror<Server>& sender = mirrors_.at(plain.from);
    Snapshot snapshot = sender.snapshot();
    if (const auto* install = std::get_if<4>(&plain.body)) {  // it may be forged
      snapshot.last = {{install->last_entry.term}, {install->last_index}};
      snapshot.members = encode(to_configuration(*install->last_entry.configuration));
      snapshot.size = install->data.size();
    }
    const Message message = Messages<Server>::from_plain(plain, {sender.log(), snapshot, {}});
    clocks_[message.from].step(message.from);
    sent_.emplace_back(message, clocks_[message.from]);
    record(message.from, trace::Sent{sent_.size(), message});
    return sent_.size();
  }

  /// Call this after `receiver` has handled the message.
  void delivered(MessageId id, const Server& receiver) {
    const auto& [message, clock] = sent_.at(id - 1);
    clocks_[message.to].learn(clock);
    clocks_[message.to].step(message.to);
    record(message.to, trace::Delivered{id});
    const Input input = message;
    observe(receiver, &input);
  }

  void lost(MessageId id) { record(sent_.at(id - 1).first.to, trace::Lost{id}); }

  /// Records a named client's request. A client has one request in flight at a time.
  void requested(const std::string& name, unsigned server, const std::string& request) {
    const auto next_number = static_cast<std::uint32_t>(clients_.size() + 1);
    NamedClient& client = clients_.try_emplace(name, NamedClient{next_number}).first->second;
    client.operation = ++operations_;
    client.server = to_server(server);
    record(client.server, trace::Invoked{client.number, client.operation, request, {}, name});
  }

  /// Records the response to this client's last request.
  void responded(const std::string& name, const std::string& response) {
    const NamedClient& client = clients_.at(name);
    const auto outcome =
        response.starts_with("unknown") ? trace::Outcome::unknown : trace::Outcome::ok;
    record(client.server,
           trace::Returned{client.number, client.operation, outcome, response, name});
  }

 private:
  struct NamedClient {
    std::uint32_t number = 0;
    std::uint64_t operation = 0;
    ServerId server = {};
  };

  void record(std::optional<ServerId> server, trace::What what) {
    trace_.events.push_back({trace_.events.size() + 1, now_, server, std::move(what),
                             server ? clocks_[*server] : VectorClock{}});
  }

  Trace trace_;
  VirtualTime now_{0};
  std::map<unsigned, Mirror<Server>> mirrors_;
  std::map<ServerId, VectorClock> clocks_;
  std::map<ServerId, LogIndex> applied_;
  std::vector<std::pair<Message, VectorClock>> sent_;
  std::map<std::string, NamedClient> clients_;
  std::uint64_t operations_ = 0;
};

}  // namespace raft::plain_host
