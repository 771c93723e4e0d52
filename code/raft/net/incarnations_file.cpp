#include "raft/net/incarnations_file.h"

#include <random>

#include "raft/net/small_file.h"
#include "raft/storage/log_reader.h"
#include "raft/storage/whole_file.h"

namespace raft::net {
namespace {

// Never 0, which stands for no number in raftd's hello.
std::uint64_t random_incarnation() {
  std::random_device device;
  return std::uint64_t{device()} << 32 | device() | 1;
}

std::expected<void, std::string> copy_to_inventory(const Incarnations& known,
                                                   storage::FileDisk& root) {
  auto read = read_log_inventory(root);
  if (!read) return std::unexpected(read.error());
  std::optional<LogInventory>& inventory = *read;
  if (!inventory) return {};
  inventory->incarnations = known.encode();
  return write_log_inventory(*inventory, root);
}

}  // namespace

std::expected<Incarnations, std::string> read_incarnations(const storage::DiskReader& root) {
  const auto file = storage::read_whole_file(incarnations_file, root);
  if (!file) return std::unexpected(file.error());
  const std::optional<std::string>& bytes = *file;
  if (!bytes) return Incarnations{};
  if (auto known = Incarnations::decode(*bytes)) return *std::move(known);
  return std::unexpected("the file 'incarnations' is corrupt.\n" + storage::remedy_of_damage());
}

std::optional<FileMismatch> check_incarnations(const Incarnations& known,
                                               const LogInventory& inventory) {
  if (inventory.incarnations.empty()) return std::nullopt;  // a replica of release 0.8 wrote it
  const auto recorded = Incarnations::decode(inventory.incarnations);
  if (!recorded) return FileMismatch{inventory_file, "this file is corrupt"};
  if (known.includes(*recorded)) return std::nullopt;
  return FileMismatch{incarnations_file, known.empty() ? "this file is missing or empty"
                                                       : "this file is older than 'inventory'"};
}

// The inventory goes first, so that it never has more numbers than the file.
std::expected<void, std::string> forget_peers(Incarnations::Member self, storage::FileDisk& root) {
  const auto known = read_incarnations(root);
  if (!known) return std::unexpected(known.error());
  if (!known->knows_peers(self)) return {};
  Incarnations alone;
  if (const auto number = known->find(self)) alone.set(self, *number);
  if (auto copied = copy_to_inventory(alone, root); !copied) return copied;
  return replace_small_file(incarnations_file, alone.encode(), root);
}

std::expected<IncarnationsFile, std::string> IncarnationsFile::open(const Owner& owner,
                                                                    storage::FileDisk root) {
  const auto known = read_incarnations(root);
  if (!known) return std::unexpected(known.error());
  Incarnations next = *known;
  if (owner.new_log || !next.find(owner.self)) next.set(owner.self, random_incarnation());
  if (owner.origin != 0 && !next.find(Incarnations::origin)) {
    next.set(Incarnations::origin, owner.origin);
  }
  IncarnationsFile file(owner.self, *known, std::move(root));
  if (const auto stored = file.store(std::move(next)); !stored) {
    return std::unexpected(stored.error());
  }
  return file;
}

std::expected<void, IncarnationsFile::Rejection> IncarnationsFile::admit(
    Incarnations::Member peer, const Incarnations& theirs) {
  auto merged = known_.merge(self_, peer, theirs);
  if (!merged) return std::unexpected(Rejection{.conflict = merged.error()});
  const auto stored = store(*std::move(merged));
  if (!stored) return std::unexpected(Rejection{.disk_error = stored.error()});
  return {};
}

// The inventory follows, so that it never has more numbers than the file.
std::expected<void, std::string> IncarnationsFile::store(Incarnations next) {
  if (next == known_) return {};
  if (auto done = replace_small_file(incarnations_file, next.encode(), root_); !done) return done;
  known_ = std::move(next);
  return copy_to_inventory(known_, root_);
}

}  // namespace raft::net
