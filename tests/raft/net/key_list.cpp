// A replica that records its commands, for the tests of recover_cluster() on real processes.
//
//     key-list start|join DIRECTORY CLUSTER_NAME ID ID=HOST:PORT...
//     key-list recover DIRECTORY CLUSTER_NAME ID ID=HOST:PORT OLD_DIRECTORY
//
// A running replica prints one line for each input line: "put KEY", "count", "keys", "leader",
// "members", "add ID HOST:PORT", "remove ID", "once KEY" (with the key as its request ID), "why
// KEY" (the same, but prints an error's text) or "version". With KEY_LIST_QUICK set, an election
// starts after a few milliseconds, which suits a replica that is alone. KEY_LIST_HEARTBEAT sets
// another interval in milliseconds, and KEY_LIST_VERSION the machine's version.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <expected>
#include <iostream>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "raft/net/recovery.h"
#include "raft/net/replica.h"

namespace {

// The count comes first, so that it also restores the counters' snapshots in tests/stored_data/.
class KeyList : public raft::net::StateMachine {
 public:
  std::string apply(std::string_view key) override {
    keys_.append(" ").append(key);
    return std::to_string(++count_);
  }
  std::string query(std::string_view what) const override {
    return what == "count" ? std::to_string(count_) : keys_;
  }
  std::string snapshot() const override { return std::to_string(count_) + keys_; }
  bool restore(std::string_view snapshot) override {
    std::size_t digits = 0;
    count_ = std::stoi(std::string(snapshot), &digits);
    keys_ = snapshot.substr(digits);
    return true;
  }
  std::uint32_t machine_version() const override {
    const char* const version = std::getenv("KEY_LIST_VERSION");
    return version != nullptr ? static_cast<std::uint32_t>(std::stoul(version)) : 0;
  }

 private:
  int count_ = 0;
  std::string keys_;
};

std::string describe(const raft::net::Result& result) {
  if (result) return *result;
  return result.error().kind == raft::net::Error::Kind::rejected ? "rejected" : "unknown";
}

std::string describe(const std::expected<void, raft::net::Error>& change) {
  return change ? "done" : describe(raft::net::Result(std::unexpect, change.error()));
}

std::string respond(raft::net::Replica& replica, const std::string& line) {
  std::string verb;
  std::string argument;
  std::string address;
  std::istringstream(line) >> verb >> argument >> address;
  if (verb == "put") return describe(replica.propose(argument));
  if (verb == "once" || verb == "why") {
    const auto result = replica.propose({.request_id = argument}, argument);
    return verb == "why" && !result ? result.error().message : describe(result);
  }
  if (verb == "version") return std::to_string(replica.status().version);
  if (verb == "add") return describe(replica.add_member(std::stoul(argument), address));
  if (verb == "remove") return describe(replica.remove_member(std::stoul(argument)));
  if (verb == "leader") return std::to_string(replica.status().leader.value_or(0));
  if (verb != "members") return describe(replica.read(verb));
  std::string ids;
  for (const auto& member : replica.status().members) ids += " " + std::to_string(member.first);
  return ids;
}

int recover(const std::string& old_directory, const raft::net::ReplicaOptions& options) {
  const auto log = raft::net::recover_cluster(old_directory, options);
  if (log) {
    std::cout << log->last_term << ' ' << log->last_index << '\n';
  } else {
    std::cerr << log.error() << '\n';
  }
  return log ? 0 : 1;
}

}  // namespace

int main(int argc, char** argv) {
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  if (arguments.size() < 5) return 2;
  raft::net::ReplicaOptions options{.id = std::stoul(arguments[3]),
                                    .directory = arguments[1],
                                    .join = arguments[0] == "join",
                                    .cluster_name = arguments[2],
                                    .entries_per_snapshot = 100};
  if (std::getenv("KEY_LIST_QUICK") != nullptr) {
    options.heartbeat_interval = std::chrono::milliseconds(1);
    options.election_timeout = std::chrono::milliseconds(3);
  }
  if (const char* const heartbeat = std::getenv("KEY_LIST_HEARTBEAT")) {
    options.heartbeat_interval = std::chrono::milliseconds(std::stoi(heartbeat));
    options.election_timeout = 10 * options.heartbeat_interval;
  }
  const bool recovering = arguments[0] == "recover";
  for (std::size_t i = 4; i < (recovering ? 5 : arguments.size()); ++i) {
    options.members[std::stoul(arguments[i])] = arguments[i].substr(arguments[i].find('=') + 1);
  }
  if (recovering) return recover(arguments.back(), options);

  KeyList machine;
  const auto replica = raft::net::Replica::start(options, machine);
  if (!replica) {
    std::cerr << replica.error() << '\n';
    return 1;
  }
  for (std::string line; std::getline(std::cin, line);) {
    std::cout << respond(**replica, line) << '\n';
  }
}
