#pragma once
/// @file
/// Turns listen URLs into addresses, and checks their schemes against the TLS files. `urls` are
/// valid URLs, separated by commas. An error begins with `flag`, the option that they come from.

#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "raftd/tls/tls_files.h"

namespace raft::service {

/// Whether HOST:PORT is a loopback address.
bool on_this_machine(std::string_view address);

/// Every URL must use https if there is a certificate, and http otherwise.
/// @param insecure  whether other hosts may connect without verified TLS
std::expected<std::vector<std::string>, std::string> listen_addresses(std::string_view flag,
                                                                      const std::string& urls,
                                                                      const TlsFiles& tls,
                                                                      bool insecure);

/// A list with an https:// URL may also have http:// URLs, for tools on the same machine. Moves
/// those from `urls` to the result.
std::string take_plaintext_urls(std::string& urls);

/// Like listen_addresses(), for a list that may have such plaintext URLs.
std::expected<void, std::string> set_client_addresses(
    std::string_view flag, std::string urls, const TlsFiles& tls, bool insecure,
    std::vector<std::string>& addresses, std::vector<std::string>& plaintext_addresses);

}  // namespace raft::service
