// Chapter 7's demo: the cost of rewriting the state file, and the write-ahead log that replaces it.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/text/lines.h"
#include "raft/core/random.h"
#include "raft/storage/simulated_disk.h"
#include "sim/plain_host/database.h"
#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_7 {

using namespace demo;
using namespace std::chrono_literals;
using plain_host::data_file_of;
using plain_host::disk_of;
using std::to_string;

std::string booking(std::size_t seat) { return fmt::format("book {:04} Ada", seat); }

void book(Stage& stage, std::size_t seat) {
  const LogIndex before = stage.applied(S1);
  stage.propose(S1, booking(seat));
  settle(stage);
  require(stage, stage.applied(S1) > before, "S1 commits each booking");
}

std::string file_of(const Stage& stage, ServerId server) {
  plain_host::DatabaseDisk disk = disk_of(stage.driver(server));
  return disk.read(data_file_of(server)).value_or("");
}

// Leaves out all but the last entry of a long record. It cuts only between entries, so that an
// intact record doesn't look torn.
std::string shortened(std::string_view record) {
  constexpr std::size_t width = 55;
  const std::size_t first = record.find(" entry "), last = record.rfind(" entry ");
  if (record.size() <= width || first == last) return std::string(record);
  return fmt::format("{} [...]{}", record.substr(0, first), record.substr(last));
}

// Puts a question mark for each byte that can't be printed.
std::string printable(std::string text) {
  for (char& byte : text) {
    if (byte < ' ' || byte > '~') byte = '?';
  }
  return text;
}

// A few lines of a file, up to the one with the note. Lines are numbered from 1.
Table records_up_to(std::string_view file, std::size_t last, std::string_view note) {
  const std::vector<std::string_view> lines = lines_of(file);
  Table table{"line", "checksum and payload"};
  for (std::size_t line = last > 2 ? last - 2 : 1; line <= std::min(last, lines.size()); ++line) {
    table.add({to_string(line), printable(shortened(lines[line - 1]))});
  }
  table.mark_row(note);
  return table;
}

// ---- The cost of a save

// Element n is the number of bytes that the leader wrote for the first n bookings.
std::vector<std::uint64_t> book_1000_seats(Stage& stage) {
  const std::uint64_t before = disk_of(stage.driver(S1)).bytes_written();
  std::vector<std::uint64_t> totals = {0};
  for (std::size_t seat = 1; seat <= 1000; ++seat) {
    book(stage, seat);
    totals.push_back(disk_of(stage.driver(S1)).bytes_written() - before);
  }
  return totals;
}

void cost_of_a_save(Scene& scene) {
  scene.say(
      "Chapter 6's server rewrites its whole state file for each new entry. Chapter 7's appends "
      "one record to a write-ahead log (WAL). We make 1,000 bookings, one at a time.");
  scene.ask("How many bytes does the leader write for the last one?");
  Stage rewriting = led_by_s1({.node = *find_node_type("plain-cluster")});
  Stage appending = led_by_s1({.node = *find_node_type("plain-storage")});
  const auto file = book_1000_seats(rewriting), wal = book_1000_seats(appending);
  Table table{"bytes written for", "chapter 6 (rewrite)", "chapter 7 (WAL)"};
  for (const std::size_t n : {1u, 10u, 100u, 1000u}) {
    table.add({"booking " + to_string(n), to_string(file[n] - file[n - 1]),
               to_string(wal[n] - wal[n - 1])});
  }
  table.add({"all bookings", to_string(file.back()), to_string(wal.back())});
  table.mark_cell(1, "grows with the square of the log's length");
  scene.show(table);
  scene.verdict(Finding::costly, rewriting, file[1000] > 3 * file[500],
                "each rewrite saves all the earlier bookings again");
  scene.verdict(Finding::better, appending, wal.back() > 0 && wal.back() * 100 < file.back(),
                "the WAL saves the bookings with less than 1% of the bytes");
}

// ---- Five ways to replace a file

using Operations = std::vector<storage::DiskWork>;

struct Method {
  const char* name;
  Operations operations;
};

// The plain Disk cannot overwrite a file in place, so these run on the library's simulated disk.
std::vector<Method> methods_to_save(const std::string& state) {
  using namespace storage;
  const Write overwrite{"state", 0, state};
  const Create create{"new", state.size()};
  const Write write{"new", 0, state};
  const Rename rename{"new", "state"};
  return {{"overwrite", {overwrite}},
          {"overwrite, sync", {overwrite, Sync{"state"}}},
          {"new file, rename", {create, write, rename}},
          {"new file, sync, rename", {create, write, Sync{"new"}, rename}},
          {"new file, sync, rename, sync directory",
           {create, write, Sync{"new"}, rename, SyncDirectory{}}}};
}

// What the file contains if the power fails after `operations`.
std::string after_power_failure(const std::string& old_state,
                                std::span<const storage::DiskWork> operations, Random& random) {
  Operations all = methods_to_save(old_state).back().operations;
  all.insert(all.end(), operations.begin(), operations.end());
  storage::SimulatedDisk disk;
  for (const storage::DiskWork& work : all) {
    const storage::DiskOperation operation{.number = 1, .work = work};
    disk.ask({&operation, 1});
    disk.perform_next();
  }
  disk.crash(random);
  return disk.read("state", 0, disk.size("state").value_or(0)).value_or("");
}

void replace_a_file(Scene& scene) {
  scene.say(
      "Until a sync, a power failure may keep or lose each 512-byte sector and each file name. We "
      "try five ways to replace a three-sector file, and cut the power before, between and after "
      "the operations, 200 times at each point. A save is lost if it completed but the old file "
      "came back, and corrupt if the file is neither version.");
  scene.ask("Is it enough to write a new file, sync it and rename it?");
  const std::string old_state(3 * storage::sector_size, 'o');
  const std::string new_state(3 * storage::sector_size, 'n');
  Random random(scene.seed(7));
  Table table{"method", "lost", "corrupt"};
  std::vector<bool> safe;
  for (const auto& [name, operations] : methods_to_save(new_state)) {
    int lost = 0, corrupt = 0;
    for (std::size_t done = 0; done <= operations.size(); ++done) {
      for (int trial = 0; trial < 200; ++trial) {
        const auto found =
            after_power_failure(old_state, std::span(operations).first(done), random);
        lost += found == old_state && done == operations.size();
        corrupt += found != old_state && found != new_state;
      }
    }
    table.add({name, to_string(lost), to_string(corrupt)});
    if (lost > 0 && corrupt == 0) table.mark_row("the rename is undone");
    safe.push_back(lost + corrupt == 0);
  }
  scene.show(table);
  scene.verdict(Finding::broken, Trace{}, std::count(safe.begin(), safe.end() - 1, true) == 0,
                "the first four methods lose or corrupt the file");
  scene.verdict(Finding::safe, Trace{}, safe.back(),
                "the last, which is chapter 6's replace_file, never does");
}

// ---- Power failures

struct Outcome {
  std::size_t torn_files = 0;
  std::size_t confirmed = 0;
  std::size_t recovered = 0;      // of the confirmed bookings
  std::string torn_file = {};     // one example
  std::optional<Stage> run = {};  // the first that lost a booking, or else the example's

  std::size_t lost() const { return confirmed - recovered; }
};

Stage book_until_the_power_fails(const NodeType* node, Random& random) {
  Stage stage = led_by_s1({.node = node,
                           .seed = random.between(1, 1'000'000),
                           .disk = {.sync_min = 4ms, .sync_max = 6ms, .tears = true},
                           .check_invariants = false});  // they would end a run that loses data
  for (auto seat = random.between(40, 80); seat > 0; --seat) {
    stage.propose_now(S1, booking(seat));
    pass_time(stage, 1ms);
  }
  stage.caption("All three servers lose power, and restart.");
  for (const ServerId server : stage.servers()) stage.crash(server);
  return stage;
}

void recover(Stage stage, Outcome& outcome) {
  const KeyValueStore confirmed = stage.store(S1);
  const bool had_example = !outcome.torn_file.empty();
  const bool had_loss = outcome.lost() > 0;
  for (const ServerId server : stage.servers()) {
    const std::string file = file_of(stage, server);
    const bool cut_short = !file.ends_with('\n'), has_zeros = file.contains('\0');
    outcome.torn_files += cut_short || has_zeros;
    if (cut_short && !has_zeros && !had_example) outcome.torn_file = file;
    stage.restart(server);
    require(stage, stage.running(server) || !stage.setup().node->without.empty(),
            "every server restarts after a power failure");
  }
  const auto has_recovered = [&] {
    const auto leader = stage.leader();
    return leader && stage.applied(*leader) == stage.view(*leader).log->last_index();
  };
  outcome.confirmed += confirmed.values().size();
  if (advance_until(stage, has_recovered, 5s)) {
    for (const auto& [seat, owner] : confirmed.values()) {
      outcome.recovered += stage.store(*stage.leader()).get(seat) == owner;
    }
  }
  const bool has_loss = outcome.lost() > 0;
  if (!had_loss && (has_loss || !had_example)) outcome.run.emplace(std::move(stage));
}

void power_failures(Scene& scene) {
  scene.say(
      "A booking arrives every millisecond, until all three servers lose power at a random moment. "
      "A file is torn if only part of a record reached the disk. We restart the servers, and ask "
      "the new leader for the confirmed bookings.");
  scene.ask("Does a torn file mean a lost booking?");
  Table table{"", "torn files", "confirmed", "lost"};
  const auto measure = [&](const char* label, const char* disabled_rule) {
    Random random(scene.seed(7));
    Outcome outcome;
    const NodeType* node = *find_node_type("plain-storage", disabled_rule);
    for (int run = 0; run < 20; ++run) recover(book_until_the_power_fails(node, random), outcome);
    table.add({label, to_string(outcome.torn_files), to_string(outcome.confirmed),
               to_string(outcome.lost())});
    if (outcome.lost() > 0) table.mark_row("confirmed, but not on disk");
    return outcome;
  };
  const Outcome unsynced = measure("append, no sync", "sync-record");
  const Outcome synced = measure("append and sync", "");
  if (const std::string& file = synced.torn_file; !file.empty()) {
    scene.show(records_up_to(file, lines_of(file).size(), "torn here"),
               "The end of one file, with [...] for a record's earlier entries");
  }
  scene.show(table,
             unsynced.confirmed > synced.confirmed
                 ? "The totals of 20 runs. With the wait for a sync, fewer bookings are confirmed"
                 : "The totals of 20 runs");
  scene.verdict(Finding::broken, *unsynced.run, unsynced.lost() > 0,
                fmt::format("without the sync, {} confirmed bookings are lost", unsynced.lost()));
  scene.verdict(Finding::safe, *synced.run, synced.confirmed > 0 && synced.lost() == 0,
                "with the sync, every confirmed booking survives");
}

// ---- Corruption

Stage restart_with_a_flipped_bit(Scene& scene) {
  Stage stage = led_by_s1({.node = *find_node_type("plain-storage"), .seed = scene.seed(7)});
  for (std::size_t seat = 1; seat <= 40; ++seat) book(stage, seat);
  stage.caption("We stop S2, flip one bit in its file, and start it again.");
  stage.crash(S2);
  const std::string intact = file_of(stage, S2);
  require(stage, stage.rot_disk(S2), "S2 has synced its file");
  const std::string corrupt = file_of(stage, S2);
  const auto flipped = std::ranges::mismatch(intact, corrupt).in1;
  const auto line = static_cast<std::size_t>(std::count(intact.begin(), flipped, '\n')) + 1;
  scene.show(records_up_to(corrupt, line, "one bad bit"), "S2's file");
  stage.restart(S2);
  return stage;
}

void corruption(Scene& scene) {
  scene.say(
      "Every record has a checksum. After 40 bookings, we stop S2, flip one bit in its file, and "
      "start it again.");
  scene.ask("Should S2 discard the bad record, as it would a torn one?");
  Stage stage = restart_with_a_flipped_bit(scene);
  require(stage, !stage.running(S2), "S2 refuses to start");
  scene.say("S2 reports: " + stage.why_stopped(S2));
  book(stage, 41);
  scene.verdict(Finding::safe, stage, stage.store(S1).values().size() == 41,
                "S2 stops instead of forgetting synced entries, and the others go on");
}

}  // namespace chapter_7

int demo_storage(Telling& tell) {
  using namespace chapter_7;
  return play(tell, "4a",
              {{"The cost of rewriting the file", cost_of_a_save},
               {"Replacing a file atomically", replace_a_file},
               {"Torn writes", power_failures},
               {"Corruption", corruption}});
}

}  // namespace raft
