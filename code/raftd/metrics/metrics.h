#pragma once
/// @file
/// The counters and histograms that a running member updates. Their names, labels and buckets are
/// etcd's, so that its dashboard and alerts work.

#include <prometheus/registry.h>

#include "raftd/metrics/disk_metrics.h"
#include "raftd/metrics/grpc_metrics.h"
#include "raftd/metrics/peer_metrics.h"

namespace raft::service {

/// Any thread may collect the registry while the others update it.
struct Metrics {
  prometheus::Registry registry;
  DiskMetrics disk{registry};
  GrpcMetrics grpc{registry};
  PeerMetrics peers{registry};
};

}  // namespace raft::service
