#pragma once
/// @file
/// Matches a host against the names in a certificate (RFC 6125, section 6.4).

#include <string>
#include <string_view>
#include <vector>

namespace raft::net {

/// Whether one of the names in a certificate is that of the host. Both may be any text.
/// @param names  its subjectAltName: names, numbers, and "*.example.com" for everything right below
/// @param host   as an address has it: "a.example.com", "10.0.0.1" or "[::1]"
bool is_named(const std::vector<std::string>& names, std::string_view host);

}  // namespace raft::net
