#include "raftd/listener/wildcard.h"

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <optional>

namespace raft::service {
namespace {

// Whether an IPv6 socket also accepts IPv4 connections, or nothing if the machine has no IPv6.
std::optional<bool> ipv6_is_dual_stack() {
  const int probe = ::socket(AF_INET6, SOCK_STREAM, 0);
  if (probe < 0) return std::nullopt;
  int ipv6_only = 0;
  socklen_t size = sizeof ipv6_only;
  ::getsockopt(probe, IPPROTO_IPV6, IPV6_V6ONLY, &ipv6_only, &size);
  ::close(probe);
  return ipv6_only == 0;
}

}  // namespace

std::vector<std::string> with_ipv6_wildcards(const std::vector<std::string>& addresses) {
  const std::optional<bool> dual_stack = ipv6_is_dual_stack();
  std::vector<std::string> result;
  for (const std::string& address : addresses) {
    const std::string port = address.substr(address.rfind(':'));
    const std::string wildcard = "[::]" + port;
    const bool conflicts = std::ranges::any_of(addresses, [&](const std::string& other) {
      return other != wildcard && other.ends_with("]" + port);
    });
    const bool extend = address == "0.0.0.0" + port && dual_stack.has_value() && !conflicts;
    if (!extend || dual_stack == false) result.push_back(address);
    if (extend) result.push_back(wildcard);
  }
  return result;
}

}  // namespace raft::service
