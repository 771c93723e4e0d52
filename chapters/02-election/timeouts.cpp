// Starts three servers together, runs them for a minute, and prints their roles and terms.

#include <iostream>
#include <map>
#include <set>
#include <vector>

#include "raft.h"

using namespace plain;

int main() {
  const unsigned duration = 60'000;  // in milliseconds
  const unsigned delay = 5;          // of every message
  const std::set<ServerId> ids = {1, 2, 3};
  std::map<ServerId, Server> servers;
  for (const ServerId id : ids) servers.emplace(id, Server(id, ids, /*seed=*/id));

  std::map<unsigned, std::vector<Message>> network;  // by time of arrival
  for (unsigned now = 0; now < duration; ++now) {
    for (const Message& message : network[now]) servers.at(message.to).receive(message);
    network.erase(now);
    for (auto& [id, server] : servers) {
      server.tick();
      for (const Message& message : server.outbox) network[now + delay].push_back(message);
      server.outbox.clear();
    }
  }

  const std::map<Role, const char*> names = {
      {Role::follower, "follower"}, {Role::candidate, "candidate"}, {Role::leader, "leader"}};
  for (const auto& [id, server] : servers) {
    std::cout << "S" << id << ": " << names.at(server.role) << " in term " << server.current_term
              << "\n";
  }
}
