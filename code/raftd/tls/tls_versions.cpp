#include "raftd/tls/tls_versions.h"

#include <fmt/format.h>
#include <openssl/ssl.h>

#include "raftd/base/addresses.h"

namespace raft::service {
namespace {

struct TlsLimits {
  int min_version = TLS1_2_VERSION;
  int max_version = 0;      // the latest
  std::string suites = {};  // in OpenSSL's names
};
TlsLimits tls_limits;

// In OpenSSL's names, as it has them; or which one it does not have.
std::expected<std::string, std::string> suites_in(const std::string& names) {
  std::string suites;
  for (std::string name : split_at_commas(names)) {
    if (name.starts_with("TLS_AES_") || name == "TLS_CHACHA20_POLY1305_SHA256") continue;
    if (name.ends_with("_POLY1305")) name += "_SHA256";  // Go has both names
    const std::string suite = OPENSSL_cipher_name(name.c_str());
    if (suite == "(NONE)") {
      return std::unexpected(fmt::format(
          "--cipher-suites: unknown cipher suite '{}'. Use names such as "
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384 ('openssl ciphers -stdname' lists them).",
          name));
    }
    suites += (suites.empty() ? "" : ":") + suite;
  }
  return suites;
}

}  // namespace

std::expected<void, std::string> limit_tls(const TlsVersions& versions) {
  const bool only_new = versions.lowest == "TLS1.3";
  const bool only_old = versions.highest == "TLS1.2";
  if (only_new && only_old) {
    return std::unexpected("--tls-min-version is higher than --tls-max-version");
  }
  const auto suites = suites_in(versions.cipher_suites);
  if (!suites) return std::unexpected(suites.error());
  if (only_new && !versions.cipher_suites.empty()) {
    return std::unexpected(
        "--cipher-suites applies only to TLS 1.2, which --tls-min-version excludes");
  }
  tls_limits = {only_new ? TLS1_3_VERSION : TLS1_2_VERSION, only_old ? TLS1_2_VERSION : 0, *suites};
  return {};
}

std::expected<void, std::string> apply_tls_limits(SSL_CTX& context) {
  // The system's OpenSSL configuration may be stricter.
  if (SSL_CTX_get_min_proto_version(&context) < tls_limits.min_version) {
    SSL_CTX_set_min_proto_version(&context, tls_limits.min_version);
  }
  if (tls_limits.max_version != 0) SSL_CTX_set_max_proto_version(&context, tls_limits.max_version);
  const char* const suites = tls_limits.suites.empty() ? "ECDHE+AESGCM" : tls_limits.suites.c_str();
  if (SSL_CTX_set_cipher_list(&context, suites) == 1) return {};
  return std::unexpected(
      "--cipher-suites: OpenSSL offers none of these. 'openssl ciphers -stdname' lists its suites");
}

}  // namespace raft::service
