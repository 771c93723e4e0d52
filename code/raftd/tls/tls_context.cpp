#include "raftd/tls/tls_context.h"

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "raftd/tls/caller_rules.h"
#include "raftd/tls/tls_versions.h"

namespace raft::service {
namespace {

using Loaded = std::expected<void, std::string>;
using BioPointer = std::unique_ptr<BIO, int (*)(BIO*)>;

// ---- files

Loaded read_pem_file(const std::string& path, std::string& contents) {
  contents.clear();
  const auto close = [](std::FILE* open) { std::fclose(open); };
  const std::unique_ptr<std::FILE, decltype(close)> file(std::fopen(path.c_str(), "re"));
  std::array<char, 4096> buffer = {};
  while (file && std::ferror(file.get()) == 0) {
    if (std::feof(file.get()) != 0) return {};
    contents.append(buffer.data(), std::fread(buffer.data(), 1, buffer.size(), file.get()));
  }
  const std::string reason = std::generic_category().message(errno);
  return std::unexpected(fmt::format("cannot read {}: {}", path, reason));
}

BioPointer bio_of(const std::string& pem) {
  return {BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), BIO_free};
}

// Makes OpenSSL fail on an encrypted key instead of prompting for its password.
int no_password(char*, int, int, void*) { return -1; }

std::unexpected<std::string> invalid_pem(const std::string& file, std::string_view what) {
  ERR_clear_error();
  return std::unexpected(fmt::format(
      "{}: cannot read a PEM {}. Check that the file is complete and not encrypted", file, what));
}

Loaded use_key_pair(SSL_CTX* context, const TlsFiles& files, const TlsPem& pem) {
  const std::vector<X509Pointer> chain = parse_certificates(pem.certificate);
  if (chain.empty()) return invalid_pem(files.certificate, "certificate");
  const std::unique_ptr<EVP_PKEY, void (*)(EVP_PKEY*)> key(
      PEM_read_bio_PrivateKey(bio_of(pem.key).get(), nullptr, no_password, nullptr), EVP_PKEY_free);
  if (!key) return invalid_pem(files.key, "private key");
  if (X509_check_private_key(chain.front().get(), key.get()) != 1) {
    ERR_clear_error();
    return std::unexpected(
        fmt::format("{} is not the key of the certificate in {}", files.key, files.certificate));
  }
  bool usable = SSL_CTX_use_certificate(context, chain.front().get()) == 1 &&
                SSL_CTX_use_PrivateKey(context, key.get()) == 1;
  for (std::size_t i = 1; usable && i < chain.size(); ++i) {
    usable = SSL_CTX_add1_chain_cert(context, chain[i].get()) == 1;
  }
  if (usable) return {};
  return std::unexpected(fmt::format("cannot use the certificate in {}: {}. Issue a new one",
                                     files.certificate, take_tls_error()));
}

Loaded use_trusted(SSL_CTX* context, const TlsFiles& files, const TlsPem& pem, TlsSide side) {
  const std::vector<X509Pointer> authorities = parse_certificates(pem.trusted);
  if (authorities.empty()) return invalid_pem(files.anchors(), "certificate");
  X509_STORE* const store = SSL_CTX_get_cert_store(context);
  for (const X509Pointer& authority : authorities) {
    X509_STORE_add_cert(store, authority.get());
    // A client with several certificates chooses by these names.
    if (side == TlsSide::client) SSL_CTX_add_client_CA(context, authority.get());
  }
  // As in etcd, a trusted intermediate CA does not need its root in the file.
  X509_STORE_set_flags(store, X509_V_FLAG_PARTIAL_CHAIN);
  return {};
}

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

// h2 lets a gRPC client get far enough to be told that it has the wrong port.
int select_peer_protocol(SSL*, const unsigned char** selected, unsigned char* size,
                         const unsigned char* list, unsigned list_size, void*) {
  const OfferedProtocols offered(list, list_size);
  return offered.select(offered.has("raft") ? "raft" : "h2", selected, size);
}

}  // namespace

Loaded read_key_pair(const TlsFiles& files, TlsPem& pem) {
  if (!files.used()) return {};
  if (auto done = read_pem_file(files.certificate, pem.certificate); !done) return done;
  return read_pem_file(files.key, pem.key);
}

Loaded read_trusted(const TlsFiles& files, TlsPem& pem) {
  return files.anchors().empty() ? Loaded() : read_pem_file(files.anchors(), pem.trusted);
}

std::vector<X509Pointer> parse_certificates(const std::string& pem) {
  std::vector<X509Pointer> certificates;
  const BioPointer in = bio_of(pem);
  while (X509* const one = PEM_read_bio_X509_AUX(in.get(), nullptr, no_password, nullptr)) {
    certificates.emplace_back(one, X509_free);
  }
  if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE) certificates.clear();
  ERR_clear_error();
  return certificates;
}

std::expected<TlsContext, std::string> make_tls_context(const TlsFiles& files, const TlsPem& pem,
                                                        TlsSide side,
                                                        std::shared_ptr<CallerRules> rules) {
  ERR_clear_error();
  SSL_CTX* const raw = SSL_CTX_new(TLS_method());
  if (raw == nullptr) return std::unexpected("cannot set up TLS: " + take_tls_error());
  if (files.both_sides) {
    SSL_CTX_set_verify(raw, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    SSL_CTX_set_cert_verify_callback(raw, verify_chain, rules.get());
  }
  TlsContext context(raw, [keep_alive = std::move(rules)](SSL_CTX* done) { SSL_CTX_free(done); });
  // A resumed session presents no certificate, and the original one may have been revoked.
  SSL_CTX_set_session_cache_mode(raw, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_options(raw, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_num_tickets(raw, 0);
  // OpenSSL would otherwise accept any common name as the host of a peer that we dial.
  X509_VERIFY_PARAM_set_hostflags(SSL_CTX_get0_param(raw), X509_CHECK_FLAG_NEVER_CHECK_SUBJECT);
  SSL_CTX_set_alpn_select_cb(
      raw, side == TlsSide::client ? select_client_protocol : select_peer_protocol, nullptr);
  Loaded done = apply_tls_limits(*raw);
  if (done && files.used()) done = use_key_pair(raw, files, pem);
  if (done && !files.anchors().empty()) done = use_trusted(raw, files, pem, side);
  if (!done) return std::unexpected(done.error());
  return context;
}

Loaded check_loadable(const TlsFiles& files) {
  TlsPem pem;
  if (auto done = read_key_pair(files, pem); !done) return done;
  if (auto done = read_trusted(files, pem); !done) return done;
  const auto context = make_tls_context(files, pem, TlsSide::client, nullptr);
  return context ? Loaded() : std::unexpected(context.error());
}

void set_http2(SSL& connection, Http2 rule) {
  SSL_set_app_data(&connection, &http2_rules.at(std::to_underlying(rule)));
}

std::string take_tls_error() {
  const char* detail = "";
  const unsigned long error = ERR_get_error_all(nullptr, nullptr, nullptr, &detail, nullptr);
  const char* const reason =
      ERR_GET_LIB(error) == ERR_LIB_USER ? detail : ERR_reason_error_string(error);
  std::string text = reason != nullptr ? reason : "unknown error";
  ERR_clear_error();
  return text;
}

}  // namespace raft::service
