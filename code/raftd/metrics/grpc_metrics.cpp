#include "raftd/metrics/grpc_metrics.h"

#include <utility>

namespace raft::service {

void GrpcMetrics::Method::handled(std::size_t code, std::chrono::nanoseconds duration) const {
  handled_.at(code)->Increment();
  if (latency_ != nullptr) latency_->Observe(in_seconds(duration));
}

GrpcMetrics::GrpcMetrics(prometheus::Registry& registry)
    : started_(add_counters(registry, "grpc_server_started_total", "Calls started.")),
      handled_(add_counters(registry, "grpc_server_handled_total", "Calls finished, by status.")),
      latency_(add_histograms(registry, "grpc_server_handling_seconds",
                              "Time from receiving a unary request to having its response.")),
      received_bytes_(add_counters(registry, "etcd_network_client_grpc_received_bytes_total",
                                   "Bytes of messages received from clients.")
                          .Add({})),
      sent_bytes_(add_counters(registry, "etcd_network_client_grpc_sent_bytes_total",
                               "Bytes of messages sent to clients.")
                      .Add({})) {
  // With these, the dashboard of an idle member shows zeros instead of "no data".
  method("/etcdserverpb.KV/Range", RpcType::unary);
  method("/etcdserverpb.Watch/Watch", RpcType::bidi_stream);
  method("/etcdserverpb.Lease/LeaseKeepAlive", RpcType::bidi_stream);
}

const GrpcMetrics::Method& GrpcMetrics::method(std::string_view path, RpcType type) {
  const std::lock_guard lock(mutex_);
  if (const auto found = methods_.find(path); found != methods_.end()) return found->second;
  return methods_.emplace(path, add_method(path, type)).first->second;
}

// Every code gets a series now, because rate() misses the increase that creates a series.
GrpcMetrics::Method GrpcMetrics::add_method(std::string_view path, RpcType type) {
  constexpr std::array type_names = {"unary", "client_stream", "server_stream", "bidi_stream"};
  const std::size_t slash = path.rfind('/');
  prometheus::Labels labels = {{"grpc_service", std::string(path.substr(1, slash - 1))},
                               {"grpc_method", std::string(path.substr(slash + 1))},
                               {"grpc_type", type_names.at(std::to_underlying(type))}};
  Method added;
  added.started_ = &started_.Add(labels);
  if (type == RpcType::unary) {
    // etcd's buckets start at 5 ms, which most requests stay below.
    const prometheus::Histogram::BucketBoundaries buckets = {
        0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10};
    added.latency_ = &latency_.Add(labels, buckets);
  }
  for (std::size_t code = 0; code < grpc_code_names.size(); ++code) {
    labels["grpc_code"] = grpc_code_names[code];
    added.handled_[code] = &handled_.Add(labels);
  }
  return added;
}

}  // namespace raft::service
