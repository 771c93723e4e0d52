#pragma once
/// @file
/// A scripted cluster of ReplicaCore, with simulated disks and a network that takes one tick.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/random.h"
#include "raft/replica/machine_runner.h"
#include "raft/replica/replica_core.h"
#include "raft/replica/replica_membership.h"
#include "raft/storage/simulated_disk.h"
#include "raft/testing/view_writer.h"

namespace raft::net::replica_cluster {

/// Records its commands. Both apply() and query() return their number.
struct Journal : StateMachine {
  std::vector<std::string> commands;
  bool can_restore = true;
  std::size_t result_padding = 0;

  std::string apply(std::string_view command) override {
    commands.emplace_back(command);
    return std::to_string(commands.size()) + std::string(result_padding, ' ');
  }
  std::string query(std::string_view) const override { return std::to_string(commands.size()); }
  std::string snapshot() const override {
    std::string bytes;
    for (const std::string& command : commands) bytes += command + "\n";
    return bytes;
  }
  bool restore(std::string_view bytes) override {
    commands.clear();
    std::istringstream lines{std::string(bytes)};
    for (std::string line; std::getline(lines, line);) commands.push_back(line);
    return can_restore;
  }
};

inline std::string host_of(ReplicaId id) { return "replica-" + std::to_string(id); }
inline std::string address_of(ReplicaId id) { return host_of(id) + ":1"; }

/// Each process has the number of its replica, except for copies.
class Cluster {
 public:
  struct Process {
    ReplicaId id = 0;
    storage::SimulatedDisk disk;
    coordination::DirectoryRecords records;
    std::string address;
    Members listed;
    std::string certificate;  ///< empty: one for the host of its address
    Journal journal;
    std::optional<ReplicaCore> core;
    std::optional<MachineRunner> runner;
    ViewWriter views;
    Routes peers;
    std::map<ReplicaId, std::string> rejected_by;  ///< the reasons of the latest handshakes
    std::vector<std::string> logged;
    std::set<std::size_t> calls;
  };

  explicit Cluster(ReplicaId size = 3) : Cluster(size, size) {}
  /// Starts only the first `started` founders.
  Cluster(ReplicaId size, ReplicaId started) {
    for (ReplicaId id = 1; id <= size; ++id) founders_[id] = address_of(id);
    for (ReplicaId id = 1; id <= started; ++id) start(id);
  }

  /// A replica that is not a founder joins.
  void start(ReplicaId number) {
    Process& process = processes[number];
    if (process.id == 0) process.id = number;
    const ReplicaId id = process.id;
    process.journal = {};
    if (process.address.empty()) process.address = address_of(id);
    if (process.records.numbers.empty()) process.records.numbers.set(member_of(id), random.next());
    const auto store = [&process](const coordination::DirectoryRecords& records) {
      process.records = records;
      return std::expected<void, std::string>();
    };
    const ReplicaCore::Settings settings{
        .log = {.owner = {1, id}, .segment_size = 4096, .salt = random.next()},
        .initial = founders_.contains(id) ? *to_configuration(founders_) : Configuration{},
        .timing = {10, 20, 2},
        .request_timeout = 100,
        .membership_timeout = 300,
        .entries_per_snapshot = 8,
        .entries_kept = 2,
        .address = process.address,
        .listed = process.listed,
        .directory = "the directory",
        .admission = {process.records, static_cast<std::uint32_t>(random.next()), store}};
    process.core.emplace(ReplicaCore::start(settings, process.disk).value());
    process.runner.emplace(process.journal, process.disk, Pacing{});
    process.views = {};
    if (const auto snapshot = process.core->initial_snapshot()) {
      EXPECT_EQ(process.runner->restore(*snapshot), std::nullopt);
    }
  }

  void crash(ReplicaId number) {
    Process& process = processes.at(number);
    process.core.reset();
    process.peers.clear();
    process.rejected_by.clear();
    process.disk.crash(random);
    std::erase_if(packets_, [&](const Packet& packet) { return packet.to == number; });
    for (const std::size_t call : std::exchange(process.calls, {})) {
      calls[call] = std::unexpected(Error{Error::Kind::unknown, "crashed"});
    }
  }

  void restart_at(ReplicaId number, std::string address) {
    crash(number);
    processes.at(number).address = std::move(address);
    start(number);
  }

  /// Starts the process `number` on a copy of the directory of `original`.
  void start_copy(ReplicaId original, ReplicaId number) {
    Process& copy = processes[number];
    copy.id = original;
    copy.disk = processes.at(original).disk;
    copy.records = processes.at(original).records;
    restart_at(number, address_of(number));
  }

  std::size_t submit(ReplicaId at, const Request& request) {
    Process& process = processes.at(at);
    const std::size_t number = calls.size();
    calls.emplace_back();
    process.calls.insert(number);
    Call call{request, [this, &process, number](Result result) {
                EXPECT_EQ(process.calls.erase(number), 1U);
                calls[number] = std::move(result);
              }};
    process.core->submit(call);
    return number;
  }
  Result wait(std::size_t call) {
    for (int i = 0; i < 400 && !calls[call]; ++i) run(1);
    return calls[call].value();
  }
  Result call(ReplicaId at, const Request& request) { return wait(submit(at, request)); }

  void run(int ticks) {
    for (int i = 0; i < ticks; ++i) {
      for (const Packet& packet : std::exchange(packets_, {})) deliver(packet);
      for (auto& [number, process] : processes) {
        if (process.core) step(number, process);
      }
    }
  }

  ReplicaStatus status(ReplicaId number) const { return processes.at(number).core->status(); }
  ReplicaId leader(ReplicaId according_to = 1) {
    EXPECT_TRUE(call(according_to, {Request::Kind::read}));
    return status(according_to).leader.value();
  }

  Random random{1};
  std::map<ReplicaId, Process> processes;
  std::vector<std::optional<Result>> calls;
  std::set<ReplicaId> isolated;  ///< unnoticed by the transport
  ReplicaId hung_disk = 0;
  bool authenticates = false;
  bool handshakes = true;  ///< otherwise frames arrive on old connections

 private:
  struct Packet {
    ReplicaId from;
    ReplicaId to;
    ReplicaCore::Peer sender;
    std::string frame;  // empty: only the handshake
  };

  bool running(ReplicaId number) const {
    return processes.contains(number) && processes.at(number).core;
  }

  // The process that answers when `dialer` tries its addresses for that replica.
  std::optional<ReplicaId> dial(const Process& dialer, ReplicaId id) const {
    if (!dialer.peers.contains(id)) return std::nullopt;
    for (const std::string& address : dialer.peers.at(id)) {
      for (const auto& [number, process] : processes) {
        if (process.core && process.id == id && process.address == address) return number;
      }
    }
    return std::nullopt;
  }

  ReplicaCore::Peer introduce(const Process& process, ReplicaId to) const {
    ReplicaCore::Peer peer{process.id, process.address, process.core->announcement_for(to)};
    const std::string host = process.address.substr(0, process.address.find(':'));
    if (authenticates) {
      peer.certificate_names.emplace(1, process.certificate.empty() ? host : process.certificate);
    }
    return peer;
  }

  bool shake_hands(const Packet& packet) {
    const Process& receiver = processes.at(packet.to);
    const auto admitted = processes.at(packet.to).core->admit(packet.sender);
    if (running(packet.from)) {
      auto& rejected_by = processes.at(packet.from).rejected_by;
      rejected_by.erase(receiver.id);
      if (!admitted) rejected_by[receiver.id] = admitted.error();
    }
    return admitted.has_value();
  }

  void deliver(const Packet& packet) {
    if (isolated.contains(packet.from) || isolated.contains(packet.to)) return;
    if (!running(packet.to) || (handshakes && !shake_hands(packet))) return;
    ReplicaCore& core = *processes.at(packet.to).core;
    EXPECT_TRUE(packet.frame.empty() || core.receive(packet.sender.id, packet.frame));
  }

  void report_connections(Process& process) const {
    for (const ReplicaId peer : std::views::keys(process.peers)) {
      if (!dial(process, peer)) {
        process.core->disconnected(peer);
      } else if (process.rejected_by.contains(peer)) {
        process.core->disconnected(peer, process.rejected_by.at(peer));
      } else {
        process.core->connected(peer, coordination::starts_version);
      }
    }
  }

  void step(ReplicaId number, Process& process) {
    ReplicaCore& core = *process.core;
    report_connections(process);
    if (number != hung_disk) {
      while (const auto completion = process.disk.perform_next()) core.completed(*completion);
    }
    core.tick();
    MachineRunner& runner = *process.runner;
    core.proceed();
    for (MachineWork work; core.take_work(work); core.proceed()) {
      runner.run(work);
      core.finish_work(work);
    }
    while (process.views.poll(core, runner)) core.proceed();
    ReplicaCore::Outputs out = std::exchange(core.outputs(), {});
    out.frames.insert(out.frames.end(), out.responses.begin(), out.responses.end());
    if (out.peers) process.peers = *out.peers;
    process.disk.ask(out.disk);
    process.logged.insert(process.logged.end(), out.log.begin(), out.log.end());
    for (const ReplicaId peer : std::views::keys(process.peers)) out.frames.emplace_back(peer, "");
    for (auto& [to, frame] : out.frames) {
      if (const auto receiver = dial(process, to)) {
        packets_.push_back({number, *receiver, introduce(process, to), std::move(frame)});
      }
    }
  }

  Members founders_;
  std::vector<Packet> packets_;
};

inline Request command(std::string bytes) {
  return {.kind = Request::Kind::propose, .bytes = std::move(bytes)};
}
inline Request add(ReplicaId id, std::string address) {
  return {Request::Kind::add_member, id, std::move(address)};
}
inline Request add(ReplicaId id) { return add(id, address_of(id)); }
inline Request remove(ReplicaId id) { return {Request::Kind::remove_member, id}; }

/// The reason, or else "applied" or "unknown".
inline std::string rejection(const Result& result) {
  if (result) return "applied";
  return result.error().kind == Error::Kind::rejected ? result.error().message : "unknown";
}

}  // namespace raft::net::replica_cluster
