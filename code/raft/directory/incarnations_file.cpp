#include "raft/directory/incarnations_file.h"

#include <utility>

#include "raft/directory/small_file.h"
#include "raft/storage/log_reader.h"
#include "raft/storage/whole_file.h"

namespace raft::net {
namespace {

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

// The inventory follows, so that it never has more numbers than the file.
std::expected<void, std::string> write_incarnations(const Incarnations& known,
                                                    storage::FileDisk& root) {
  if (auto done = replace_small_file(incarnations_file, known.encode(), root); !done) return done;
  return copy_to_inventory(known, root);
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

}  // namespace raft::net
