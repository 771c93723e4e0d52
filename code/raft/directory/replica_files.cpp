#include "raft/directory/replica_files.h"

#include <algorithm>
#include <string_view>

#include "raft/core/checksum.h"
#include "raft/directory/incarnations_file.h"
#include "raft/directory/log_inventory.h"
#include "raft/directory/record_files.h"
#include "raft/storage/encoding.h"
#include "raft/storage/whole_file.h"

namespace raft::net {
namespace {

constexpr std::uint8_t identity_version = 1;

std::expected<ReplicaIdentity, std::string> decode_identity(std::string_view bytes) {
  storage::Decoder in(bytes);
  const std::uint32_t checksum = in.u32();
  const bool intact = checksum == crc32c(in.rest());
  const std::uint8_t version = in.u8();
  const storage::LogOwner owner{.cluster = in.u64(), .member = in.u64()};
  const auto initial =
      in.rest().empty() ? Configuration{} : decode_configuration(Command(in.rest()));
  if (intact && version > identity_version) {
    return std::unexpected("a later version of the library wrote this directory; use that version");
  }
  if (!intact || in.failed() || !initial) {
    return std::unexpected("the file 'replica' is corrupt.\n" + storage::remedy_of_damage());
  }
  return ReplicaIdentity{owner, *initial};
}

// The file `replica` is written last, so an interrupted first start leaves an unused directory.
std::expected<void, std::string> check_unused(const DirectoryView& directory) {
  const auto names = directory.root->list();
  if (!names) return std::unexpected(names.error().text);
  if (std::ranges::count(*names, recovering_file) != 0) {
    return std::unexpected(describe_unfinished_recovery(directory.path, "the directory"));
  }
  if (auto checked = check_not_a_log(directory.path, *directory.root); !checked) return checked;
  const auto log = inspect_log(directory.path, directory.log, replica_log_folder);
  if (!log) return std::unexpected(log.error());
  const bool has_started = std::ranges::count(*names, inventory_file) != 0 ||
                           std::ranges::count(*names, incarnations_file) != 0 ||
                           std::ranges::count(*names, starts_file) != 0;
  if (!has_started && !log->was_written() && !log->has_snapshot) return {};
  return std::unexpected(directory.path +
                         ": the directory has been used, but has no file 'replica'; restore that "
                         "file, or start a new replica in an empty directory");
}

}  // namespace

storage::LogOwner owner_of(const ReplicaOptions& options) {
  return {.cluster = crc32c(options.cluster_name), .member = options.id};
}

std::string describe_unfinished_recovery(const std::string& path, const std::string& marker) {
  return path +
         ": recover_cluster() did not finish writing this directory; call it again with the "
         "survivor's old directory. To start a new, empty replica here instead, delete " +
         marker;
}

std::string encode_identity(const ReplicaIdentity& identity) {
  std::string body;
  storage::Encoder out(body);
  out.u8(identity_version);
  out.u64(identity.owner.cluster);
  out.u64(identity.owner.member);
  if (!identity.initial.voters.empty()) out.bytes(raft::encode(identity.initial).bytes());
  std::string checksum;
  storage::Encoder(checksum).u32(crc32c(body));
  return checksum + body;
}

std::expected<std::optional<ReplicaIdentity>, std::string> read_identity(
    const DirectoryView& directory) {
  const auto file = storage::read_whole_file(replica_file, *directory.root);
  if (!file) return std::unexpected(directory.path + ": " + file.error());
  if (const std::optional<std::string>& bytes = *file) {
    const auto identity = decode_identity(*bytes);
    if (!identity) return std::unexpected(directory.path + ": " + identity.error());
    return *identity;
  }
  if (const auto unused = check_unused(directory); !unused) return std::unexpected(unused.error());
  return std::nullopt;
}

// There is no inventory in directories of release 5fd52e7f, or before a replica's first start.
std::expected<void, std::string> check_files(const DirectoryView& directory,
                                             const storage::LogOwner& owner) {
  const std::string& path = directory.path;
  const auto read = read_log_inventory(*directory.root);
  if (!read) return std::unexpected(path + ": " + read.error());
  const LogInventory inventory = read->value_or(LogInventory{.owner = owner});
  if (inventory.owner != owner) {
    return std::unexpected(
        describe_mismatch(path, {inventory_file, "this file belongs to another replica"}));
  }
  const auto log = inspect_log(path, directory.log, replica_log_folder);
  if (!log) return std::unexpected(log.error());
  const auto mismatch = check_log(*log, inventory.segment, inventory.offset);
  if (mismatch) return std::unexpected(describe_mismatch(path, *mismatch));
  return {};
}

}  // namespace raft::net
