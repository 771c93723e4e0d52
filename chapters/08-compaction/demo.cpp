// Chapter 8's demo: a file that grows without bound, the snapshots that keep it small, and a
// follower that catches up from one.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>

#include "analysis/rendering/words.h"
#include "sim/plain_host/database.h"
#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_8 {

using namespace demo;
using namespace std::chrono_literals;
using std::to_string;

// ---- Log compaction

Stage busy_cluster(const char* node, std::uint64_t seed) {
  Stage stage =
      led_by_s1({.node = *find_node_type(node), .seed = seed, .entries_per_snapshot = 100});
  stage.add_clients(4, {});
  return stage;
}

std::size_t log_size(const Stage& stage) { return stage.view(S1).log->entries().size(); }

std::size_t file_size(const Stage& stage) {
  return plain_host::disk_of(stage.driver(S1)).size(plain_host::data_file_of(S1));
}

std::string sizes(const Stage& stage) {
  return fmt::format("{:>3} entries, {:>5} bytes", log_size(stage), file_size(stage));
}

void log_compaction(Scene& scene) {
  scene.say(
      "Four clients read and write three keys, and every request adds a log entry. Chapter 7's "
      "server keeps them all. Chapter 8's replaces them with a snapshot, a copy of its key-value "
      "store. Here it does so every 100 entries.");
  scene.ask("There are only three keys. How large do S1's log and file get?");
  Stage without = busy_cluster("plain-storage", scene.seed(8));
  Stage with = busy_cluster("plain-compaction", scene.seed(8));
  Table table{"after", "chapter 7 (no snapshots)", "chapter 8 (snapshots)"};
  std::size_t largest = 0;
  for (int second = 1; second <= 6; ++second) {
    const LogIndex start = with.view(S1).log->start();
    pass_time(without, 1s);
    pass_time(with, 1s);
    table.add({to_string(second) + " s", sizes(without), sizes(with)});
    if (with.view(S1).log->start() > start) table.mark_row("compacted");
    largest = std::max(largest, file_size(with));
  }
  scene.show(table);
  scene.verdict(Finding::costly, without, file_size(without) > 10'000,
                "without snapshots, the file keeps growing");
  require(with, with.view(S1).log->start() > LogIndex{}, "S1 takes a snapshot");
  scene.verdict(Finding::better, with, largest < 4'000,
                "with snapshots, the file stays under 4 kB");
}

// ---- Inside a snapshot

Stage small_cluster(std::uint64_t seed) {
  return led_by_s1(
      {.node = *find_node_type("plain-compaction"), .seed = seed, .entries_per_snapshot = 5});
}

std::string store_text(const KeyValueStore& store) {
  std::string text;
  for (const auto& [key, value] : store.values()) text += fmt::format(" {}={}", key, value);
  return text.empty() ? "no keys" : text.substr(1);
}

// A server that has just restarted has applied no entry, so its store is its snapshot.
std::string snapshot_text(Stage copy, ServerId server) {
  const LogIndex last = copy.view(server).log->start();
  if (last == LogIndex{}) return "none";
  if (copy.running(server)) copy.crash(server);
  copy.restart(server);
  require(copy, copy.running(server) && copy.view(server).log->start() == last,
          to_string(server) + " finds its snapshot after a restart");
  return fmt::format("up to #{}: {}", last.value, store_text(copy.store(server)));
}

std::string log_text(const Stage& stage, ServerId server) {
  const Log& log = *stage.view(server).log;
  std::string text;
  for (LogIndex index = log.first_index(); index <= log.last_index(); index = index.next()) {
    text += fmt::format(" [#{} {}]", index.value, content_of(log[index]));
  }
  return text.empty() ? "empty" : text.substr(1);
}

void inside_a_snapshot(Scene& scene) {
  scene.say(
      "Now the servers take a snapshot every five entries, and we look at S1 after each command. "
      "[#2 x=1] is the entry at index 2. The leader starts with an empty entry, a no-op.");
  scene.ask("We set x three times. What does the snapshot keep?");
  Stage stage = small_cluster(scene.seed(8));
  Table table{"command", "snapshot", "log"};
  for (const char* command : {"x=1", "y=2", "x=3", "x=4", "z=5", "y=6"}) {
    const LogIndex start = stage.view(S1).log->start();
    stage.propose(S1, command);
    settle(stage);
    table.add({command, snapshot_text(stage, S1), log_text(stage, S1)});
    if (stage.view(S1).log->start() > start) table.mark_cell(1, "only the last value of each key");
  }
  scene.show(table);

  const KeyValueStore before = stage.store(S1);
  stage.caption("S1 restarts. It loads its snapshot, and then applies the entries after it.");
  stage.crash(S1);
  stage.restart(S1);
  const auto has_recovered = [&] { return stage.store(S1) == before; };
  scene.verdict(
      Finding::works, stage, advance_until(stage, has_recovered, 10s),
      "after a restart, S1 rebuilds " + store_text(before) + " from its snapshot and log");
}

// ---- InstallSnapshot

void write(Stage& stage, int first, int last) {
  for (int i = first; i <= last; ++i) {
    stage.propose(S1, fmt::format("{}={}", "xyz"[i % 3], i));
    settle(stage);
  }
}

void catch_up(Scene& scene) {
  Stage stage = small_cluster(scene.seed(8));
  write(stage, 1, 2);
  stage.caption("S3 crashes, and misses 13 commands.");
  stage.crash(S3);
  write(stage, 3, 15);
  const LogIndex needed = stage.view(S3).log->last_index().next();
  const LogIndex discarded = stage.view(S1).log->start();
  require(stage, needed <= discarded, "S1 discards the entries that S3 has missed");
  scene.say(
      fmt::format("S3 crashes and misses 13 commands. It needs index {0} next, which the leader "
                  "has discarded. Below, \"rejected #{1}\" means that S3 is missing index {1}.",
                  needed.value, discarded.value));
  Table logs{"", "role", "snapshot", "log"};
  for (const ServerId server : {S1, S3}) {
    logs.add({to_string(server), role_or_crashed(stage, server), snapshot_text(stage, server),
              log_text(stage, server)});
  }
  scene.show(logs);
  scene.ask("S3 restarts. What can the leader send it?");

  stage.caption("S3 restarts, and needs entries that the leader has discarded.");
  const std::size_t seen = stage.trace().events.size();
  stage.restart(S3);
  const auto has_snapshot = [&] { return stage.view(S3).log->start() >= discarded; };
  require(stage, advance_until(stage, has_snapshot, 1s), "S3 gets the snapshot within a second");
  const std::string size = fmt::format("{} bytes", stage.view(S1).snapshot->size);
  scene.show_messages(stage, seen, size, "the whole state, in one message");
  const auto has_caught_up = [&] { return stage.applied(S3) == stage.applied(S1); };
  require(stage, advance_until(stage, has_caught_up, 1s), "S3 catches up within a second");
  scene.verdict(
      Finding::works, stage, stage.store(S3) == stage.store(S1),
      "S3 then gets the rest of the log, and has S1's state: " + store_text(stage.store(S1)));
}

}  // namespace chapter_8

int demo_compaction(Telling& tell) {
  using namespace chapter_8;
  return play(tell, "3a",
              {{"Log compaction", log_compaction},
               {"Inside a snapshot", inside_a_snapshot},
               {"Catching up from a snapshot", catch_up}});
}

}  // namespace raft
