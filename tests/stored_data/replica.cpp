// A replica that counts commands. The upgrade test also runs the last release's version of this
// program. Each input line is "add", "get" or "leader", and gets one line of output.
//
//     replica DIRECTORY ID HOST:PORT...
//
// The environment variable ELECTION_TIMEOUT replaces the default election timeout, in seconds.

#include "raft/net/replica.h"

#include <chrono>
#include <cstdlib>
#include <iostream>
#include <string>
#include <string_view>

namespace {

class Counter : public raft::net::StateMachine {
 public:
  std::string apply(std::string_view /*command*/) override { return std::to_string(++count_); }
  std::string query(std::string_view /*query*/) const override { return std::to_string(count_); }
  std::string snapshot() const override { return std::to_string(count_); }
  bool restore(std::string_view bytes) override {
    count_ = std::stoi(std::string(bytes));
    return true;
  }

 private:
  int count_ = 0;
};

std::string describe(const raft::net::Result& result) {
  if (result) return *result;
  return result.error().kind == raft::net::Error::Kind::rejected ? "rejected" : "unknown";
}

}  // namespace

int main(int argc, char** argv) {
  if (argc < 4) return 2;
  raft::net::ReplicaOptions options;
  options.directory = argv[1];
  options.id = std::stoul(argv[2]);
  for (int i = 3; i < argc; ++i) options.members.emplace(i - 2, argv[i]);
  options.entries_per_snapshot = 100;
  // NOLINTNEXTLINE(concurrency-mt-unsafe): there is no other thread yet
  if (const char* seconds = std::getenv("ELECTION_TIMEOUT")) {
    options.election_timeout = std::chrono::seconds(std::stoi(seconds));
  }

  Counter counter;
  const auto started = raft::net::Replica::start(options, counter);
  if (!started) {
    std::cerr << started.error() << '\n';
    return 1;
  }
  raft::net::Replica& replica = **started;
  for (std::string line; std::getline(std::cin, line);) {
    if (line == "leader") {
      std::cout << replica.status().leader.value_or(0) << '\n';
    } else {
      std::cout << describe(line == "add" ? replica.propose(line) : replica.read(line)) << '\n';
    }
  }
}
