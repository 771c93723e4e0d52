#include "raft/directory/record_files.h"

#include <functional>
#include <random>
#include <string_view>

#include "raft/core/checksum.h"
#include "raft/directory/small_file.h"
#include "raft/storage/encoding.h"
#include "raft/storage/log_reader.h"
#include "raft/storage/whole_file.h"

namespace raft::net {
namespace {

constexpr std::uint8_t starts_format = 1;

std::uint64_t random_incarnation() {
  std::random_device device;
  return std::uint64_t{device()} << 32 | device();
}

std::string encode_starts(const RecordOwner& owner, const DirectoryRecords& records) {
  std::string body;
  storage::Encoder out(body);
  out.u8(starts_format);
  out.u64(owner.cluster);
  out.u64(records.numbers.find(owner.self).value_or(0));
  out.u64(records.refused_by);
  records.own_starts.encode(out);
  records.peer_starts.encode(out);
  std::string checksum;
  storage::Encoder(checksum).u32(crc32c(body));
  return checksum + body;
}

std::expected<DirectoryRecords, std::string> decode_starts(std::string_view bytes,
                                                           const RecordOwner& owner,
                                                           const Incarnations& numbers) {
  storage::Decoder in(bytes);
  const std::uint32_t checksum = in.u32();
  const bool intact = checksum == crc32c(in.rest());
  if (const std::uint8_t format = in.u8(); intact && format > starts_format) {
    return std::unexpected("a later release wrote the file 'starts'; use that release");
  }
  const std::uint64_t cluster = in.u64();
  const std::uint64_t number = in.u64();
  DirectoryRecords records{.numbers = numbers, .refused_by = in.u64()};
  if (!intact || !records.own_starts.decode(in) || !records.peer_starts.decode(in)) {
    return std::unexpected("the file 'starts' is corrupt.\n" + storage::remedy_of_damage());
  }
  const bool is_current = cluster == owner.cluster && number == numbers.find(owner.self);
  return is_current ? records : DirectoryRecords{.numbers = numbers};
}

}  // namespace

std::expected<DirectoryRecords, std::string> read_records(const RecordOwner& owner,
                                                          const storage::DiskReader& root) {
  auto numbers = read_incarnations(root);
  if (!numbers) return std::unexpected(numbers.error());
  if (owner.new_log || !numbers->find(owner.self)) numbers->set(owner.self, random_incarnation());
  if (owner.origin != 0 && !numbers->find(Incarnations::origin)) {
    numbers->set(Incarnations::origin, owner.origin);
  }
  const auto file = storage::read_whole_file(starts_file, root);
  if (!file) return std::unexpected(file.error());
  const std::optional<std::string>& bytes = *file;
  if (!bytes) return DirectoryRecords{.numbers = *std::move(numbers)};
  return decode_starts(*bytes, owner, *numbers);
}

std::expected<std::unique_ptr<RecordFiles>, std::string> RecordFiles::open(const RecordOwner& owner,
                                                                           storage::FileDisk root) {
  auto records = read_records(owner, root);
  if (!records) return std::unexpected(records.error());
  return std::unique_ptr<RecordFiles>(new RecordFiles(owner, *std::move(records), std::move(root)));
}

coordination::Admission::Settings RecordFiles::admission_settings() {
  return {.stored = records_,
          .start = std::random_device{}(),
          .store = std::bind_front(&RecordFiles::store, this)};
}

std::expected<void, std::string> RecordFiles::store_own_number() {
  const auto stored = read_incarnations(root_);
  if (!stored) return std::unexpected(stored.error());
  if (*stored == records_.numbers) return {};
  return write_incarnations(records_.numbers, root_);
}

// After a failure, either file may have the new contents. Storing them again does no harm.
std::expected<void, std::string> RecordFiles::store(const DirectoryRecords& next) {
  if (next.numbers != records_.numbers) {
    if (auto written = write_incarnations(next.numbers, root_); !written) return written;
  }
  const std::string starts = encode_starts(owner_, next);
  if (starts != encode_starts(owner_, records_)) {
    if (auto written = replace_small_file(starts_file, starts, root_); !written) return written;
  }
  records_ = next;
  return {};
}

}  // namespace raft::net
