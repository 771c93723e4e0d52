#pragma once
/// @file
/// A network address as text.

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

namespace raft::net {

/// A host name or an IP address (without brackets), and a TCP port.
struct Address {
  std::string host = {};
  std::uint16_t port = 0;

  friend bool operator==(const Address&, const Address&) = default;
};

/// Parses "example.com:7001", "10.0.0.1:7001" or "[::1]:7001".
std::expected<Address, std::string> parse_address(std::string_view text);
/// The inverse of parse_address().
std::string to_string(const Address& address);

}  // namespace raft::net
