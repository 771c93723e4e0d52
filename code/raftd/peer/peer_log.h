#pragma once
/// @file
/// The log lines about peer connections, limited so that retries and strangers cannot flood the
/// log.

#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "raft/transport/handshake.h"
#include "raft/transport/peer_transport.h"
#include "raftd/member/address_book.h"

namespace raft::service {

/// Belongs to the loop's thread.
class PeerLog {
 public:
  void connected(const member::AddressBook::Entry& peer);
  void outbound_failed(const member::AddressBook::Entry& peer, const net::Failure& failure);
  void inbound_failed(const net::Inbound& connection, const net::Failure& failure);
  /// Warns, once, if the peer's URL promises TLS.
  void dialing_without_certificate(const member::AddressBook::Entry& peer);
  /// Forgets the peers that are not in the book.
  void retain(const member::AddressBook& book);

 private:
  struct Outage {
    std::uint64_t failures = 0;
    std::set<std::string> logged_reasons;
  };

  void report_http2(const std::string& address);

  std::map<std::uint64_t, Outage> outages_;  // by member ID
  std::chrono::steady_clock::time_point next_http2_report_;
  std::chrono::steady_clock::time_point next_inbound_report_;
  bool reported_missing_certificate_ = false;
};

}  // namespace raft::service
