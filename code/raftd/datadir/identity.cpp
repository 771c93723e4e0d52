#include "raftd/datadir/identity.h"

#include <string_view>
#include <utility>

#include "raft/core/checksum.h"
#include "raft/core/roster.h"
#include "raft/storage/encoding.h"
#include "raftd/datadir/small_file.h"

namespace raft::service {
namespace {

constexpr const char* file = "identity";

}  // namespace

std::string encode(const Identity& identity) {
  std::string rest;
  storage::Encoder out(rest);
  out.u64(identity.book.cluster());
  out.u8(identity.me.value);
  out.u8(identity.founder);
  out.u32(identity.earlier_logs);
  out.bytes(encode(identity.book.roster()));
  std::string bytes;
  storage::Encoder(bytes).u32(crc32c(rest));
  return bytes + rest;
}

std::optional<Identity> decode_identity(std::string_view bytes) {
  storage::Decoder in(bytes);
  if (in.u32() != crc32c(in.rest())) return std::nullopt;
  const std::uint64_t cluster = in.u64();
  Identity identity{.me = {in.u8()}, .founder = in.u8() == 1, .earlier_logs = in.u32()};
  const auto roster = decode_roster(in.rest());
  if (in.failed() || !roster) return std::nullopt;
  identity.book = AddressBook(cluster, *roster);
  return identity.book.find(identity.me) ? std::optional(std::move(identity)) : std::nullopt;
}

std::expected<std::optional<Identity>, std::string> read_identity(const storage::FileDisk& disk) {
  const auto bytes = read_small_file(file, disk);
  if (!bytes) return std::unexpected(bytes.error());
  if (!*bytes) return std::nullopt;
  auto identity = decode_identity(**bytes);
  if (identity) return identity;
  return std::unexpected(
      "the file 'identity' is corrupt.\nRemove the member from the cluster, and add a new one with "
      "an empty data directory.");
}

std::expected<void, std::string> write_identity(const Identity& identity, storage::FileDisk& disk) {
  return replace_small_file(file, encode(identity), disk);
}

}  // namespace raft::service
