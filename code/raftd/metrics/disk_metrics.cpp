#include "raftd/metrics/disk_metrics.h"

#include "raft/storage/segment.h"

namespace raft::service {
namespace {

prometheus::Histogram& add_sync_histogram(prometheus::Registry& registry, const char* name,
                                          const char* help) {
  return add_histograms(registry, name, help).Add({}, doubling_buckets(0.001, 14));
}

}  // namespace

// raftd has no database file. Its snapshots do that job, so their syncs stand in for its commits.
DiskMetrics::DiskMetrics(prometheus::Registry& registry)
    : wal_(add_sync_histogram(registry, "etcd_disk_wal_fsync_duration_seconds",
                              "Time to sync the write-ahead log.")),
      other_(add_sync_histogram(registry, "etcd_disk_backend_commit_duration_seconds",
                                "Time to sync a snapshot chunk, the manifest or a new segment.")) {}

void DiskMetrics::synced(std::string_view file, std::chrono::nanoseconds duration) {
  (storage::segment_number(file) ? wal_ : other_).Observe(in_seconds(duration));
}

}  // namespace raft::service
