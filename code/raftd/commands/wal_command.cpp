#include "raftd/commands/wal_command.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <expected>
#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>

#include "raft/storage/file_disk.h"
#include "raftd/datadir/data_directory.h"
#include "raftd/datadir/identity.h"
#include "raftd/datadir/recover_member.h"

namespace raft::service {
namespace {

constexpr const char* wal_usage =
    R"(Inspect the write-ahead log (WAL) in a member's data directory.
These commands change nothing, and the member may be running.

Usage:
  raftd wal verify DIR    Run the integrity checks that raftd runs at startup
  raftd wal dump DIR      Print every record, oldest first

Exit codes:
  0  The checks passed
  1  A file is corrupt, missing or older than the others
  2  DIR cannot be opened, or no member has used it
)";

// After --force-new-cluster there is more than one, and only the identity says which counts.
std::expected<std::string, std::string> current_log_in(const std::string& directory) {
  const auto disk = storage::FileDisk::open_to_read(directory);
  if (!disk) return std::unexpected(disk.error().text);
  const auto identity = read_identity(*disk);
  if (!identity) return std::unexpected(directory + ": " + identity.error());
  if (*identity) return directory + "/" + (*identity)->log_folder();
  return std::unexpected(directory + " has no file 'identity'. Specify a member's data directory.");
}

int verify_data_directory(const std::string& directory) {
  const auto disk = storage::FileDisk::open_to_read(directory);
  if (!disk) {
    fmt::print(stderr, "raftd: {}\n", disk.error().text);
    return 2;
  }
  const auto summary = dry_run_start(directory, *disk);
  if (!summary) {
    fmt::print("NOT SOUND: {}\n", summary.error());
    return 1;
  }
  if (!contains_member(directory, *disk).value_or(true)) {
    fmt::print(stderr, "raftd: {}: {}. Specify a member's data directory.\n", directory, *summary);
    return 2;
  }
  fmt::print("sound: {}\n", *summary);
  return 0;
}

}  // namespace

int wal_command(int count, char** words) {
  const std::string_view last = words[count - 1];
  const bool helps = last == "--help" || last == "-h";
  const std::string_view verb = count == 3 ? words[1] : "";
  if (helps || (verb != "verify" && verb != "dump")) {
    fmt::print(helps ? stdout : stderr, "{}", wal_usage);
    return helps ? 0 : 2;
  }
  if (verb == "verify") return verify_data_directory(words[2]);
  const auto log = current_log_in(words[2]);
  if (!log) {
    fmt::print(stderr, "raftd: {}\n", log.error());
    return 2;
  }
  std::error_code ignored;  // then PATH is searched
  const std::string program =
      std::filesystem::read_symlink("/proc/self/exe", ignored).replace_filename("raft").string();
  ::execlp(program.c_str(), "raft", "wal", words[1], log->c_str(), nullptr);
  fmt::print(stderr,
             "raftd: cannot run {}, which prints the log: {}.\nInstall raft in the same directory "
             "as raftd.\n",
             program, std::strerror(errno));
  return 2;
}

}  // namespace raft::service
