#pragma once
/// @file
/// The IDs that tell a member's directory from an old copy of it.
///
/// A copy has the same incarnation number as the original. So each start gets a random ID, which
/// the directory records and its peers remember. A copy lacks the starts that followed it. A
/// counter would not do, because the copy would count the same starts again.

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "raft/coordination/incarnations.h"
#include "raft/storage/encoding.h"

namespace raft::coordination {

/// The starts of one directory.
struct StartHistory {
  /// This many fit in a handshake for each of 64 members.
  static constexpr std::size_t max_ids = 16;

  std::uint64_t count = 0;
  std::vector<std::uint32_t> ids = {};  ///< of the latest starts, oldest first

  StartHistory with(std::uint32_t start) const;
  StartHistory without_latest() const;
  /// Whether neither can be a later state of the other. If one is `max_ids` or more starts ahead,
  /// we cannot tell, and assume that it is.
  bool diverges_from(const StartHistory& other) const;
  /// Whether `met` has a start that this history does not record.
  bool lacks(const StartHistory& met) const { return met.count > count || diverges_from(met); }

  /// count:u64 size:u8 id:u32*
  void encode(storage::Encoder& out) const;
  /// Returns false if the bytes are malformed.
  bool decode(storage::Decoder& in);

  friend bool operator==(const StartHistory&, const StartHistory&) = default;
};

/// The starts of its peers that one server knows. Each slot keeps only its highest ID's.
class PeerStarts {
 public:
  using Member = Incarnations::Member;

  /// Empty if it knows no start of that member.
  StartHistory of(Member member) const;
  /// The members whose histories diverge.
  std::set<Member> differences(const PeerStarts& theirs) const;
  /// Takes the history if it continues ours.
  void merge(Member member, const StartHistory& history);
  /// The same for each of their members but `self`.
  void merge(const PeerStarts& theirs, Member self);

  /// size:u8 (slot:u8 id:u64 history)*, in order of slot.
  void encode(storage::Encoder& out) const;
  /// Returns false if the bytes are malformed.
  bool decode(storage::Decoder& in);

  friend bool operator==(const PeerStarts&, const PeerStarts&) = default;

 private:
  struct Entry {
    std::uint64_t id = 0;
    StartHistory history = {};

    friend bool operator==(const Entry&, const Entry&) = default;
  };

  std::map<ServerId, Entry> slots_;
};

}  // namespace raft::coordination
