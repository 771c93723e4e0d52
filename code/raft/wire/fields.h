#pragma once
/// @file
/// The fields of a message as bytes. Which fields there are is said in node/messages.h, and nowhere
/// else; here is how a field of each type is written. Numbers have their lowest byte first.
///
///     flag     := 0:u8 | 1:u8
///     bytes    := size:u32 byte*
///     position := term:u64 index:u64
///     entries  := count:u32 { term:u64 kind:u8 content:bytes }
///     snapshot := last:position members_since:u64 members:bytes size:u64 checksum:u32
///
/// There is one way to write each value, and the reader takes no other.

#include <concepts>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/core/ensure.h"
#include "raft/core/log.h"
#include "raft/core/snapshot.h"
#include "raft/node/entries.h"
#include "raft/storage/encoding.h"

namespace raft::wire {

/// The size of an entry without content, in bytes.
inline constexpr std::size_t smallest_entry = 13;

/// Appends fields to a text.
class FieldWriter {
 public:
  explicit FieldWriter(std::string& out) : text_(out), out_(out) {}

  void write(std::same_as<bool> auto flag) { out_.u8(flag); }
  void write(std::same_as<std::uint32_t> auto number) { out_.u32(number); }
  void write(std::same_as<std::uint64_t> auto number) { out_.u64(number); }
  void write(std::string_view bytes) {
    write(size_of(bytes));
    out_.bytes(bytes);
  }
  void write(Term term) { write(term.value); }
  void write(LogIndex index) { write(index.value); }
  void write(LogPosition position) { write(position.term), write(position.index); }
  void write(const Entry& entry) {
    write(entry.term);
    out_.u8(static_cast<std::uint8_t>(entry.kind));
    write(entry.command.bytes());
  }
  void write(const Entries& entries) {
    make_room_for(entries);
    write(size_of(entries));
    for (const Entry& entry : entries) write(entry);
  }
  void write(const Snapshot& snapshot) { write(snapshot.fields()); }
  template <class... Fields>
  void write(const std::tuple<Fields...>& fields) {
    std::apply([&](const auto&... field) { (write(field), ...); }, fields);
  }

 private:
  static std::uint32_t size_of(const auto& many) {
    const auto size = static_cast<std::uint32_t>(many.size());
    ensure(size == many.size(), "a message of less than 4 GiB");
    return size;
  }

  // A text that grows bit by bit would be copied again and again. AppendEntries has one more
  // number after its entries.
  void make_room_for(const Entries& entries) {
    std::size_t size = text_.size() + sizeof(std::uint32_t) + sizeof(std::uint64_t);
    for (const Entry& entry : entries) size += smallest_entry + entry.command.bytes().size();
    text_.reserve(size);
  }

  std::string& text_;
  storage::Encoder out_;
};

/// Takes fields from the front of any bytes. From where something is wrong, what it yields means
/// nothing.
class FieldReader {
 public:
  explicit FieldReader(std::string_view bytes) : in_(bytes) {}

  void read(bool& flag) { flag = one_of(2, "a flag is neither yes nor no") == 1; }
  void read(std::uint32_t& number) { number = in_.u32(); }
  void read(std::uint64_t& number) { number = in_.u64(); }
  void read(std::string& bytes) { bytes = next_bytes(); }
  void read(Command& command) {
    command = block_ ? Command(block_, next_bytes()) : Command(next_bytes());
  }
  void read(Term& term) { read(term.value); }
  void read(LogIndex& index) { read(index.value); }
  void read(LogPosition& position) { read(position.term), read(position.index); }
  void read(Entry& entry) {
    read(entry.term);
    entry.kind = EntryKind{one_of(4, "an entry is of no kind that there is")};
    read(entry.command);
  }
  void read(Entries& entries) {
    const std::uint32_t count = in_.u32();
    if (count > in_.rest().size() / smallest_entry) refuse("more entries are announced than fit");
    if (count == 0 || !wrong_.empty()) return;
    // One copy of the rest serves all the commands, which saves an allocation for each.
    const std::string_view rest = in_.rest();
    block_ = std::make_shared_for_overwrite<char[]>(rest.size());
    rest.copy(block_.get(), rest.size());
    in_ = storage::Decoder({block_.get(), rest.size()});
    std::vector<Entry> read_entries(count);
    for (Entry& entry : read_entries) read(entry);
    entries = Entries(std::move(read_entries));
  }
  void read(Snapshot& snapshot) {
    read(snapshot.last), read(snapshot.members_since), read(snapshot.members);
    read(snapshot.size), read(snapshot.checksum);
  }
  template <class... Fields>
  void read(std::tuple<Fields...>& fields) {
    std::apply([&](auto&... field) { (read(field), ...); }, fields);
  }

  /// What is wrong with the bytes, if these were all the fields; empty: nothing.
  std::string_view wrong() const {
    if (!wrong_.empty()) return wrong_;
    if (in_.failed()) return "it ends too early";
    return in_.rest().empty() ? "" : "something stands behind its last field";
  }

 private:
  std::string_view next_bytes() {
    const std::uint32_t size = in_.u32();
    return in_.bytes(size);
  }
  std::uint8_t one_of(std::uint8_t values, std::string_view otherwise) {
    const std::uint8_t value = in_.u8();
    if (value < values) return value;
    refuse(otherwise);
    return 0;
  }
  void refuse(std::string_view why) {
    if (wrong_.empty()) wrong_ = why;
  }

  storage::Decoder in_;
  std::shared_ptr<char[]> block_;  // if set, `in_` reads from it
  std::string_view wrong_;
};

}  // namespace raft::wire
