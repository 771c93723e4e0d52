#include "raftd/store/leases.h"

#include <limits>
#include <utility>

#include "raft/core/ensure.h"
#include "raft/core/random.h"

namespace raft::store {

Leases::Leases(const std::vector<Lease>& leases, std::uint64_t chosen) : chosen_(chosen) {
  for (const Lease& lease : leases) grant(lease);
}

std::vector<std::string> Leases::keys_of(LeaseId id) const {
  std::vector<std::string> keys;
  for (auto one = attachments_.from({id, ""}); one != attachments_.end() && one->first == id;
       ++one) {
    keys.push_back(one->second);
  }
  return keys;
}

const std::string* Leases::next_key_of(LeaseId id, std::string_view from) const {
  const auto found = attachments_.from({id, std::string(from)});
  return found != attachments_.end() && found->first == id ? &found->second : nullptr;
}

std::uint64_t Leases::count_keys(LeaseId id) const {
  AttachmentCount total;
  const auto add = [&](const AttachmentCount& part) {
    total.add(part);
    return true;
  };
  attachments_.scan(
      attachments_.from({id, ""}),
      attachments_.partition_point([&](const Attachment& one) { return one.first <= id; }),
      Direction::ascending, add,
      [&](const Attachment& one) { return add(AttachmentCount::of(one)); });
  return total.count;
}

// Counted, as the servers must choose the same; stirred, so that it looks like no one's own.
LeaseId Leases::choose_id() {
  constexpr auto largest = static_cast<std::uint64_t>(std::numeric_limits<LeaseId>::max());
  LeaseId id = 0;
  while (id == 0 || find(id) != nullptr) id = static_cast<LeaseId>(stirred(++chosen_) & largest);
  return id;
}

void Leases::end(LeaseId id) {
  ensure(find(id) != nullptr && keys_of(id).empty(), "a lease without keys");
  leases_.erase(leases_.from(id));
}

void Leases::set_remaining(LeaseId id, std::int64_t seconds) {
  if (find(id) != nullptr) leases_.edit(leases_.from(id)).remaining = seconds;
}

void Leases::move(std::string_view key, LeaseId from, LeaseId to) {
  if (from == to) return;
  if (from != 0) attachments_.erase(attachments_.from({from, std::string(key)}));
  if (to != 0) attachments_.insert({to, std::string(key)});
}

}  // namespace raft::store
