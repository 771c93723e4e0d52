#include "raftd/datadir/backup.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <utility>

#include "raft/storage/disk.h"
#include "raft/storage/encoding.h"
#include "raft/storage/file_disk.h"
#include "raftd/base/sha256.h"
#include "raftd/datadir/migration_hint.h"

namespace raft::service {
namespace {

constexpr std::string_view backup_magic = "raft-bak";
constexpr std::uint32_t backup_version = 1;
constexpr std::uint64_t header_size = backup_magic.size() + 4 + 8;
constexpr std::uint64_t bytes_per_read = std::uint64_t{1} << 20;

std::uint64_t zeros_behind(std::uint64_t size) {
  return storage::sector_size - 1 - (size - 1) % storage::sector_size;
}

std::unexpected<std::string> unusable(std::string_view file, std::string_view why) {
  return std::unexpected(fmt::format("{}: {}", file, why));
}

// etcd's own backups are files of bbolt, which has its mark behind the head of the first page.
bool is_etcds(std::string_view beginning) {
  return beginning.size() >= 20 && beginning.substr(16, 4) == "\xed\xda\x0c\xed";
}

// The size of the state, or why this is the beginning of no backup.
std::expected<std::uint64_t, std::string> state_size(std::string_view header) {
  if (is_etcds(header)) {
    return std::unexpected(std::string("this is an etcd backup, which raftd cannot read.\n") +
                           migration_hint);
  }
  if (!header.starts_with(backup_magic)) {
    return std::unexpected(
        "this file is not a raftd backup. Create one with 'raftd snapshot save'.");
  }
  storage::Decoder in(header.substr(backup_magic.size()));
  if (in.u32() != backup_version) {
    return std::unexpected(
        "this backup was created by a newer version of raftd. Restore it with that version.");
  }
  return in.u64();
}

// Returns fewer bytes at the end of the file. An I/O error sets `error`, and ends all reading.
std::string read_up_to(int file, std::uint64_t size, std::error_code& error) {
  std::string bytes(size, '\0');
  std::size_t filled = 0;
  while (filled < size && !error) {
    const ssize_t got = ::read(file, bytes.data() + filled, size - filled);
    if (got == 0) break;
    if (got > 0) filled += static_cast<std::size_t>(got);
    if (got < 0 && errno != EINTR) error.assign(errno, std::generic_category());
  }
  bytes.resize(filled);
  return bytes;
}

}  // namespace

BackupBytes::BackupBytes(const security::GuardedStore& state)
    : image_(state), header_(backup_magic), zeros_(zeros_behind(header_size + image_.size())) {
  storage::Encoder out(header_);
  out.u32(backup_version);
  out.u64(image_.size());
}

std::string BackupBytes::next(std::uint64_t about) {
  if (!header_.empty()) return std::exchange(header_, "");
  if (image_.size() > 0) return image_.next(about);
  return std::string(std::exchange(zeros_, 0), '\0');
}

std::expected<Backup, std::string> read_backup(const std::string& file) {
  std::error_code error;
  Backup backup{.bytes = std::filesystem::file_size(file, error)};
  if (error) return unusable(file, error.message());
  const storage::Descriptor in(::open(file.c_str(), O_RDONLY | O_CLOEXEC));
  if (!in.open()) return unusable(file, std::strerror(errno));
  const auto read = [&](std::uint64_t size) { return read_up_to(in.number(), size, error); };
  Sha256 digest;
  const std::string header = read(header_size);
  if (error) return unusable(file, error.message());
  digest.add(header);
  const auto size = state_size(header);
  if (!size) return unusable(file, size.error());
  const std::uint64_t zeros = zeros_behind(header_size + *size);
  if (backup.bytes < *size || backup.bytes != header_size + *size + zeros + Sha256::size) {
    return unusable(file, "this backup is truncated. Copy it again, or use another backup.");
  }
  RestoringOf<security::GuardedStore> state;
  for (std::uint64_t left = *size; left > 0;) {
    const std::string piece = read(std::min(left, bytes_per_read));
    if (piece.empty()) break;
    digest.add(piece);
    state.add(piece);
    left -= piece.size();
  }
  digest.add(read(zeros));
  backup.digest = digest.digest();
  const std::string stored_digest = read(Sha256::size);
  if (error) return unusable(file, error.message());
  if (stored_digest != backup.digest) {
    return unusable(
        file, "this backup is corrupt (checksum mismatch). Copy it again, or use another backup.");
  }
  auto restored = state.finish();
  if (!restored) {
    return unusable(file,
                    "this version of raftd cannot decode this backup. Restore it with the version "
                    "that created it.");
  }
  backup.state = *std::move(restored);
  return backup;
}

security::GuardedStore with_bumped_revision(const security::GuardedStore& state,
                                            store::Revision amount) {
  const store::Store& old = state.store();
  const store::Revision revision = old.revision() + amount;
  store::Keyspace keys(revision, /*compacted=*/revision);
  for (const Shared<store::KeyValue>& change : old.keys().history()) {
    const auto* const latest = old.keys().find(change->key);
    if (latest != nullptr && (*latest)->mod_revision == change->mod_revision) keys.restore(change);
  }
  return {store::Store(std::move(keys), old.leases(), old.alarms()), state.users()};
}

}  // namespace raft::service
