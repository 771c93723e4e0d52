// A replicated counter. Run it three times with the IDs 1, 2 and 3 and the same addresses:
//
//     counter 1 127.0.0.1:7001 127.0.0.1:7002 127.0.0.1:7003
//
// Then type "add 5", "get" or "leader" at any of them.

#include <charconv>
#include <cstdint>
#include <iostream>
#include <optional>
#include <string>
#include <string_view>

#include "raft/net/replica.h"

std::optional<std::uint64_t> parse_number(std::string_view text) {
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return number;
}

class Counter : public raft::net::StateMachine {
 public:
  std::string apply(std::string_view command) override {
    const auto amount = parse_number(command);
    if (!amount) return "not a number";
    count_ += *amount;
    return std::to_string(count_);
  }
  std::string query(std::string_view) const override { return std::to_string(count_); }
  std::string snapshot() const override { return std::to_string(count_); }
  bool restore(std::string_view snapshot) override {
    const auto count = parse_number(snapshot);
    if (count) count_ = *count;
    return count.has_value();
  }

 private:
  std::uint64_t count_ = 0;
};

std::string describe(const raft::net::Result& result) {
  if (result) return *result;
  const bool rejected = result.error().kind == raft::net::Error::Kind::rejected;
  return (rejected ? "rejected: " : "outcome unknown: ") + result.error().message;
}

int main(int argc, char** argv) {
  if (argc < 3) {
    std::cerr << "usage: counter ID HOST:PORT...\n";
    return 2;
  }
  raft::net::ReplicaOptions options;
  options.id = parse_number(argv[1]).value_or(0);
  options.directory = "counter-" + std::to_string(options.id);
  for (int i = 2; i < argc; ++i) options.members.emplace(i - 1, argv[i]);

  Counter counter;
  const auto started = raft::net::Replica::start(options, counter);
  if (!started) {
    std::cerr << started.error() << '\n';
    return 1;
  }
  raft::net::Replica& replica = **started;

  for (std::string line; std::getline(std::cin, line);) {
    if (line.starts_with("add ")) {
      std::cout << describe(replica.propose(line.substr(4))) << '\n';
    } else if (line == "get") {
      std::cout << describe(replica.read("")) << '\n';
    } else if (line == "leader") {
      std::cout << replica.status().leader.value_or(0) << '\n';
    } else {
      std::cout << "commands: add NUMBER, get, leader\n";
    }
  }
}
