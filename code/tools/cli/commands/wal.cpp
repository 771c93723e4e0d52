// `raft wal`: looks at a member's write-ahead log.

#include <fmt/format.h>

#include <filesystem>
#include <utility>

#include "raft/storage/file_disk.h"
#include "tools/cli/commands/command.h"
#include "tools/cli/console/wal_listing.h"

namespace raft {
namespace {

struct WalOptions {
  std::string path = {};
  Screen screen = {};
};

// The directory, and the segment's file if one was named.
std::pair<std::string, std::string> place_of(const std::string& path) {
  const std::filesystem::path given(path);
  if (!storage::segment_number(given.filename().string())) return {path, ""};
  const std::filesystem::path folder = given.parent_path();
  return {folder.empty() ? "." : folder.string(), given.filename().string()};
}

int not_sound(const Screen& screen, const storage::Unrecoverable& found) {
  fmt::print("{}: {}\n", red(screen, "NOT SOUND"), to_string(found));
  return exit_failed;
}

int wal_dump(const WalOptions& options) {
  const auto [directory, file] = place_of(options.path);
  const auto disk = storage::FileDisk::open_to_read(directory);
  if (!disk) return refuse(disk.error().text);
  std::string text;
  const auto listed = list_wal(*disk, file, text);
  fmt::print("{}", text);
  return listed ? exit_good : not_sound(options.screen, listed.error());
}

int wal_verify(const WalOptions& options) {
  const auto [directory, file] = place_of(options.path);
  const auto disk = storage::FileDisk::open_to_read(directory);
  if (!disk) return refuse(disk.error().text);
  const auto verified = verified_wal(*disk, file);
  if (!verified) return not_sound(options.screen, verified.error());
  fmt::print("{}: {}\n", green(options.screen, "sound"), *verified);
  return exit_good;
}

// ---- its words and options

constexpr const char* wal_examples = R"(A write-ahead log is a directory that contains:
  - Segments, such as 0000000000000001.wal. Each has a header followed by
    batches. A batch holds the records of one sync and is recovered completely
    or not at all. Every 512 bytes have a checksum.
  - The latest snapshot, named after the last entry that it replaces, such as
    000000000000000a.snapshot.
  - The file 'manifest', which records how far the log was synced.

Programs that link raft::server write such logs (docs/library.md). These
commands only read them, so they are safe to use while the member is running.

Examples:
  raft wal verify member-1/wal
      Check whether a member could start from this log.
  raft wal dump member-1/wal
      Print every record, oldest first.
  raft wal dump member-1/wal/0000000000000002.wal
      Print the records of one segment.

Exit codes: 0 the log is sound, even if a power failure tore its last batch;
1 it is corrupt (the message gives the file, the offset and what to do); 2 it
cannot be read.)";

void add_wal_command(CLI::App& wal, Chosen& chosen, const char* name, const char* about,
                     int (*work)(const WalOptions&)) {
  const auto options = std::make_shared<WalOptions>();
  CLI::App& command = *wal.add_subcommand(name, about);
  command.footer(wal_examples);
  command.add_option("PATH", options->path, "Directory of the log, or one segment file")
      ->required();
  choose(command, chosen, options, work);
}

}  // namespace

void add_wal(CLI::App& app, Chosen& chosen) {
  CLI::App& command = *app.add_subcommand("wal", "Inspect a member's write-ahead log");
  command.footer(wal_examples);
  command.require_subcommand(1);
  add_wal_command(command, chosen, "dump", "Print every record", wal_dump);
  add_wal_command(command, chosen, "verify", "Check the log for corruption", wal_verify);
}

}  // namespace raft
