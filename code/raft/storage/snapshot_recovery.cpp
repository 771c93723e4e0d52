#include "raft/storage/snapshot_recovery.h"

#include <algorithm>
#include <string>

#include "raft/core/checksum.h"
#include "raft/storage/snapshot_file.h"

namespace raft::storage {
namespace {

constexpr std::uint64_t piece_size = std::uint64_t{1} << 20;

std::unexpected<Unrecoverable> damaged(const std::string& file, std::string wrong) {
  return std::unexpected(
      Unrecoverable{.file = file, .wrong = std::move(wrong), .remedy = remedy_of_damage()});
}

// The header of the file, which must be what its name and its size say, and this member's.
std::expected<Snapshot, Unrecoverable> read_header(const DiskReader& disk, LogIndex last,
                                                   const LogOwner& owner) {
  const std::string file = snapshot_name(last);
  const auto size = disk.size(file);
  if (!size) return std::unexpected(unreadable(size.error()));
  const auto sector = disk.read(file, 0, std::min(*size, sector_size));
  if (!sector) return std::unexpected(unreadable(sector.error()));
  const std::uint64_t header_size = snapshot_header_size(*sector);
  const auto sectors = disk.read(file, 0, std::min(*size, header_size));
  if (!sectors) return std::unexpected(unreadable(sectors.error()));
  const auto header = decode_snapshot_header(*sectors);
  if (snapshot_of_another_version(*sector)) {
    return std::unexpected(of_another_version(file, header.error()));
  }
  if (!header) return damaged(file, header.error());
  if (header->owner != owner) return std::unexpected(foreign(file, header->owner, owner));
  if (header->snapshot.last.index != last)
    return damaged(file, "its index does not match its file name");
  if (*size < header_size || *size - header_size < header->snapshot.size) {
    return damaged(file, "it is too short");
  }
  return header->snapshot;
}

std::optional<Unrecoverable> read_state(const DiskReader& disk, const Snapshot& snapshot,
                                        const VisitPiece& visit) {
  std::uint32_t checksum = 0;
  for (std::uint64_t done = 0; done < snapshot.size;) {
    const Read wanted = read_piece(snapshot, done, piece_size);
    const auto piece = disk.read(wanted.file, wanted.offset, wanted.size);
    if (!piece) return unreadable(piece.error());
    checksum = crc32c(*piece, checksum);
    visit(*piece);
    done += wanted.size;
  }
  if (checksum == snapshot.checksum) return std::nullopt;
  return damaged(snapshot_name(snapshot.last.index), "its state is corrupt").error();
}

}  // namespace

std::expected<FoundSnapshot, Unrecoverable> recover_snapshot(const DiskReader& disk,
                                                             const LogOwner& owner,
                                                             const VisitPiece& visit) {
  const auto names = disk.list();
  if (!names) return std::unexpected(unreadable(names.error()));
  FoundSnapshot found;
  std::optional<LogIndex> latest;
  for (const std::string& name : *names) {
    const auto last = snapshot_index(name);
    if (last && latest) {
      // If the process was killed, the newer snapshot's name may not be durable yet.
      found.first.push_back(SyncDirectory{});
      found.first.push_back(Remove{snapshot_name(*latest)});
    }
    if (last) latest = last;
    if (name == unfinished_snapshot || name == arriving_snapshot) {
      found.first.push_back(Remove{name});
    }
  }
  if (!latest) return found;
  const auto snapshot = read_header(disk, *latest, owner);
  if (!snapshot) return std::unexpected(snapshot.error());
  if (const auto wrong = read_state(disk, *snapshot, visit)) return std::unexpected(*wrong);
  found.snapshot = *snapshot;
  return found;
}

Unrecoverable no_state_of_this_machine(const Snapshot& snapshot) {
  return {.file = snapshot_name(snapshot.last.index),
          .wrong = "this snapshot is intact, but this program cannot decode its state",
          .remedy = "Nothing was changed. Use the release that wrote it, or a newer one."};
}

std::optional<Unrecoverable> missing_between(const Snapshot& snapshot, const Log& log) {
  if (log.start() <= snapshot.last.index) return std::nullopt;
  const std::string ends = snapshot == Snapshot{} ? "there is no snapshot"
                                                  : "the latest snapshot ends at index " +
                                                        to_string(snapshot.last.index);
  return Unrecoverable{.wrong = "the log begins after index " + to_string(log.start()) + ", and " +
                                ends + ": the entries before it are missing",
                       .remedy = remedy_of_damage()};
}

}  // namespace raft::storage
