#include "raft/coordination/announcement.h"

#include <utility>

#include "raft/storage/encoding.h"

namespace raft::coordination {
namespace {

void encode_numbers(const Incarnations& numbers, storage::Encoder& out) {
  const std::string bytes = numbers.encode();
  out.u32(static_cast<std::uint32_t>(bytes.size()));
  out.bytes(bytes);
}

bool decode_numbers(storage::Decoder& in, Incarnations& numbers) {
  auto decoded = Incarnations::decode(in.bytes(in.u32()));
  if (!decoded) return false;
  numbers = *std::move(decoded);
  return true;
}

bool decode_removals(storage::Decoder& in, Removals& removals) {
  for (unsigned left = in.u8(); left > 0; --left) {
    const ServerId slot{in.u8()};
    if (slot.value < 1 || slot.value > ServerId::highest) return false;
    removals[slot] = in.u64();
  }
  return true;
}

}  // namespace

std::string encode(const Announcement& announcement, std::uint32_t version) {
  if (version < starts_version) return announcement.numbers.encode();
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(std::to_underlying(announcement.stage));
  for (const Acknowledged position : {announcement.acknowledged, announcement.progress}) {
    out.u64(position.term.value);
    out.u64(position.index.value);
  }
  encode_numbers(announcement.numbers, out);
  encode_numbers(announcement.founders_met, out);
  announcement.own_starts.value_or(StartHistory{}).encode(out);
  announcement.peer_starts.encode(out);
  out.u8(static_cast<std::uint8_t>(announcement.removals.size()));
  for (const auto& [slot, id] : announcement.removals) {
    out.u8(slot.value);
    out.u64(id);
  }
  return bytes;
}

std::optional<Announcement> decode_announcement(std::string_view bytes, std::uint32_t version) {
  using Stage = Announcement::Stage;
  if (version < starts_version) {
    auto numbers = Incarnations::decode(bytes);
    if (!numbers) return std::nullopt;
    return Announcement{.stage = Stage::established, .numbers = *std::move(numbers)};
  }
  storage::Decoder in(bytes);
  Announcement read{.stage = Stage{in.u8()},
                    .acknowledged = {{in.u64()}, {in.u64()}},
                    .progress = {{in.u64()}, {in.u64()}}};
  const bool valid = read.stage <= Stage::active && decode_numbers(in, read.numbers) &&
                     decode_numbers(in, read.founders_met) &&
                     read.own_starts.emplace().decode(in) && read.peer_starts.decode(in) &&
                     decode_removals(in, read.removals);
  if (!valid || in.failed() || !in.rest().empty()) return std::nullopt;
  return read;
}

}  // namespace raft::coordination
