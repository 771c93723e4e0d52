#include "raft/replica/request_id_table.h"

#include <algorithm>
#include <array>
#include <ostream>
#include <string>
#include <utility>

#include "raft/core/checksum.h"
#include "raft/storage/encoding.h"

namespace raft::net {
namespace {

constexpr std::size_t table_header_bytes = 32;
constexpr std::size_t record_header_bytes = 25;
constexpr std::size_t min_block_bytes = 16 << 10;

struct RecordHeader {
  std::uint64_t expiry = 0;
  std::uint32_t command_size = 0;
  std::uint32_t command_checksum = 0;
  std::uint64_t result_size = 0;
  std::uint8_t id_size = 0;

  std::uint64_t record_size() const { return record_header_bytes + id_size + result_size; }
};

RecordHeader header_at(const char* record) {
  storage::Decoder in({record, record_header_bytes});
  return {in.u64(), in.u32(), in.u32(), in.u64(), in.u8()};
}

std::string_view id_at(const char* record) {
  return {record + record_header_bytes, header_at(record).id_size};
}

std::uint16_t bucket_of(std::string_view id) { return static_cast<std::uint16_t>(crc32c(id)); }

bool read_all(std::istream& in, std::span<char> bytes) {
  return static_cast<bool>(in.read(bytes.data(), static_cast<std::streamsize>(bytes.size())));
}

}  // namespace

// A leader is elected after its predecessors' entries were appended, so their times do not overlap.
// An ID behind one with a longer lifetime waits for that one.
void RequestIdTable::advance(Term term, std::uint64_t leader_ms) {
  if (std::exchange(term_, term) != term) leader_ms_ = 0;
  time_ += leader_ms - std::min(leader_ms, leader_ms_);
  leader_ms_ = std::max(leader_ms_, leader_ms);
  while (!blocks_.empty()) {
    std::span<char>& records = blocks_.front().records;
    const RecordHeader oldest = header_at(records.data());
    if (oldest.expiry >= time_) return;
    const std::string_view id = id_at(records.data());
    count_ -= buckets_[bucket_of(id)].erase(id);
    record_bytes_ -= oldest.record_size();
    records = records.subspan(oldest.record_size());
    if (records.empty()) blocks_.pop_front();
  }
}

std::optional<RequestIdTable::Found> RequestIdTable::find(
    const wire::IdentifiedCommand& command) const {
  const auto bucket = buckets_.find(bucket_of(command.id));
  if (bucket == buckets_.end()) return std::nullopt;
  const auto id = bucket->second.find(command.id);
  if (id == bucket->second.end()) return std::nullopt;
  const RecordHeader header = header_at(id->data() - record_header_bytes);
  return Found{.same_command = header.command_size == command.command.size() &&
                               header.command_checksum == crc32c(command.command),
               .result = {id->data() + id->size(), header.result_size}};
}

void RequestIdTable::add(const wire::IdentifiedCommand& command, std::string_view result) {
  std::string head;
  head.reserve(record_header_bytes + command.id.size());
  storage::Encoder out(head);
  out.u64(time_ + command.lifetime_ms);
  out.u32(static_cast<std::uint32_t>(command.command.size()));
  out.u32(crc32c(command.command));
  out.u64(result.size());
  out.u8(static_cast<std::uint8_t>(command.id.size()));
  out.bytes(command.id);
  const std::span<char> record = allocate(head.size() + result.size());
  std::ranges::copy(result, std::ranges::copy(head, record.begin()).out);
  index(record.data());
}

void RequestIdTable::index(const char* record) {
  const std::string_view id = id_at(record);
  if (buckets_[bucket_of(id)].insert(id).second) ++count_;
}

std::span<char> RequestIdTable::allocate(std::size_t size) {
  if (blocks_.empty() || blocks_.back().free < size) {
    const std::size_t capacity = std::max(size, min_block_bytes);
    const auto memory = std::make_shared_for_overwrite<char[]>(capacity);
    blocks_.push_back({memory, {memory.get(), 0}, capacity});
  }
  Block& block = blocks_.back();
  block.records = {block.records.data(), block.records.size() + size};
  block.free -= size;
  record_bytes_ += size;
  return block.records.last(size);
}

// ---- Snapshots

SnapshotView RequestIdTable::view() const {
  std::string header;
  storage::Encoder numbers(header);
  for (const std::uint64_t number : {time_, term_.value, leader_ms_, record_bytes_}) {
    numbers.u64(number);
  }
  return [header = std::move(header), blocks = blocks_](std::ostream& out) {
    out << header;
    for (const Block& block : blocks)
      out << std::string_view(block.records.data(), block.records.size());
  };
}

// The snapshot's checksum is verified only at its end, so no size is trusted.
std::optional<std::uint64_t> RequestIdTable::restore(std::istream& in, std::uint64_t max_bytes) {
  std::array<char, table_header_bytes> header{};
  if (max_bytes < header.size() || !read_all(in, header)) return std::nullopt;
  storage::Decoder numbers({header.data(), header.size()});
  time_ = numbers.u64();
  term_ = {numbers.u64()};
  leader_ms_ = numbers.u64();
  const std::uint64_t size = numbers.u64();
  if (size > max_bytes - header.size()) return std::nullopt;
  while (record_bytes_ < size) {
    std::array<char, record_header_bytes> head{};
    if (!read_all(in, head)) return std::nullopt;
    const RecordHeader found = header_at(head.data());
    if (found.result_size > size || found.record_size() > size - record_bytes_) return std::nullopt;
    const std::span<char> record = allocate(found.record_size());
    std::ranges::copy(head, record.begin());
    if (!read_all(in, record.subspan(head.size()))) return std::nullopt;
    index(record.data());
  }
  return header.size() + size;
}

}  // namespace raft::net
