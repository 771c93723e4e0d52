#pragma once
/// @file
/// Random requests for the store's tests.

#include <cstdint>
#include <string>

#include "raft/core/random.h"
#include "raftd/store/client.h"
#include "raftd/store/watches.h"

namespace raft::store {

// Draws requests about few keys, so that they meet.
class Drawing {
 public:
  explicit Drawing(std::uint64_t seed) : random_(seed) {}

  bool happens(std::uint32_t percent) { return random_.happens(percent * 10'000); }
  std::int64_t up_to(std::int64_t last) {
    return static_cast<std::int64_t>(random_.between(0, static_cast<std::uint64_t>(last)));
  }

  std::string key() { return std::string(1, static_cast<char>('a' + up_to(happens(40) ? 2 : 11))); }
  std::string range_end() {
    if (happens(50)) return "";
    return happens(20) ? to_the_last : key();
  }
  Revision revision(Revision now) { return happens(80) ? 0 : up_to(now + 1); }

  Range range(Revision now) {
    Range range{.key = key(), .range_end = range_end(), .revision = revision(now)};
    range.limit = happens(60) ? 0 : up_to(5);
    range.sort_order = static_cast<SortOrder>(up_to(2));
    range.sort_target = static_cast<SortTarget>(up_to(4));
    range.keys_only = happens(20);
    range.count_only = happens(10);
    for (Revision* bound : {&range.min_mod_revision, &range.max_mod_revision,
                            &range.min_create_revision, &range.max_create_revision}) {
      if (happens(10)) *bound = up_to(now);
    }
    return range;
  }
  Put put() {
    Put put{.key = key(), .prev_kv = happens(30)};
    put.ignore_value = happens(10);
    put.ignore_lease = happens(10);
    if (!put.ignore_value) put.value = std::to_string(up_to(20));
    if (!put.ignore_lease && happens(15)) put.lease = 1 + up_to(4);
    return put;
  }
  DeleteRange remove() { return {.key = key(), .range_end = range_end(), .prev_kv = happens(30)}; }
  Compare compare(Revision now) {
    return {.result = static_cast<CompareResult>(up_to(3)),
            .target = static_cast<CompareTarget>(up_to(4)),
            .key = key(),
            .range_end = range_end(),
            .number = happens(50) ? up_to(3) : up_to(now),
            .value = std::to_string(up_to(20))};
  }
  Txn txn(Revision now, int depth = 0) {
    Txn txn;
    for (auto left = up_to(2); left > 0; --left) txn.compare.push_back(compare(now));
    for (auto* branch : {&txn.success, &txn.failure}) {
      for (auto left = up_to(3); left > 0; --left) branch->push_back(operation(now, depth));
    }
    return txn;
  }
  Operation operation(Revision now, int depth) {
    if (happens(30) && depth < 3) return {txn(now, depth + 1)};
    if (happens(30)) return {range(now)};
    if (happens(25)) return {remove()};
    return {put()};
  }
  Request request(Revision now) {
    const auto kind = up_to(99);
    if (kind < 40) return put();
    if (kind < 50) return remove();
    if (kind < 85) return txn(now);
    if (kind < 87) return Compact{.revision = up_to(now + 1)};
    if (kind < 94) return LeaseGrant{.id = 1 + up_to(4), .ttl = 10};
    return LeaseRevoke{.id = 1 + up_to(4)};
  }
  WatchCreate watch(Revision now) {
    return {.key = key(),
            .range_end = happens(50) ? to_the_last : range_end(),
            .start_revision = happens(50) ? 0 : 1 + up_to(now + 3),
            .no_put = happens(10),
            .no_delete = happens(10),
            .prev_kv = happens(50)};
  }

 private:
  Random random_;
};

}  // namespace raft::store
