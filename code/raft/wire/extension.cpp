#include "raft/wire/extension.h"

#include <string>

#include "raft/storage/encoding.h"

namespace raft::wire {
namespace {

constexpr std::uint8_t identified_command_tag = 0;
constexpr std::uint8_t version_change_tag = 1;

}  // namespace

Command encode(const IdentifiedCommand& command) {
  constexpr std::size_t fixed_bytes = 22;
  std::string bytes;
  bytes.reserve(fixed_bytes + command.id.size() + command.command.size());
  storage::Encoder out(bytes);
  out.u8(identified_command_tag);
  out.u64(command.leader_ms);
  out.u32(command.lifetime_ms);
  out.u64(command.max_table_bytes);
  out.u8(static_cast<std::uint8_t>(command.id.size()));
  out.bytes(command.id);
  out.bytes(command.command);
  return Command(bytes);
}

Command encode(VersionChange change) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(version_change_tag);
  out.u32(change.version);
  return Command(bytes);
}

std::optional<Extension> decode_extension(std::string_view bytes) {
  storage::Decoder in(bytes);
  const std::uint8_t tag = in.u8();
  if (tag == identified_command_tag) {
    const IdentifiedCommand command{in.u64(), in.u32(), in.u64(), in.bytes(in.u8()), in.rest()};
    if (!in.failed() && !command.id.empty()) return command;
  }
  if (tag == version_change_tag) {
    const VersionChange change{in.u32()};
    if (!in.failed() && in.rest().empty()) return change;
  }
  return std::nullopt;
}

}  // namespace raft::wire
