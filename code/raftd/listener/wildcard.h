#pragma once
/// @file
/// In etcd, as in all Go programs, the address 0.0.0.0 stands for every address of the machine,
/// including those of IPv6.

#include <string>
#include <vector>

namespace raft::service {

/// The addresses to bind so that each 0.0.0.0:PORT accepts IPv6 connections too. One stays as it is
/// if the machine has no IPv6, or if the list has an IPv6 address with the same port.
std::vector<std::string> with_ipv6_wildcards(const std::vector<std::string>& addresses);

}  // namespace raft::service
