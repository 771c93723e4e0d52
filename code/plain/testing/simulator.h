#pragma once
// A cluster of three servers in which nothing happens except the actions that we perform on it.

#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checker.h"
#include "raft.h"

namespace plain {

enum class Kind {
  deliver,       // the oldest message on a link arrives
  deliver_last,  // the newest message arrives, ahead of any others
  drop,          // the oldest message is lost
  duplicate,     // a copy of the oldest message joins the end of the queue
  timeout,       // the server's election timer or heartbeat timer expires
  propose,       // a client sends the server a command
  restart,       // the server crashes, and restarts from its disk
  isolate,       // a partition separates the server from the other two
  heal,          // the partition ends
  compact,       // the server replaces its applied entries with a snapshot
};

struct Action {
  Kind kind;
  ServerId server;
  ServerId from = 0;  // the first four kinds act on the link from this server to `server`
};

using Schedule = std::vector<Action>;
using Link = std::pair<ServerId, ServerId>;  // from, to

struct Simulator {
  std::map<ServerId, Server> servers;
  std::map<Link, std::deque<Message>> network;  // the messages in flight, oldest first
  ServerId isolated = 0;                        // 0 if there is no partition
  unsigned proposals = 0;
  Checker checker;

  Simulator() {
    for (const ServerId id : {1u, 2u, 3u}) servers.emplace(id, new_server(id));
  }

  static Server new_server(ServerId id) {
    const Settings settings{.max_entries_per_message = 1};
    return Server(id, {1, 2, 3}, /*seed=*/id, settings);
  }

  void step(const Action& action) {
    perform(action);

    Server& raft = servers.at(action.server);
    flush(raft);
    load_snapshot(raft);
    for (const Message& message : raft.outbox) {
      network[Link{message.from, message.to}].push_back(message);
    }
    raft.outbox.clear();

    checker.check_server(raft);
    while (const auto entry = raft.next_to_apply()) {
      checker.check_apply(raft.last_applied, *entry);
    }
  }

  // Chapter 13's server needs this call, but chapter 4's has no such function.
  static void flush(auto& raft) {
    if constexpr (requires { raft.flush(); }) raft.flush();
  }

  // We have no state machine, so loading a snapshot only skips the entries that it covers.
  static void load_snapshot(auto& raft) {
    if constexpr (requires { raft.log.start; }) {
      if (raft.last_applied < raft.log.start) raft.last_applied = raft.log.start;
    }
  }

  void perform(const Action& action) {
    Server& raft = servers.at(action.server);
    if (action.kind == Kind::timeout) {
      while (raft.outbox.empty()) raft.tick();
    } else if (action.kind == Kind::propose) {
      if (raft.role != Role::leader) return;
      ++proposals;
      raft.propose("x=" + std::to_string(proposals));
    } else if (action.kind == Kind::restart) {
      const PersistentState disk = raft.persistent_state();
      raft = new_server(raft.id);
      raft.restore(disk);
    } else if (action.kind == Kind::isolate) {
      isolated = raft.id;
    } else if (action.kind == Kind::heal) {
      isolated = 0;
    } else if (action.kind == Kind::compact) {
      compact(raft);
    } else {
      move_message(action);
    }
  }

  static void compact(auto& raft) {
    if constexpr (requires { raft.compact(""); }) raft.compact("");
  }

  void move_message(const Action& action) {
    std::deque<Message>& link = network[Link{action.from, action.server}];
    if (link.empty()) return;
    if (action.kind == Kind::duplicate) {
      link.push_back(link.front());
      return;
    }

    const auto position = action.kind == Kind::deliver_last ? link.end() - 1 : link.begin();
    const Message message = std::move(*position);
    link.erase(position);

    const bool crosses_partition = message.from == isolated || message.to == isolated;
    if (action.kind == Kind::drop || crosses_partition) return;
    servers.at(message.to).receive(message);
  }
};

// Returns the name of the first invariant that the schedule violates, or an empty string.
inline std::string replay(const Schedule& schedule) {
  Simulator simulator;
  for (const Action& action : schedule) {
    simulator.step(action);
    if (!simulator.checker.violation.empty()) break;
  }
  return simulator.checker.violation;
}

}  // namespace plain
