#include "raftd/security/key_set.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace raft::security {

// Between a key and the same with a zero byte behind it there is no other. So one key is a range,
// too.
KeySet::End KeySet::end_of(const store::KeyRange& range) {
  if (range.one_key()) return {.key = std::string(range.first()) + '\0'};
  if (range.unbounded()) return {.nowhere = true};
  return {.key = std::string(range.end())};
}

void KeySet::add(const store::KeyRange& range) {
  std::string first(range.first());
  End end = end_of(range);
  if (end <= End{.key = first}) return;
  auto next = ranges_.upper_bound(first);
  if (next != ranges_.begin() && std::prev(next)->second >= End{.key = first}) {
    --next;
    first = next->first;
  }
  while (next != ranges_.end() && End{.key = next->first} <= end) {
    end = std::max(end, next->second);
    next = ranges_.erase(next);
  }
  ranges_.emplace(std::move(first), std::move(end));
}

bool KeySet::covers(const store::KeyRange& range) const {
  const auto next = ranges_.upper_bound(range.first());
  if (next == ranges_.begin()) return false;
  const End& end = std::prev(next)->second;
  return end > End{.key = std::string(range.first())} && end >= end_of(range);
}

std::optional<std::string> KeySet::first_missing(std::string_view key) const {
  if (!covers({key, ""})) return std::string(key);
  const End& end = std::prev(ranges_.upper_bound(key))->second;
  return end.nowhere ? std::nullopt : std::optional(end.key);
}

}  // namespace raft::security
