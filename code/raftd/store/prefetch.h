#pragma once
/// @file
/// Keys that are adjacent in key order are scattered in memory. A loop over a large range requests
/// them from memory ahead of time, so that it does not wait for one cache miss after another.

#include <cstddef>
#include <cstdint>

#include "raftd/store/key_value.h"

namespace raft::store {

/// Starts loading what a loop over `count` KeyValues needs after iteration `i`. `at(n)` returns the
/// nth. A key's bytes are requested later than its KeyValue, which contains their address.
template <class At>
void prefetch_after(std::size_t i, std::size_t count, const At& at) {
  constexpr std::size_t distance = 8;
  if (i + 2 * distance < count) {
    const KeyValue& kv = at(i + 2 * distance);
    __builtin_prefetch(&kv.key);
    __builtin_prefetch(&kv.version);
    __builtin_prefetch(&kv.lease);
  }
  if (i + distance < count) __builtin_prefetch(at(i + distance).key.data());
}

/// Starts loading the reference count of a Shared<KeyValue>. make_shared() puts it just before the
/// value. If it is elsewhere, this only wastes the prefetch.
inline void prefetch_reference_count(const KeyValue& kv) {
  const std::uintptr_t address = reinterpret_cast<std::uintptr_t>(&kv) - sizeof(void*);
  // NOLINTNEXTLINE(performance-no-int-to-ptr): the address lies outside `kv`
  __builtin_prefetch(reinterpret_cast<const void*>(address), 1);
}

}  // namespace raft::store
