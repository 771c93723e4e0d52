#include "raftd/app/etcd_data.h"

#include <fmt/format.h>

#include <filesystem>
#include <system_error>
#include <vector>

#include "raftd/datadir/migration_hint.h"

namespace raft::service {
namespace {

enum class Presence { absent, present, no_access };

std::expected<Presence, std::string> presence_of(const std::filesystem::path& path) {
  std::error_code error;
  const bool exists = std::filesystem::exists(path, error);
  if (!error) return exists ? Presence::present : Presence::absent;
  if (error == std::errc::permission_denied) return Presence::no_access;
  return std::unexpected(fmt::format("cannot check {}: {}", path.string(), error.message()));
}

// etcd gives its directory mode 700, so another user cannot look inside.
std::expected<bool, std::string> has_etcd_data(const std::filesystem::path& directory) {
  const auto outside = presence_of(directory);
  if (!outside) return std::unexpected(outside.error());
  if (*outside != Presence::present) return false;
  const auto inside = presence_of(directory / "member/snap");
  if (!inside) return std::unexpected(inside.error());
  return *inside != Presence::absent;
}

std::vector<std::filesystem::path> etcd_directories(const Options& options) {
  const MemberSettings& member = options.member;
  const std::filesystem::path own = member.directory;
  // Debian's package keeps the data in /var/lib/etcd/default.
  std::vector found = {own / "default", own / (member.book.find(member.me)->name + ".etcd")};
  // The check of the data directory itself has its own message.
  if (!options.etcd_directory.empty() && options.etcd_directory != member.directory) {
    found.emplace_back(options.etcd_directory);
  }
  return found;
}

}  // namespace

std::expected<void, std::string> check_for_etcd_data(const Options& options) {
  const MemberSettings& member = options.member;
  if (member.joins || options.leaves_lost_cluster) return {};
  for (const std::filesystem::path& directory : etcd_directories(options)) {
    const auto found = has_etcd_data(directory);
    if (!found) return std::unexpected(found.error());
    if (!*found) continue;
    const auto identity = presence_of(member.directory + "/identity");
    if (!identity) return std::unexpected(identity.error());
    if (*identity != Presence::absent) return {};
    return std::unexpected(fmt::format(
        "{} is an etcd data directory, which raftd cannot read, so raftd would serve an empty "
        "store from {}.\nNothing was changed. To start empty, set --data-dir to a new directory, "
        "in the configuration file if there is one. {}",
        directory.string(), member.directory, migration_hint));
  }
  return {};
}

}  // namespace raft::service
