#include "raftd/listener/listen_urls.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "raftd/base/addresses.h"

namespace raft::service {

// A name may begin with "127.", too, and be anybody's.
bool on_this_machine(std::string_view address) {
  const std::string_view host = address.substr(0, address.rfind(':'));
  const bool all_numbers = host.find_first_not_of("0123456789.") == host.npos;
  return host == "localhost" || host == "[::1]" || (host.starts_with("127.") && all_numbers);
}

std::expected<std::vector<std::string>, std::string> listen_addresses(std::string_view flag,
                                                                      const std::string& urls,
                                                                      const TlsFiles& tls,
                                                                      bool insecure) {
  const char* const certificate = flag.contains("peer") ? "--peer-cert-file" : "--cert-file";
  const char* const remedy =
      flag.contains("peer")
          ? "Set --peer-cert-file, --peer-key-file and --peer-trusted-ca-file"
          : "Set --cert-file and --key-file, and either require client certificates with "
            "--trusted-ca-file or set up passwords with 'raftd enable-auth'";
  std::vector<std::string> addresses;
  for (const std::string& url : split_at_commas(urls)) {
    if (url.starts_with("https:") && !tls.used()) {
      return std::unexpected(fmt::format("{}: {} requires a certificate. Set {}, or use http://",
                                         flag, url, certificate));
    }
    if (url.starts_with("http:") && tls.used()) {
      return std::unexpected(fmt::format(
          "{}: {} is not encrypted, but the member has a certificate. Use https://", flag, url));
    }
    addresses.push_back(host_and_port(url).value());
    if (!insecure && !on_this_machine(addresses.back()) && (!tls.used() || tls.self_signed)) {
      return std::unexpected(fmt::format(
          "{}: other hosts could connect to {} and read or write all data.\n{}. 'raftd certs' "
          "generates certificates. Otherwise, listen on 127.0.0.1, or add --insecure.",
          flag, url, remedy));
    }
  }
  return addresses;
}

std::string take_plaintext_urls(std::string& urls) {
  std::vector<std::string> secure;
  std::vector<std::string> plaintext;
  for (const std::string& url : split_at_commas(urls)) {
    (url.starts_with("https:") ? secure : plaintext).push_back(url);
  }
  if (secure.empty()) return "";
  urls = fmt::format("{}", fmt::join(secure, ","));
  return fmt::format("{}", fmt::join(plaintext, ","));
}

std::expected<void, std::string> set_client_addresses(
    std::string_view flag, std::string urls, const TlsFiles& tls, bool insecure,
    std::vector<std::string>& addresses, std::vector<std::string>& plaintext_addresses) {
  const auto plaintext = listen_addresses(flag, take_plaintext_urls(urls), {}, insecure);
  const auto others = listen_addresses(flag, urls, tls, insecure);
  if (!others || !plaintext) return std::unexpected(others ? plaintext.error() : others.error());
  if (const auto both = std::ranges::find_first_of(*plaintext, *others); both != plaintext->end()) {
    return std::unexpected(
        fmt::format("{}: {} has both http and https. Give each its own port", flag, *both));
  }
  addresses = *others;
  plaintext_addresses = *plaintext;
  return {};
}

}  // namespace raft::service
