#pragma once
/// @file
/// The numbers that tell a member's directory from an empty one, or from another cluster's.
///
/// A server that restarts with an empty directory has forgotten its votes and entries, and cannot
/// tell that from its first start. So each directory gets a random *incarnation* number, which its
/// peers remember. coordination/admission.h compares them.

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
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

  /// A slot keeps the numbers of its first member and of its latest ones. Only a first member can
  /// vote before the others know its number, so two histories always differ in one of those.
  static constexpr std::size_t max_members_per_slot = 8;

  std::optional<std::uint64_t> find(Member member) const;
  void set(Member member, std::uint64_t number) { numbers_[member] = number; }
  void erase(Member member) { numbers_.erase(member); }
  bool empty() const { return numbers_.empty(); }
  /// Whether it has the number of any member but `self`.
  bool knows_peers(Member self) const;
  /// Whether this can be a later state of `earlier`.
  bool includes(const Incarnations& earlier) const;

  /// The members for which `theirs` has another number.
  std::set<Member> differences(const Incarnations& theirs) const;
  /// Whether both have the same number for some member, and so belong to one cluster.
  bool shares_a_number(const Incarnations& theirs) const;
  /// Adds the numbers that are missing here. It never forgets that of `self`.
  void merge(const Incarnations& theirs, Member self);

  /// checksum:u32 (slot:u8 id:u64 number:u64)*, in order of slot and ID.
  std::string encode() const;
  /// Accepts any bytes, and returns nothing if they are malformed.
  static std::optional<Incarnations> decode(std::string_view bytes);

  friend bool operator==(const Incarnations&, const Incarnations&) = default;

 private:
  void forget_old_members(Member self);

  std::map<Member, std::uint64_t> numbers_;
};

}  // namespace raft::coordination
