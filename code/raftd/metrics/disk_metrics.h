#pragma once
/// @file
/// How long syncs take.

#include <chrono>
#include <string_view>

#include "raftd/metrics/families.h"

namespace raft::service {

/// Thread-safe.
class DiskMetrics {
 public:
  explicit DiskMetrics(prometheus::Registry& registry);

  /// @param file  a name in the log's directory
  void synced(std::string_view file, std::chrono::nanoseconds duration);

 private:
  prometheus::Histogram& wal_;
  prometheus::Histogram& other_;
};

}  // namespace raft::service
