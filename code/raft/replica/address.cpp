#include "raft/replica/address.h"

#include <algorithm>
#include <charconv>
#include <system_error>

namespace raft::net {

std::expected<Address, std::string> parse_address(std::string_view text) {
  const auto invalid = [&] {
    return std::unexpected("invalid address '" + std::string(text) +
                           "': expected HOST:PORT, such as 10.0.0.1:7001 or [::1]:7001");
  };
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) return invalid();
  std::string_view host = text.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) {
    host = host.substr(1, host.size() - 2);
  } else if (host.contains(':')) {
    return invalid();
  }
  const auto is_illegal = [](unsigned char c) { return c <= ' ' || c == '/' || c >= 127; };
  if (host.empty() || std::ranges::any_of(host, is_illegal)) return invalid();
  Address address{.host = std::string(host)};
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data() + colon + 1, end, address.port);
  if (error != std::errc() || rest != end) return invalid();
  return address;
}

std::string to_string(const Address& address) {
  const std::string host = address.host.contains(':') ? "[" + address.host + "]" : address.host;
  return host + ":" + std::to_string(address.port);
}

}  // namespace raft::net
