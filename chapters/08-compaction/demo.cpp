// Chapter 8 as a program: a log that only grows, the snapshot that takes its place, and a server
// that was away for too long.

#include <fmt/format.h>

#include <array>
#include <string>

#include "background/key_value_image.h"
#include "cli/console/telling.h"
#include "simulation/catalogue.h"
#include "simulation/stage.h"

namespace raft {
namespace chapter_8 {

using namespace std::chrono_literals;

constexpr ServerId S1{1}, S3{3};

// What a server has in its log, and what it has in its table, in bytes.
std::uint64_t in_the_log(const Stage& stage, ServerId server) {
  std::uint64_t bytes = 0;
  const View view = stage.view(server);
  for (const Entry& entry : view.log->entries()) bytes += entry.command.bytes().size();
  return bytes;
}
std::uint64_t in_the_table(const Stage& stage, ServerId server) {
  return ImageOf<KeyValueStore>(stage.store(server)).size();
}

Stage after_a_minute_of_writing(const char* node, std::uint64_t seed) {
  Stage stage({.node = *find_node_type(node),
               .servers = 3,
               .seed = seed,
               .entries_per_snapshot = 1000,
               .entries_kept = 100,
               .record = false});
  stage.add_clients(4, {});
  stage.run_for(60s);
  stage.stop_clients();
  stage.run_for(1s);
  return stage;
}

void a_minute(Telling& tell) {
  tell.heading("One minute");
  tell.say("Four clients read and write three keys for a minute.");
  std::string table =
      fmt::format("{:<14}{:>7}{:>13}{:>14}\n", "", "entries", "in the log", "in the table");
  std::array<std::uint64_t, 2> logs{};
  for (const bool compacts : {false, true}) {
    const Stage stage =
        after_a_minute_of_writing(compacts ? "compaction" : "storage", tell.seed(8));
    logs[compacts] = in_the_log(stage, S1);
    table +=
        fmt::format("{:<14}{:>7}{:>7} bytes{:>8} bytes\n", compacts ? "with snapshots" : "without",
                    stage.view(S1).log->entries().size(), logs[compacts], in_the_table(stage, S1));
  }
  tell.picture(table);
  tell.claim(logs[true] * 4 < logs[false], "the log no longer grows with the time that has passed");
}

// By hand, so that the reader can follow each message.
Stage with_a_snapshot(Telling& tell) {
  Stage stage({.node = *find_node_type("compaction"),
               .title = "Chapter 8: compaction",
               .servers = 3,
               .seed = tell.seed(8),
               .entries_per_snapshot = 5,
               .entries_kept = 1,
               .bytes_per_piece = 8});
  stage.time_out(S1);
  stage.deliver_all();
  return stage;
}

void write(Stage& stage, int from, int to) {
  for (int i = from; i <= to; ++i) {
    stage.propose(S1, fmt::format("{}={}", "xyz"[i % 3], i));
    stage.deliver_all();
  }
}

int away_for_too_long(Telling& tell) {
  Stage stage = with_a_snapshot(tell);
  tell.about(stage);
  tell.heading("Away for too long");
  tell.say(
      "S3 stops. The others execute eleven commands and make snapshots, and the beginning of "
      "their logs is gone. Then S3 comes back, and needs it.");
  write(stage, 1, 3);
  stage.crash(S3);
  write(stage, 4, 14);
  tell.skip(stage);
  stage.restart(S3);
  stage.run_for(200ms);
  tell.show(stage);
  tell.show_servers(stage);
  tell.claim(stage.store(S3) == stage.store(S1),
             "S3 has the state without the commands that led to it");
  return tell.end(stage);
}

}  // namespace chapter_8

int demo_compaction(Telling& tell) {
  using namespace chapter_8;
  a_minute(tell);
  return away_for_too_long(tell);
}

}  // namespace raft
