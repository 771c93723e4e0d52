#include "raftd/tls/tls_context.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/transport/tls_context.h"
#include "raftd/tls/caller_rules.h"
#include "raftd/tls/tls_versions.h"

namespace raft::service {
namespace {

using Loaded = std::expected<void, std::string>;
using net::X509Pointer;

// ---- verification

// Leaves the reason in OpenSSL's error queue, for the log.
int reject_certificate(const X509* certificate, const std::string& reason) {
  std::array<char, 512> subject = {};
  if (certificate != nullptr) {
    X509_NAME_oneline(X509_get_subject_name(certificate), subject.data(), subject.size());
  }
  ERR_clear_error();
  ERR_raise_data(ERR_LIB_USER, ERR_R_OPERATION_FAIL, "rejected the certificate %s: %s",
                 subject.data(), reason.c_str());
  return 0;
}

// OpenSSL's chain ends at the first trusted CA, but a CA above that one may have been revoked.
std::vector<X509Pointer> chain_to_root(X509_STORE_CTX* store) {
  constexpr std::size_t max_length = 128;  // cross-signed CAs can form a cycle
  std::vector<X509Pointer> chain;
  const STACK_OF(X509)* const verified = X509_STORE_CTX_get0_chain(store);
  for (int depth = 0; depth < sk_X509_num(verified); ++depth) {
    X509_up_ref(chain.emplace_back(sk_X509_value(verified, depth), X509_free).get());
  }
  X509* issuer = nullptr;
  while (chain.size() < max_length && X509_self_signed(chain.back().get(), 0) != 1 &&
         X509_STORE_CTX_get1_issuer(&issuer, store, chain.back().get()) == 1) {
    chain.emplace_back(issuer, X509_free);
  }
  return chain;
}

int verify_chain(X509_STORE_CTX* store, void* rules) {
  if (X509_verify_cert(store) != 1) {
    return reject_certificate(X509_STORE_CTX_get_current_cert(store),
                              X509_verify_cert_error_string(X509_STORE_CTX_get_error(store)));
  }
  if (rules == nullptr) return 1;
  const std::vector<X509Pointer> chain = chain_to_root(store);
  for (const X509Pointer& one : chain) {
    const bool is_own = &one == &chain.front();
    if (const auto objection = static_cast<CallerRules*>(rules)->objection_to(*one, is_own)) {
      X509_STORE_CTX_set_error(store, X509_V_ERR_CERT_REJECTED);
      return reject_certificate(one.get(), *objection);
    }
  }
  return 1;
}

// ---- ALPN

// The protocols that a client offers. OpenSSL has validated the list.
class OfferedProtocols {
 public:
  OfferedProtocols(const unsigned char* list, unsigned size) {
    for (unsigned at = 0; at < size; at += 1U + list[at]) {
      names_.emplace_back(reinterpret_cast<const char*>(list + at + 1), list[at]);
    }
  }

  bool has(std::string_view name) const { return std::ranges::count(names_, name) > 0; }
  int select(std::string_view name, const unsigned char** selected, unsigned char* size) const {
    const auto found = std::ranges::find(names_, name);
    if (found == names_.end()) return SSL_TLSEXT_ERR_NOACK;
    *selected = reinterpret_cast<const unsigned char*>(found->data());
    *size = static_cast<unsigned char>(found->size());
    return SSL_TLSEXT_ERR_OK;
  }

 private:
  std::vector<std::string_view> names_;
};

// A connection's application data points to the element that is its rule.
constinit std::array http2_rules = {Http2::never, Http2::for_grpc_clients, Http2::preferred};

int select_client_protocol(SSL* connection, const unsigned char** selected, unsigned char* size,
                           const unsigned char* list, unsigned list_size, void*) {
  const OfferedProtocols offered(list, list_size);
  const auto* const data = static_cast<const Http2*>(SSL_get_app_data(connection));
  const Http2 rule = data != nullptr ? *data : Http2::never;
  if (rule == Http2::never || !offered.has("h2")) return offered.select("http/1.1", selected, size);
  // Only gRPC clients offer "grpc-exp".
  const bool ambiguous =
      (offered.has("http/1.1") || offered.has("http/1.0")) && !offered.has("grpc-exp");
  if (ambiguous && rule != Http2::preferred) return SSL_TLSEXT_ERR_NOACK;
  return offered.select("h2", selected, size);
}

}  // namespace

net::TlsCertificates context_files(const TlsFiles& files) {
  return {.certificate = files.certificate, .key = files.key, .trusted_ca = files.anchors()};
}

net::CertificateOptionNames dated_options(const TlsFiles& files, TlsSide side) {
  const std::string prefix = side == TlsSide::client ? "--" : "--peer-";
  net::CertificateOptionNames names;
  // The member renews a self-signed certificate when it starts.
  if (!files.self_signed) names.certificate = prefix + "cert-file";
  if (files.both_sides && !files.trusted.empty()) names.trusted_ca = prefix + "trusted-ca-file";
  return names;
}

std::expected<TlsContext, std::string> make_tls_context(const TlsFiles& files,
                                                        const net::TlsPem& pem, TlsSide side,
                                                        std::shared_ptr<CallerRules> rules) {
  const auto base = net::make_tls_context(context_files(files), pem);
  if (!base) return base;
  SSL_CTX* const raw = base->get();
  if (files.both_sides) {
    SSL_CTX_set_verify(raw, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    SSL_CTX_set_cert_verify_callback(raw, verify_chain, rules.get());
  } else {
    SSL_CTX_set_verify(raw, SSL_VERIFY_NONE, nullptr);
  }
  // OpenSSL would otherwise accept any common name as the host of a peer that we dial.
  X509_VERIFY_PARAM_set_hostflags(SSL_CTX_get0_param(raw), X509_CHECK_FLAG_NEVER_CHECK_SUBJECT);
  if (side == TlsSide::client) {
    SSL_CTX_set_alpn_select_cb(raw, select_client_protocol, nullptr);
    // A client with several certificates chooses by these names.
    for (const X509Pointer& authority : net::parse_certificates(pem.trusted_ca)) {
      SSL_CTX_add_client_CA(raw, authority.get());
    }
  }
  if (const Loaded limited = apply_tls_limits(*raw); !limited) {
    return std::unexpected(limited.error());
  }
  // The verification callback needs the rules for as long as the context exists.
  auto owner = std::make_shared<std::pair<TlsContext, decltype(rules)>>(*base, std::move(rules));
  return TlsContext(owner, raw);
}

Loaded check_loadable(const TlsFiles& files) {
  if (!files.used() && files.trusted.empty()) return {};
  const auto read_trusted = [&]() -> std::expected<net::TlsPem, std::string> {
    const auto ca = net::read_pem_file(files.trusted);
    if (!ca) return std::unexpected(ca.error());
    return net::TlsPem{.trusted_ca = *ca};
  };
  const auto pem = files.used() ? net::read_pem_files(context_files(files)) : read_trusted();
  if (!pem) return std::unexpected(pem.error());
  const auto context = make_tls_context(files, *pem, TlsSide::client, nullptr);
  return context ? Loaded() : std::unexpected(context.error());
}

void set_http2(SSL& connection, Http2 rule) {
  SSL_set_app_data(&connection, &http2_rules.at(std::to_underlying(rule)));
}

}  // namespace raft::service
