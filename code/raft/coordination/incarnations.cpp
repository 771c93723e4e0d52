#include "raft/coordination/incarnations.h"

#include <algorithm>
#include <vector>

#include "raft/core/checksum.h"
#include "raft/storage/encoding.h"

namespace raft::coordination {

std::optional<std::uint64_t> Incarnations::find(Member member) const {
  const auto found = numbers_.find(member);
  if (found == numbers_.end()) return std::nullopt;
  return found->second;
}

bool Incarnations::knows_peers(Member self) const {
  return std::ranges::any_of(
      numbers_, [&](const auto& entry) { return entry.first != self && entry.first != origin; });
}

// A number is forgotten only for a later member of its slot.
bool Incarnations::includes(const Incarnations& earlier) const {
  return std::ranges::all_of(earlier.numbers_, [&](const auto& entry) {
    const auto found = numbers_.lower_bound(entry.first);
    if (found == numbers_.end() || found->first.slot != entry.first.slot) return false;
    return found->first != entry.first || found->second == entry.second;
  });
}

std::set<Incarnations::Member> Incarnations::differences(const Incarnations& theirs) const {
  std::set<Member> members;
  for (const auto& [member, number] : numbers_) {
    if (theirs.find(member).value_or(number) != number) members.insert(member);
  }
  return members;
}

// Founders derive the origin from their addresses, so a rebuilt cluster has the same one.
bool Incarnations::shares_a_number(const Incarnations& theirs) const {
  return std::ranges::any_of(numbers_, [&](const auto& entry) {
    return entry.first != origin && theirs.find(entry.first) == entry.second;
  });
}

void Incarnations::merge(const Incarnations& theirs, Member self) {
  numbers_.insert(theirs.numbers_.begin(), theirs.numbers_.end());
  forget_old_members(self);
}

// This keeps the numbers within one frame of a handshake.
void Incarnations::forget_old_members(Member self) {
  std::map<ServerId, std::vector<Member>> slots;
  for (const auto& [member, number] : numbers_) slots[member.slot].push_back(member);
  for (const auto& [slot, members] : slots) {
    for (std::size_t i = 1; i + max_members_per_slot <= members.size(); ++i) {
      if (members[i] != self) numbers_.erase(members[i]);
    }
  }
}

std::string Incarnations::encode() const {
  std::string entries;
  storage::Encoder out(entries);
  for (const auto& [member, number] : numbers_) {
    out.u8(member.slot.value);
    out.u64(member.id);
    out.u64(number);
  }
  std::string checksum;
  storage::Encoder(checksum).u32(crc32c(entries));
  return checksum + entries;
}

std::optional<Incarnations> Incarnations::decode(std::string_view bytes) {
  storage::Decoder in(bytes);
  const std::uint32_t checksum = in.u32();
  if (checksum != crc32c(in.rest())) return std::nullopt;
  Incarnations known;
  while (!in.rest().empty()) {
    const Member member{.slot = {in.u8()}, .id = in.u64()};
    const bool has_slot = member.slot.value >= 1 && member.slot.value <= ServerId::highest;
    if (!has_slot && member != origin) return std::nullopt;
    known.set(member, in.u64());
  }
  if (in.failed()) return std::nullopt;
  return known;
}

}  // namespace raft::coordination
