#pragma once
/// @file
/// Identifies reads that would occupy the store's thread for too long. A server evaluates them on
/// another thread, against a copy of the store (see Store for the rules).

#include <cstddef>

#include "raftd/store/requests.h"
#include "raftd/store/store.h"

namespace raft::store {

/// The most index entries that a small read visits. A page of 10,000 keys still fits.
inline constexpr std::size_t max_small_read_entries = 10'240;

/// Whether evaluating the read may visit more than `max_entries` index entries. It visits no more
/// than that itself, and none for a single key.
///
/// For a Range with a limit in key order, only the page is considered, and not the count of the
/// remaining keys. That count is cheap from the second page on, but only if all pages are read from
/// the same store and not from copies (store/count_cache.h).
bool is_large(const Question& question, const Store& store,
              std::size_t max_entries = max_small_read_entries);

/// The same for a write's response: its ranges, compares and `prev_kv`. A server executes such a
/// request with `want_response = false`, and gets the response from Store::preview() on a copy
/// that it made before.
bool has_large_response(const Request& request, const Store& store,
                        std::size_t max_entries = max_small_read_entries);

}  // namespace raft::store
