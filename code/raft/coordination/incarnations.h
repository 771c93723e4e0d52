#pragma once
/// @file
/// Keeps a server with a lost or swapped directory out of its cluster, and two histories apart.
///
/// Raft assumes that a server's ID names one disk. A server that restarts with an empty directory
/// has forgotten its votes and entries, and cannot tell that from its first start. So each
/// directory gets a random *incarnation* number. A server sends all numbers that it knows ahead of
/// its messages, and the receiver stores them before it acts on a message. Any server that depends
/// on the vote or entry of another, even indirectly, therefore knows that one's number.
///
/// Any two majorities share a server. If they used two directories of that server, they know two
/// numbers for it, and their servers reject each other.

#include <compare>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "raft/core/vocabulary.h"

namespace raft::coordination {

/// The incarnation numbers that one server knows, including its own.
class Incarnations {
 public:
  /// The owner of a number.
  struct Member {
    ServerId slot = {};
    std::uint64_t id = 0;

    friend auto operator<=>(const Member&, const Member&) = default;
  };

  /// Stands for the cluster itself. Its number tells apart clusters that have the same cluster ID
  /// and no member in common. A server that joins has none, and adopts its first peer's.
  static constexpr Member origin{.slot = {0}, .id = 0};

  /// Why a server rejects a peer.
  struct Conflict {
    enum class Kind : std::uint8_t {
      peer_replaced,  ///< The peer has run with another directory, and must stop.
      self_replaced,  ///< This server has run with another directory, and must stop.
      two_histories,  ///< Neither side can tell which is right, so both keep running.
    };

    Kind kind = Kind::two_histories;
    Member member = {};  ///< whose numbers differ
  };

  /// A slot keeps the numbers of its first member and of its latest ones. Only a first member can
  /// vote before the others know its number, so two histories always differ in one of those.
  static constexpr std::size_t max_members_per_slot = 8;

  std::optional<std::uint64_t> find(Member member) const;
  void set(Member member, std::uint64_t number) { numbers_[member] = number; }
  bool empty() const { return numbers_.empty(); }
  /// Whether it has the number of any member but `self`.
  bool knows_peers(Member self) const;
  /// Whether this can be a later state of `earlier`.
  bool includes(const Incarnations& earlier) const;

  /// Returns the numbers that `self` must store before it accepts messages from `peer`.
  std::expected<Incarnations, Conflict> merge(Member self, Member peer,
                                              const Incarnations& theirs) const;

  /// checksum:u32 (slot:u8 id:u64 number:u64)*, in order of slot and ID.
  std::string encode() const;
  /// Accepts any bytes, and returns nothing if they are malformed.
  static std::optional<Incarnations> decode(std::string_view bytes);

  friend bool operator==(const Incarnations&, const Incarnations&) = default;

 private:
  bool differs(Member member, const Incarnations& theirs) const;
  std::optional<Conflict> find_conflict(Member self, Member peer, const Incarnations& theirs) const;
  void forget_old_members(Member self);

  std::map<Member, std::uint64_t> numbers_;
};

}  // namespace raft::coordination
