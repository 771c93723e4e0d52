#pragma once
/// @file
/// Shows a failure of raft::testing::fuzz() in the book's replay. It is the library `raft::replay`.

#include <expected>
#include <string>

#include "raft/testing/fuzz.h"

namespace raft::testing {

/// Writes one HTML file that plays the failed run, up to the entry at which the replicas part. It
/// fails if the file cannot be written, or if `esbuild` was missing when the library was built.
[[nodiscard]] std::expected<void, std::string> write_replay(const Failure& failure,
                                                            const std::string& path);

}  // namespace raft::testing
