/// @file
/// How the costs of the plain database grow: with the length of the log, and with the number of
/// commands that are in flight when a message is lost.

#include <benchmark/benchmark.h>

#include <cstddef>
#include <ctime>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "bench/stopwatch.h"
#include "raft/core/ensure.h"
#include "sim/plain_host/plain_network.h"
#include "sim/plain_host/switchable/performance.h"
#include "sim/plain_host/switchable/storage.h"

namespace raft::bench {
namespace {

// The kernel's work for a record doesn't depend on the program, and would only add noise.
struct DiscardingDisk : plain_storage::Disk {
  std::optional<std::string> read(const std::string& /*name*/) override { return std::nullopt; }
  void create(const std::string& /*name*/) override {}
  void write(const std::string& bytes) override { benchmark::DoNotOptimize(bytes.data()); }
  void sync() override {}
  void rename(const std::string& /*name*/) override {}
  void sync_directory() override {}
};

// Three servers of chapter 7, with every step of server.cpp's loop except the system calls.
class StorageCluster {
 public:
  explicit StorageCluster(std::size_t entries) {
    for (unsigned id = 1; id <= 3; ++id) {
      const plain_storage::Server raft(id, {1, 2, 3}, id, {.max_entries_per_message = 64});
      machines_.push_back({.replica = {raft}, .storage = {&disk_, "data"}});
    }
    leader().replica.raft.start_election();
    end_turn(leader());
    deliver_all();
    while (leader().replica.raft.last_index() < entries) write();
  }

  // From the client's request to its response.
  void write() {
    const std::size_t before = responses_;
    leader().replica.handle_line(1, "x=1");
    end_turn(leader());
    deliver_all();
    ensure(responses_ == before + 1, "one response for each write");
  }

 private:
  struct Machine {
    plain_storage::Replica replica;
    plain_storage::Storage storage;
  };

  Machine& leader() { return machines_[0]; }

  void end_turn(Machine& machine) {
    machine.replica.raft.tick();
    machine.storage.save(machine.replica.raft);
    for (const auto& message : std::exchange(machine.replica.raft.outbox, {})) {
      in_flight_.emplace_back(message.to, plain_storage::encode(message));
    }
    machine.replica.apply();
    responses_ += std::exchange(machine.replica.responses, {}).size();
    benchmark::DoNotOptimize(machine.replica.status());
  }

  void deliver_all() {
    while (!in_flight_.empty()) {
      const auto [to, line] = std::move(in_flight_.front());
      in_flight_.pop_front();
      machines_[to - 1].replica.handle_line(0, line);
      end_turn(machines_[to - 1]);
    }
  }

  DiscardingDisk disk_;
  std::vector<Machine> machines_;
  std::deque<std::pair<unsigned, std::string>> in_flight_;
  std::size_t responses_ = 0;
};

double cpu_seconds_per_write(StorageCluster& cluster) {
  constexpr int writes = 50;
  const std::clock_t begin = std::clock();
  for (int i = 0; i < writes; ++i) cluster.write();
  return static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC / writes;
}

// Two clusters take turns, and each log grows by 250 entries while we measure.
void plain_write_cost(benchmark::State& state) {
  std::vector<double> with_short_log;
  std::vector<double> with_long_log;
  while (state.KeepRunning()) {
    StorageCluster short_log(1'000);
    StorageCluster long_log(10'000);
    for (int turn = 0; turn < 5; ++turn) {
      with_short_log.push_back(cpu_seconds_per_write(short_log));
      with_long_log.push_back(cpu_seconds_per_write(long_log));
    }
  }
  state.counters["us/write at 1000"] = median(with_short_log) * 1e6;
  state.counters["us/write at 10000"] = median(with_long_log) * 1e6;
  state.counters["ratio"] = median(with_long_log) / median(with_short_log);
}
BENCHMARK(plain_write_cost)->Iterations(7)->Unit(benchmark::kMillisecond);

// Chapter 13's leader. Without the loss, it would send each entry once.
void plain_lost_message(benchmark::State& state) {
  const auto in_flight = static_cast<std::size_t>(state.range(0));
  const std::size_t commands = 2 * in_flight;  // as many again arrive during the repair
  std::size_t sent = 0;
  while (state.KeepRunning()) {
    plain_raft_test::PlainNetwork<plain_performance::Server> network;
    sent = network.entries_sent_with_one_loss(in_flight);
    ensure(network.servers.at(2).last_index() == 1 + commands, "a follower that has caught up");
  }
  const auto resent = static_cast<double>(sent - commands);
  state.counters["entries resent"] = resent;
  state.counters["resent/in flight"] = resent / static_cast<double>(in_flight);
}
BENCHMARK(plain_lost_message)->ArgName("in_flight")->Arg(15)->Arg(60)->Arg(240)->Iterations(1);

}  // namespace
}  // namespace raft::bench
