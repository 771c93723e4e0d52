#include "raftd/metrics/peer_metrics.h"

#include <fmt/format.h>

#include <string>

namespace raft::service {

PeerMetrics::PeerMetrics(prometheus::Registry& registry)
    : active_(add_gauges(registry, "etcd_network_active_peers",
                         "1 if this member has a connection to the peer, otherwise 0.")),
      sent_bytes_(add_counters(registry, "etcd_network_peer_sent_bytes_total",
                               "Bytes of messages sent to the peer.")),
      send_failures_(add_counters(registry, "etcd_network_peer_sent_failures_total",
                                  "Dropped messages and failed connections to the peer.")),
      received_bytes_(add_counters(registry, "etcd_network_peer_received_bytes_total",
                                   "Bytes of messages received from the peer.")),
      round_trips_(add_histograms(registry, "etcd_network_peer_round_trip_time_seconds",
                                  "Round-trip time of pings to the peer.")) {}

void PeerMetrics::set_peers(std::uint64_t self, const std::set<std::uint64_t>& peers) {
  std::erase_if(peers_, [&](const auto& entry) {
    const auto& [peer, series] = entry;
    if (peers.contains(peer)) return false;
    active_.Remove(&series.active);
    sent_bytes_.Remove(&series.sent_bytes);
    send_failures_.Remove(&series.send_failures);
    received_bytes_.Remove(&series.received_bytes);
    round_trips_.Remove(&series.round_trips);
    return true;
  });
  for (const std::uint64_t peer : peers) {
    if (peers_.contains(peer)) continue;
    const std::string id = fmt::format("{:x}", peer);
    const prometheus::Labels to = {{"To", id}};
    peers_.emplace(peer, Series{active_.Add({{"Local", fmt::format("{:x}", self)}, {"Remote", id}}),
                                sent_bytes_.Add(to), send_failures_.Add(to),
                                received_bytes_.Add({{"From", id}}),
                                round_trips_.Add(to, doubling_buckets(0.0001, 16))});
  }
}

PeerMetrics::Series* PeerMetrics::find(std::uint64_t peer) {
  const auto found = peers_.find(peer);
  return found == peers_.end() ? nullptr : &found->second;
}

void PeerMetrics::set_connected(std::uint64_t peer, bool connected) {
  if (Series* const series = find(peer)) series->active.Set(connected ? 1 : 0);
}

void PeerMetrics::sent(std::uint64_t peer, std::size_t bytes) {
  if (Series* const series = find(peer)) series->sent_bytes.Increment(static_cast<double>(bytes));
}

void PeerMetrics::send_failed(std::uint64_t peer) {
  if (Series* const series = find(peer)) series->send_failures.Increment();
}

void PeerMetrics::received(std::uint64_t peer, std::size_t bytes) {
  Series* const series = find(peer);
  if (series != nullptr) series->received_bytes.Increment(static_cast<double>(bytes));
}

void PeerMetrics::round_trip(std::uint64_t peer, std::chrono::nanoseconds duration) {
  if (Series* const series = find(peer)) series->round_trips.Observe(in_seconds(duration));
}

}  // namespace raft::service
