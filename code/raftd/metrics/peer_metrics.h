#pragma once
/// @file
/// The traffic and round-trip time between this member and each peer.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>

#include "raftd/metrics/families.h"

namespace raft::service {

/// Not thread-safe. Peers are named by member ID, and those not in set_peers() are ignored.
class PeerMetrics {
 public:
  explicit PeerMetrics(prometheus::Registry& registry);

  /// Adds the series of new peers, and removes those of former ones.
  void set_peers(std::uint64_t self, const std::set<std::uint64_t>& peers);
  void set_connected(std::uint64_t peer, bool connected);
  void sent(std::uint64_t peer, std::size_t bytes);
  /// A message was dropped, or a connection failed.
  void send_failed(std::uint64_t peer);
  void received(std::uint64_t peer, std::size_t bytes);
  void round_trip(std::uint64_t peer, std::chrono::nanoseconds duration);

 private:
  struct Series {
    prometheus::Gauge& active;
    prometheus::Counter& sent_bytes;
    prometheus::Counter& send_failures;
    prometheus::Counter& received_bytes;
    prometheus::Histogram& round_trips;
  };

  Series* find(std::uint64_t peer);

  GaugeFamily& active_;
  CounterFamily& sent_bytes_;
  CounterFamily& send_failures_;
  CounterFamily& received_bytes_;
  HistogramFamily& round_trips_;
  std::map<std::uint64_t, Series> peers_;
};

}  // namespace raft::service
