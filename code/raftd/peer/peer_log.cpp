#include "raftd/peer/peer_log.h"

#include <fmt/format.h>

#include <string_view>
#include <utility>

#include "analysis/text/readable.h"
#include "raftd/base/log_line.h"
#include "raftd/peer/peer_access.h"
#include "raftd/tls/tls_policy.h"

namespace raft::service {
namespace {

// A member that restarts is usually back before this many attempts have failed.
constexpr std::uint64_t failures_before_warning = 5;
constexpr std::size_t max_reasons_per_outage = 4;
constexpr std::size_t max_reason_length = 400;

std::string display_name(const member::AddressBook::Entry& peer) {
  return peer.name.empty() ? "a new member" : readable(peer.name);
}

bool is_due(std::chrono::steady_clock::time_point& next, std::chrono::seconds interval) {
  const auto now = std::chrono::steady_clock::now();
  if (now < next) return false;
  next = now + interval;
  return true;
}

}  // namespace

void PeerLog::connected(const member::AddressBook::Entry& peer) {
  outages_.erase(peer.id);
  log_line(Gravity::info, "connected to " + display_name(peer));
}

void PeerLog::outbound_failed(const member::AddressBook::Entry& peer, const net::Failure& failure) {
  const std::string url = readable(peer.peer_urls.empty() ? "" : peer.peer_urls.front());
  if (failure.kind == net::Failure::Kind::http2) report_http2(url);
  const std::string reason = shortened(readable(failure.reason), max_reason_length);
  log_line(Gravity::debug,
           fmt::format("connection to peer {} at {} failed: {}", display_name(peer), url, reason));
  Outage& outage = outages_[peer.id];
  if (++outage.failures < failures_before_warning) return;
  if (outage.logged_reasons.size() == max_reasons_per_outage) return;
  if (!outage.logged_reasons.insert(reason).second) return;
  log_line(Gravity::warning,
           fmt::format("cannot reach {} at {}: {}", display_name(peer), url, reason));
}

void PeerLog::inbound_failed(const net::Inbound& connection, const net::Failure& failure) {
  if (failure.kind == net::Failure::Kind::http2) return report_http2(connection.remote_address);
  constexpr std::string_view tls_prefix = "TLS: ";
  std::string_view reason = failure.reason;
  if (reason.starts_with(tls_prefix) || reason == wrong_peer_certificate) {
    if (reason.starts_with(tls_prefix)) reason.remove_prefix(tls_prefix.size());
    return log_tls_failure(TlsSide::peer, connection.remote_address, reason);
  }
  if (failure.kind != net::Failure::Kind::protocol) return;
  if (!is_due(next_inbound_report_, std::chrono::minutes(1))) return;
  log_line(Gravity::warning, fmt::format("closed a connection from {} to the peer port: {}",
                                         connection.remote_address, readable(failure.reason)));
}

void PeerLog::dialing_without_certificate(const member::AddressBook::Entry& peer) {
  for (const std::string& url : peer.peer_urls) {
    if (!url.starts_with("https:") || std::exchange(reported_missing_certificate_, true)) continue;
    log_line(Gravity::warning,
             fmt::format("connecting to {} without TLS, because this member has no peer "
                         "certificate. Set --peer-cert-file",
                         readable(url)));
  }
}

void PeerLog::retain(const member::AddressBook& book) {
  std::erase_if(outages_, [&](const auto& outage) { return book.find(outage.first) == nullptr; });
}

void PeerLog::report_http2(const std::string& address) {
  if (!is_due(next_http2_report_, std::chrono::minutes(10))) return;
  log_line(Gravity::warning,
           fmt::format("{} uses HTTP/2 on a peer connection. A client or a peer URL has the wrong "
                       "port",
                       address));
}

}  // namespace raft::service
