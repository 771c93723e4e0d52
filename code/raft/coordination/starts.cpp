#include "raft/coordination/starts.h"

#include <algorithm>
#include <optional>

namespace raft::coordination {
namespace {

// The ID of the nth start, unless it is too long ago.
std::optional<std::uint32_t> id_of_start(const StartHistory& history, std::uint64_t n) {
  const std::uint64_t later_starts = history.count - n;
  if (later_starts >= history.ids.size()) return std::nullopt;
  return history.ids[history.ids.size() - 1 - later_starts];
}

}  // namespace

StartHistory StartHistory::with(std::uint32_t start) const {
  StartHistory next{.count = count + 1, .ids = ids};
  if (next.ids.size() == max_ids) next.ids.erase(next.ids.begin());
  next.ids.push_back(start);
  return next;
}

StartHistory StartHistory::without_latest() const {
  if (ids.empty()) return *this;
  return {.count = count - 1, .ids = {ids.begin(), ids.end() - 1}};
}

// Histories that have diverged never agree again, so the last position that both have decides.
bool StartHistory::diverges_from(const StartHistory& other) const {
  const std::uint64_t common = std::min(count, other.count);
  const auto ours = id_of_start(*this, common);
  const auto theirs = id_of_start(other, common);
  return ours && theirs && ours != theirs;
}

void StartHistory::encode(storage::Encoder& out) const {
  out.u64(count);
  out.u8(static_cast<std::uint8_t>(ids.size()));
  for (const std::uint32_t id : ids) out.u32(id);
}

bool StartHistory::decode(storage::Decoder& in) {
  count = in.u64();
  ids.resize(in.u8());
  for (std::uint32_t& id : ids) id = in.u32();
  return !in.failed() && ids.size() <= std::min<std::uint64_t>(count, max_ids);
}

StartHistory PeerStarts::of(Member member) const {
  const auto found = slots_.find(member.slot);
  if (found == slots_.end() || found->second.id != member.id) return {};
  return found->second.history;
}

std::set<PeerStarts::Member> PeerStarts::differences(const PeerStarts& theirs) const {
  std::set<Member> members;
  for (const auto& [slot, entry] : slots_) {
    const Member member{.slot = slot, .id = entry.id};
    if (entry.history.diverges_from(theirs.of(member))) members.insert(member);
  }
  return members;
}

void PeerStarts::merge(Member member, const StartHistory& history) {
  if (history.count == 0) return;
  Entry& entry = slots_[member.slot];
  const bool continues = member.id == entry.id && history.count > entry.history.count &&
                         !history.diverges_from(entry.history);
  if (continues || member.id > entry.id) entry = {.id = member.id, .history = history};
}

void PeerStarts::merge(const PeerStarts& theirs, Member self) {
  for (const auto& [slot, entry] : theirs.slots_) {
    const Member member{.slot = slot, .id = entry.id};
    if (member != self) merge(member, entry.history);
  }
}

void PeerStarts::encode(storage::Encoder& out) const {
  out.u8(static_cast<std::uint8_t>(slots_.size()));
  for (const auto& [slot, entry] : slots_) {
    out.u8(slot.value);
    out.u64(entry.id);
    entry.history.encode(out);
  }
}

bool PeerStarts::decode(storage::Decoder& in) {
  for (unsigned left = in.u8(); left > 0; --left) {
    const ServerId slot{in.u8()};
    if (slot.value < 1 || slot.value > ServerId::highest) return false;
    slots_[slot].id = in.u64();
    if (!slots_[slot].history.decode(in)) return false;
  }
  return !in.failed();
}

}  // namespace raft::coordination
