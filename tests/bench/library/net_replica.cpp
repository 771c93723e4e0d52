// A replica of raft::net for compare.py. It calls propose() once for each command.

#include <atomic>
#include <cstdint>
#include <iostream>
#include <latch>
#include <string>
#include <string_view>

#include "raft/net/replica.h"
#include "workload.h"

namespace library_bench {
namespace {

class CommandCounter : public raft::net::StateMachine {
 public:
  std::string apply(std::string_view) override {
    ++count_;
    return {};
  }
  std::string query(std::string_view) const override { return snapshot(); }
  std::string snapshot() const override { return std::to_string(count_); }
  bool restore(std::string_view snapshot) override {
    count_ = std::stoull(std::string(snapshot));
    return true;
  }

 private:
  std::uint64_t count_ = 0;
};

/// The clients of one run, each with one command in flight.
class Clients {
 public:
  Clients(raft::net::Replica& replica, const Run& run)
      : replica_(replica), run_(run), active_(run.in_flight()) {}

  /// Returns the number of completed commands, or 0 if one failed.
  std::uint64_t write_until_expired() {
    for (std::uint32_t client = 0; client < run_.in_flight(); ++client) write();
    active_.wait();
    return failed_ ? 0 : completed_.load();
  }

 private:
  void write() {
    replica_.propose(std::string(command_bytes, 'x'), [this](const raft::net::Result& result) {
      if (result) {
        ++completed_;
      } else {
        failed_ = true;
      }
      if (failed_ || run_.expired()) {
        active_.count_down();
      } else {
        write();
      }
    });
  }

  raft::net::Replica& replica_;
  Run run_;
  std::latch active_;
  std::atomic<std::uint64_t> completed_ = 0;
  std::atomic<bool> failed_ = false;
};

}  // namespace
}  // namespace library_bench

int main(int argc, char** argv) {
  using namespace library_bench;
  if (argc != argument_count) {
    std::cerr << "Run ./learn bench library, which starts this program.\n";
    return 2;
  }
  const raft::net::ReplicaOptions options{.id = std::stoull(argv[1]),
                                          .members = {{1, argv[3]}, {2, argv[4]}, {3, argv[5]}},
                                          .directory = argv[2],
                                          .entries_per_snapshot = entries_per_snapshot};
  CommandCounter counter;
  const auto started = raft::net::Replica::start(options, counter);
  if (!started) {
    std::cerr << started.error() << '\n';
    return 1;
  }
  raft::net::Replica& replica = **started;
  while (const auto run = Run::read()) {
    const bool leader = replica.status().leader == options.id;
    run->report(leader ? Clients(replica, *run).write_until_expired() : 0);
  }
}
