#pragma once
/// @file
/// One ServerCore on a simulated disk, for tests that play its peers and its state machine.

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/core/checksum.h"
#include "raft/node/raft.h"
#include "raft/server/server_core.h"
#include "raft/storage/simulated_disk.h"

namespace raft {

class CoreDriver {
 public:
  /// S1, which is the only voter, and has applied its first entry.
  static CoreDriver leader(Setup setup = {}) {
    setup.voters = ServerSet::first(1);
    CoreDriver driver(setup);
    driver->handle(ElectionTimeout{});
    driver.settle();
    driver.applied(driver->applicable_index());
    return driver;
  }
  /// S2 of three.
  static CoreDriver follower() { return CoreDriver({.me = {2}, .voters = ServerSet::first(3)}); }

  ServerCore<Raft>* operator->() { return &core_; }

  void proceed() {
    core_.proceed(out);
    for (const storage::DiskOperation& operation : out.disk) {
      if (std::holds_alternative<storage::Sync>(operation.work)) ++syncs;
    }
    disk.ask(out.disk);
    out.disk.clear();
  }
  /// Completes one disk operation, if there is one.
  bool disk_step() {
    const auto completion = disk.perform_next();
    if (!completion) return false;
    core_.completed(*completion);
    proceed();
    return true;
  }
  void settle() {
    proceed();
    while (disk_step()) {
    }
  }
  void applied(LogIndex last) { core_.applied(last, out); }

  /// Commits `count` commands without applying them, and returns the index of the last.
  LogIndex commit(std::size_t count) {
    EXPECT_TRUE(core_.propose(std::vector(count, Command("command"))));
    settle();
    return core_.applicable_index();
  }
  void write(std::string_view chunk) {
    core_.write_snapshot(chunk);
    settle();
  }
  void snapshot(LogIndex last, std::string_view state, std::optional<std::uint64_t> size,
                std::size_t chunk_bytes = 300) {
    ASSERT_TRUE(core_.begin_snapshot(last, size));
    for (std::size_t at = 0; at < state.size(); at += chunk_bytes) {
      write(state.substr(at, chunk_bytes));
    }
    write("");
  }

  /// The last indexes of the snapshots on the disk.
  std::vector<LogIndex> snapshot_files() const {
    std::vector<LogIndex> found;
    const std::vector<std::string> names = disk.list().value();
    for (const std::string& name : names) {
      if (const auto last = storage::snapshot_index(name)) found.push_back(*last);
    }
    return found;
  }
  std::string snapshot_file(LogIndex last) const {
    const std::string name = storage::snapshot_name(last);
    return disk.read(name, 0, disk.size(name).value()).value();
  }
  /// The state that a restart would restore.
  std::string recovered_state() const {
    std::string state;
    const auto add = [&](std::string_view chunk) { state += chunk; };
    EXPECT_TRUE(ServerCore<Raft>::start(Raft(setup_), setup_, disk, log_settings, add));
    return state;
  }

  storage::SimulatedDisk disk;
  CoreOutputs out;
  std::uint64_t syncs = 0;

 private:
  static constexpr storage::LogSettings log_settings{{1, 1}, 16 * storage::sector_size};

  explicit CoreDriver(const Setup& setup)
      : setup_(setup),
        core_(ServerCore<Raft>::start(Raft(setup), setup, disk, log_settings, {}).value()) {
    settle();
  }

  Setup setup_;
  ServerCore<Raft> core_;
};

inline std::string state_of_size(std::size_t size) {
  std::string state(size, '\0');
  for (std::size_t i = 0; i < size; i += 7) state[i] = static_cast<char>(1 + i % 101);
  return state;
}

inline Snapshot leaders_snapshot(std::string_view state) {
  return {.last = {Term{5}, LogIndex{100}},
          .members = encode(Configuration{.voters = ServerSet::first(3)}),
          .size = state.size(),
          .checksum = crc32c(state)};
}

/// From S1 to S2.
inline Message chunk_of(const Snapshot& snapshot, std::string_view state, std::uint64_t offset,
                        std::uint64_t size) {
  const InstallSnapshot chunk{snapshot, offset, std::string(state.substr(offset, size))};
  return {.from = {1}, .to = {2}, .term = snapshot.last.term, .body = chunk};
}

}  // namespace raft
