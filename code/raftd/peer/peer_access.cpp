#include "raftd/peer/peer_access.h"

#include <algorithm>
#include <utility>

#include "raft/replica/certificate_names.h"

namespace raft::service {

std::vector<std::string> peer_addresses(const std::vector<std::string>& urls) {
  std::vector<std::string> addresses;
  for (const std::string& url : urls) {
    if (auto address = member::host_and_port(url)) addresses.push_back(*std::move(address));
  }
  return addresses;
}

std::vector<std::string> dial_addresses(const std::vector<std::string>& urls, const TlsFiles& tls) {
  std::vector<std::string> addresses;
  for (const std::string& url : urls) {
    const auto address = member::host_and_port(url);
    if (!address) continue;
    const bool plaintext = tls.allows_plaintext && url.starts_with("http:");
    addresses.push_back(std::string(plaintext ? net::plaintext_prefix : "") + *address);
  }
  return addresses;
}

bool certificate_covers(const net::Inbound& connection, const std::vector<std::string>& urls) {
  if (!connection.certificate_names) return true;
  return std::ranges::any_of(peer_addresses(urls), [&](const std::string& address) {
    return net::is_named(*connection.certificate_names, address.substr(0, address.rfind(':')));
  });
}

// A member's certificate names the host in its peer URL. The URLs come from our own configuration,
// because a caller could claim any URL that matches its certificate.
std::optional<net::Access> peer_access(const net::Inbound& connection, const member::Member& self) {
  std::optional<net::Access> access;
  for (const member::AddressBook::Entry& peer : self.book().members()) {
    if (!certificate_covers(connection, peer.peer_urls)) continue;
    if (!self.was_removed(peer)) return net::Access::member;
    access = net::Access::guest;
  }
  // This member may have missed a peer's move, and have its new URL only from another member.
  for (const member::AddressBook::Entry& peer : self.book().members()) {
    if (!self.was_removed(peer) && certificate_covers(connection, self.urls_of(peer))) {
      return net::Access::member;
    }
  }
  return access;
}

}  // namespace raft::service
