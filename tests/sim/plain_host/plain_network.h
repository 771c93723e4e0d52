#pragma once
/// @file
/// Runs bare servers of one version of the plain Raft, and counts what the leader sends.

#include <cstddef>
#include <map>
#include <utility>
#include <variant>
#include <vector>

namespace raft::plain_raft_test {

/// S1, S2 and S3, of which S1 leads. Messages arrive in order, and only `tick` advances time.
template <class Server>
struct PlainNetwork {
  using Message = typename decltype(Server::outbox)::value_type;
  using Settings = decltype(Server::settings);

  // The position in Body, which is the same in every version.
  static constexpr std::size_t append_entries = 2;

  std::map<unsigned, Server> servers;
  std::vector<Message> in_flight;
  std::map<unsigned, std::size_t> messages_to;
  std::map<unsigned, std::size_t> entries_to;

  explicit PlainNetwork(const Settings& settings = {}) {
    for (unsigned id = 1; id <= 3; ++id) servers.emplace(id, Server(id, {1, 2, 3}, id, settings));
    leader().start_election();
    settle();
    reset_counts();
  }

  Server& leader() { return servers.at(1); }

  void reset_counts() {
    messages_to.clear();
    entries_to.clear();
  }

  /// Does what a driver does after it has handled its input.
  void end_turn(Server& server) {
    if constexpr (requires { server.flush(); }) server.flush();
    for (Message& message : std::exchange(server.outbox, {})) {
      ++messages_to[message.to];
      if (const auto* request = std::get_if<append_entries>(&message.body)) {
        entries_to[message.to] += request->entries.size();
      }
      in_flight.push_back(std::move(message));
    }
  }

  /// Each command gets a turn of its own.
  void propose(std::size_t commands) {
    for (std::size_t i = 0; i < commands; ++i) {
      leader().propose("x=1");
      end_turn(leader());
    }
  }

  /// Each message gets a turn of its own.
  void deliver(const Message& message) {
    if (!servers.contains(message.to)) return;
    servers.at(message.to).receive(message);
    end_turn(servers.at(message.to));
  }

  /// Delivers the messages in flight, but not those that they cause.
  void hop() {
    for (const Message& message : std::exchange(in_flight, {})) deliver(message);
  }

  /// Returns false if the servers keep sending although no time passes.
  bool settle() {
    for (auto& [id, server] : servers) end_turn(server);
    for (int hops = 0; hops < 100 && !in_flight.empty(); ++hops) hop();
    return in_flight.empty();
  }

  /// A message takes one tick.
  void tick(unsigned ticks) {
    for (unsigned i = 0; i < ticks; ++i) {
      hop();
      for (auto& [id, server] : servers) {
        server.tick();
        end_turn(server);
      }
    }
  }

  /// Loses the first request to S2, with this many commands in flight. As many again arrive while
  /// the leader repairs the loss. Returns the number of entries that the leader sends to S2.
  std::size_t entries_sent_with_one_loss(std::size_t commands) {
    reset_counts();
    propose(commands);
    in_flight.erase(in_flight.begin());
    hop();  // S2 rejects the other requests
    hop();  // the leader resends
    propose(commands);
    settle();
    return entries_to[2];
  }
};

}  // namespace raft::plain_raft_test
