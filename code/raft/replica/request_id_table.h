#pragma once
/// @file
/// The request IDs that have been applied, with their results. It is part of the replicated state.
///
///     table  := time:u64 term:u64 leader_ms:u64 size:u64 record*
///     record := expiry:u64 command_size:u32 command_checksum:u32 result_size:u64 id_size:u8
///               id result
///
/// Its time, in milliseconds, adds up how long each leader had led at its last entry with an ID. So
/// it can be slower than real time, but never faster.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <istream>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <unordered_map>

#include "raft/core/vocabulary.h"
#include "raft/net/state_machine.h"
#include "raft/wire/extension.h"

namespace raft::net {

/// Not thread-safe.
class RequestIdTable {
 public:
  struct Found {
    bool same_command = false;
    std::string_view result = {};
  };

  /// Advances the time to that of an entry, and forgets the IDs that have expired.
  void advance(Term term, std::uint64_t leader_ms);
  std::optional<Found> find(const wire::IdentifiedCommand& command) const;
  /// The ID must be new.
  void add(const wire::IdentifiedCommand& command, std::string_view result);
  /// The memory that the IDs count for. Equal tables give equal numbers on every platform.
  std::uint64_t bytes() const { return record_bytes_ + bytes_per_index_node * count_; }

  /// It shares the records, so this takes little time and memory.
  SnapshotView view() const;
  /// Reads into an empty table. Returns the number of bytes read, or nothing if they are malformed.
  std::optional<std::uint64_t> restore(std::istream& in, std::uint64_t max_bytes);

 private:
  static constexpr std::uint64_t bytes_per_index_node = 64;

  // Bytes are only ever appended to a block, so a view can read the earlier ones on its own thread.
  struct Block {
    std::shared_ptr<char[]> memory;
    std::span<char> records;  // those that have not expired
    std::size_t free = 0;     // bytes after them
  };

  std::span<char> allocate(std::size_t size);
  void index(const char* record);

  std::uint64_t time_ = 0;
  Term term_;
  std::uint64_t leader_ms_ = 0;  // at the last entry of that term
  std::deque<Block> blocks_;     // oldest first
  std::uint64_t record_bytes_ = 0;
  std::uint64_t count_ = 0;
  // The IDs point into the records. Clients choose them and could flood a bucket, so each bucket is
  // a tree. The short hash also keeps a rehash from pausing the commands.
  std::unordered_map<std::uint16_t, std::set<std::string_view>> buckets_;
};

}  // namespace raft::net
