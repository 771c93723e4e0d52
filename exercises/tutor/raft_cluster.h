#pragma once
/// @file
/// Runs several servers of one raft.h, for the exercises of chapters 2 to 5. The include path
/// selects the chapter's version or the reader's file.

#include <gtest/gtest.h>

#include <deque>
#include <functional>
#include <map>
#include <set>
#include <utility>

#if __has_include("raft.h")
#include "raft.h"
#else
#include "plain/membership/raft.h"  // for editors and linters
#endif

namespace plain {

/// Starts without a leader. Messages arrive in order, `delay` ticks after they are sent.
struct RaftCluster {
  struct PendingMessage {
    unsigned due;
    Message message;
  };

  std::map<ServerId, Server> servers;
  std::set<ServerId> down;  ///< these servers neither tick nor receive messages
  /// Called for each message that reaches a running server.
  std::function<bool(const Message&)> is_lost = [](const Message&) { return false; };
  std::deque<PendingMessage> in_flight;
  unsigned delay = 0;
  unsigned now = 0;

  explicit RaftCluster(ServerId size = 3, Settings settings = {}, unsigned seed = 0) {
    std::set<ServerId> ids;
    for (ServerId id = 1; id <= size; ++id) ids.insert(id);
    for (const ServerId id : ids) {
      servers.emplace(id, Server(id, ids, 7919 * (seed * size + id), settings));
    }
  }

  Server& server(ServerId id) { return servers.at(id); }

  /// The running leader with the highest term, or 0.
  ServerId leader() {
    ServerId found = 0;
    for (const auto& [id, raft] : servers) {
      if (down.contains(id) || raft.role != Role::leader) continue;
      if (found == 0 || raft.current_term > server(found).current_term) found = id;
    }
    return found;
  }

  void send_outbox(Server& raft) {
    for (const Message& message : raft.outbox) in_flight.push_back({now + delay, message});
    raft.outbox.clear();
  }

  /// Delivers the messages that are due. Without a delay, that includes all that they cause.
  void deliver() {
    for (auto& [id, raft] : servers) send_outbox(raft);
    for (int count = 0; !in_flight.empty() && in_flight.front().due <= now; ++count) {
      if (count == 5000) {
        in_flight.clear();
        FAIL() << "The servers never stop exchanging messages, although no time passes.";
      }
      const Message message = in_flight.front().message;
      in_flight.pop_front();
      if (down.contains(message.to) || is_lost(message)) continue;
      server(message.to).receive(message);
      send_outbox(server(message.to));
    }
  }

  void start_election(ServerId candidate) {
    server(candidate).start_election();
    deliver();
  }

  void run(unsigned ticks) {
    for (unsigned i = 0; i < ticks && !testing::Test::HasFailure(); ++i) {
      ++now;
      for (auto& [id, raft] : servers) {
        if (!down.contains(id)) raft.tick();
      }
      deliver();
    }
  }
};

}  // namespace plain
