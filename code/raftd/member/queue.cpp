#include "raftd/member/queue.h"

#include <fmt/format.h>

#include <utility>
#include <variant>

namespace raft::member {
namespace {

store::Compare compare_made(std::string key, store::Revision revision) {
  return {.target = store::CompareTarget::create, .key = std::move(key), .number = revision};
}

}  // namespace

std::string Place::key() const { return fmt::format("{}/{:x}", queue, lease); }

store::Txn taking(const Place& place) {
  const store::Put put{.key = place.key(), .value = place.value, .lease = place.lease};
  const store::Txn change_value{
      .compare = {{.result = store::CompareResult::not_equal,
                   .target = store::CompareTarget::value,
                   .key = place.key(),
                   .value = place.value}},
      .success = {{put}},
  };
  return {
      .compare = {compare_made(place.key(), 0)}, .success = {{put}}, .failure = {{change_value}}};
}

store::Txn if_kept(std::string key, store::Revision taken, store::Operation then) {
  return {.compare = {compare_made(std::move(key), taken)}, .success = {std::move(then)}};
}

// '0' is the character behind '/'.
store::Range all_in(const std::string& queue) {
  return {.key = queue + "/", .range_end = queue + "0"};
}

store::Range first_in(const std::string& queue, store::Revision revision) {
  store::Range range = all_in(queue);
  range.limit = 1;
  range.revision = revision;
  range.sort_order = store::SortOrder::ascend;
  range.sort_target = store::SortTarget::create;
  return range;
}

store::Range predecessor_in(const std::string& queue, store::Revision taken) {
  store::Range range = all_in(queue);
  range.limit = 1;
  range.sort_order = store::SortOrder::descend;
  range.sort_target = store::SortTarget::create;
  range.max_create_revision = taken - 1;
  return range;
}

std::optional<std::string> next_before(const std::string& queue, store::Revision taken,
                                       const store::Store& store) {
  const store::Range range = predecessor_in(queue, taken);
  const auto keys = std::get<store::RangeResponse>(store.read(range)->body).kvs;
  return keys.empty() ? std::nullopt : std::optional(keys.front()->key);
}

}  // namespace raft::member
