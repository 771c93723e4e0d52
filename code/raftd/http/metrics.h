#pragma once
/// @file
/// The /metrics endpoint, in Prometheus's text format.

#include <memory>
#include <mutex>
#include <vector>

#include "raft/transport/event_loop.h"
#include "raftd/http/http_listener.h"
#include "raftd/runtime/runtime.h"

namespace raft::service {

/// Anyone may request the metrics. The page is therefore written on a thread of its own, once for
/// all waiting requests, so that a flood of them delays neither Raft nor the health checks.
class MetricsPage {
 public:
  /// `runtime` must outlive the page.
  explicit MetricsPage(Runtime& runtime);

  /// Responds later, with values sampled after this call. Thread-safe.
  void serve(std::shared_ptr<HttpAnswer> answer);

 private:
  void respond();

  Runtime& runtime_;
  std::mutex mutex_;  // guards waiting_
  std::vector<std::shared_ptr<HttpAnswer>> waiting_;
  net::EventLoop thread_;  // last, so that it stops first
};

}  // namespace raft::service
