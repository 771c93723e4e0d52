#include "service/datadir/incarnations.h"

#include <algorithm>
#include <random>

#include "core/checksum.h"
#include "service/datadir/inventory.h"
#include "service/datadir/small_file.h"
#include "storage/encoding.h"

namespace raft::service {

std::expected<Incarnations, std::string> Incarnations::open(const Identity& identity,
                                                            storage::FileDisk disk) {
  const auto names = disk.list();
  if (!names) return std::unexpected(names.error().text);
  auto known = read(disk);
  if (!known) return std::unexpected(known.error());
  Incarnations all(std::move(disk));
  all.known_ = *std::move(known);
  if (!all.known_.contains(identity.me) || !std::ranges::count(*names, identity.log_folder())) {
    std::random_device device;
    const Incarnation drawn{identity.mine().id, std::uint64_t{device()} << 32 | device() | 1};
    if (const auto kept = all.keep(identity.me, drawn); !kept) return std::unexpected(kept.error());
  }
  all.mine_ = all.known_.at(identity.me).number;
  return all;
}

// Later members have higher ids. One that has lost its seat is turned away by the node.
std::expected<void, std::string> Incarnations::admit(ServerId seat, Incarnation caller) {
  if (caller.number == 0) return {};
  const auto found = known_.find(seat);
  if (found == known_.end()) return keep(seat, caller);
  const Incarnation before = found->second;
  if (before.member < caller.member && before.number != mine_) return keep(seat, caller);
  if (before.member == caller.member && before.number != caller.number) {
    return std::unexpected(already_bootstrapped);
  }
  return {};
}

std::string Incarnations::encode(const Known& known) {
  std::string rest;
  storage::Encoder out(rest);
  for (const auto& [at, one] : known) {
    out.u8(at.value);
    out.u64(one.member);
    out.u64(one.number);
  }
  std::string checksum;
  storage::Encoder(checksum).u32(crc32c(rest));
  return checksum + rest;
}

std::optional<Incarnations::Known> Incarnations::decode(std::string_view bytes) {
  storage::Decoder in(bytes);
  const std::uint32_t checksum = in.u32();
  const bool sound = checksum == crc32c(in.rest());
  Known known;
  while (!in.rest().empty()) {
    const ServerId seat{in.u8()};
    known[seat] = {.member = in.u64(), .number = in.u64()};
  }
  if (sound && !in.failed()) return known;
  return std::nullopt;
}

std::expected<Incarnations::Known, std::string> Incarnations::read(const storage::FileDisk& disk) {
  const auto bytes = read_small_file(incarnations_file, disk);
  if (!bytes) return std::unexpected(bytes.error());
  if (!*bytes) return Known{};
  if (auto known = decode(**bytes)) return *std::move(known);
  return std::unexpected(
      "the file 'incarnations' is corrupt.\nRemove the member from the cluster, and add a new one "
      "with an empty data directory.");
}

// The inventory goes first, so that it never lists more than the file.
std::expected<void, std::string> Incarnations::forget_others(ServerId me, storage::FileDisk& disk) {
  auto known = read(disk);
  if (!known) return std::unexpected(known.error());
  if (std::erase_if(*known, [&](const auto& entry) { return entry.first != me; }) == 0) return {};
  auto inventory = read_inventory(disk);
  if (!inventory) return std::unexpected(inventory.error());
  if (*inventory) {
    (*inventory)->incarnations = *known;
    if (auto written = write_inventory(**inventory, disk); !written) return written;
  }
  return replace_small_file(incarnations_file, encode(*known), disk);
}

// The inventory follows, so that it never knows more than the file.
std::expected<void, std::string> Incarnations::keep(ServerId seat, Incarnation incarnation) {
  auto next = known_;
  next[seat] = incarnation;
  if (auto kept = replace_small_file(incarnations_file, encode(next), disk_); !kept) return kept;
  known_ = std::move(next);
  auto inventory = read_inventory(disk_);
  if (!inventory) return std::unexpected(inventory.error());
  if (!*inventory) return {};
  (*inventory)->incarnations = known_;
  return write_inventory(**inventory, disk_);
}

}  // namespace raft::service
