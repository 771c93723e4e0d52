#include "raft/net/tls.h"

#include <arpa/inet.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <array>
#include <new>
#include <system_error>
#include <utility>

#include "raft/transport/openssl_use.h"
#include "raft/transport/resolver.h"
#include "raft/transport/tls_context.h"
#include "raft/transport/tls_session.h"

namespace raft::net {
namespace {

// gRPC closes a connection that does not negotiate h2. Offering it as the second choice lets both
// sides get far enough to report that the protocols differ.
constexpr std::array<unsigned char, 8> alpn_protocols = {4, 'r', 'a', 'f', 't', 2, 'h', '2'};

// For calls of OpenSSL that can fail only for a lack of memory.
void check_allocated(bool succeeded) {
  if (succeeded) return;
  ERR_clear_error();
  throw std::bad_alloc();
}

void free_context(SSL_CTX* context) {
  if (const OpenSslUse use; use) SSL_CTX_free(context);
}

void free_session(SSL* ssl) {
  if (const OpenSslUse use; use) SSL_free(ssl);
}

int select_protocol(SSL*, const unsigned char** selected, unsigned char* size,
                    const unsigned char* offered, unsigned offered_size, void*) {
  unsigned char* match = nullptr;
  const int result = SSL_select_next_proto(&match, size, alpn_protocols.data(),
                                           alpn_protocols.size(), offered, offered_size);
  *selected = match;
  return result == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

std::unexpected<std::string> invalid_pem(const std::string& file, const std::string& what) {
  return std::unexpected(file + ": cannot read a PEM " + what +
                         ". Check that the file is complete and not encrypted");
}

std::expected<void, std::string> use_key_pair(SSL_CTX* context, const TlsCertificates& files,
                                              const TlsPem& pem) {
  const std::vector<X509Pointer> chain = parse_certificates(pem.certificate);
  if (chain.empty()) return invalid_pem(files.certificate, "certificate");
  const KeyPointer key = parse_private_key(pem.key);
  if (!key) return invalid_pem(files.key, "private key");
  if (X509_check_private_key(chain.front().get(), key.get()) != 1) {
    ERR_clear_error();
    return std::unexpected(files.key + " is not the key of the certificate in " +
                           files.certificate);
  }
  bool usable = SSL_CTX_use_certificate(context, chain.front().get()) == 1 &&
                SSL_CTX_use_PrivateKey(context, key.get()) == 1;
  for (std::size_t i = 1; usable && i < chain.size(); ++i) {
    usable = SSL_CTX_add1_chain_cert(context, chain[i].get()) == 1;
  }
  if (usable) return {};
  return std::unexpected("cannot use the certificate in " + files.certificate + ": " +
                         take_tls_error() + ". Issue a new one");
}

std::optional<std::string> host_in(const GENERAL_NAME& name) {
  if (name.type != GEN_DNS && name.type != GEN_IPADD) return std::nullopt;
  const ASN1_STRING* const value = name.type == GEN_DNS ? name.d.dNSName : name.d.iPAddress;
  const unsigned char* const bytes = ASN1_STRING_get0_data(value);
  const int size = ASN1_STRING_length(value);
  if (name.type == GEN_DNS) {
    // A DNS name must not pass for an IP address, or for its own beginning.
    std::string host(bytes, bytes + size);
    if (host.contains('\0') || is_ip_address(host)) return std::nullopt;
    return host;
  }
  if (size != sizeof(in_addr) && size != sizeof(in6_addr)) return std::nullopt;
  std::array<char, INET6_ADDRSTRLEN> text = {};
  ::inet_ntop(size == sizeof(in_addr) ? AF_INET : AF_INET6, bytes, text.data(), text.size());
  return text.data();
}

}  // namespace

std::string take_tls_error() {
  const char* detail = "";
  const unsigned long error = ERR_get_error_all(nullptr, nullptr, nullptr, &detail, nullptr);
  const char* const reason =
      ERR_GET_LIB(error) == ERR_LIB_USER ? detail : ERR_reason_error_string(error);
  std::string text = reason != nullptr ? reason : "unknown error";
  ERR_clear_error();
  return ERR_SYSTEM_ERROR(error) ? std::generic_category().message(ERR_GET_REASON(error)) : text;
}

std::expected<TlsContext, std::string> load_tls_context(const TlsCertificates& files) {
  const auto pem = read_pem_files(files);
  if (!pem) return std::unexpected(pem.error());
  return make_tls_context(files, *pem);
}

std::expected<TlsContext, std::string> make_tls_context(const TlsCertificates& files,
                                                        const TlsPem& pem) {
  ERR_clear_error();
  TlsContext context(SSL_CTX_new(TLS_method()), free_context);
  OpenSslUse::end_at_exit();
  SSL_CTX* const raw = context.get();
  if (raw == nullptr) return std::unexpected("cannot set up TLS: " + take_tls_error());
  if (SSL_CTX_get_min_proto_version(raw) < TLS1_2_VERSION) {
    SSL_CTX_set_min_proto_version(raw, TLS1_2_VERSION);
  }
  // A resumed session presents no certificate, and the original one may have been revoked.
  SSL_CTX_set_session_cache_mode(raw, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_options(raw, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_num_tickets(raw, 0);
  SSL_CTX_set_alpn_select_cb(raw, select_protocol, nullptr);
  if (!files.certificate.empty()) {
    if (auto used = use_key_pair(raw, files, pem); !used) return std::unexpected(used.error());
  }
  if (files.trusted_ca.empty()) return context;
  const std::vector<X509Pointer> authorities = parse_certificates(pem.trusted_ca);
  if (authorities.empty()) return invalid_pem(files.trusted_ca, "certificate");
  for (const X509Pointer& authority : authorities) {
    X509_STORE_add_cert(SSL_CTX_get_cert_store(raw), authority.get());
  }
  // As in etcd, a trusted intermediate CA does not need its root in the file.
  X509_STORE_set_flags(SSL_CTX_get_cert_store(raw), X509_V_FLAG_PARTIAL_CHAIN);
  SSL_CTX_set_verify(raw, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  return context;
}

TlsSession::TlsSession(TlsContext context)
    : context_(std::move(context)), ssl_(nullptr, free_session) {
  const OpenSslUse use;
  if (!use) return;
  ssl_.reset(SSL_new(context_.get()));
  check_allocated(ssl_ != nullptr);
  SSL_set_bio(ssl_.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
  check_allocated(SSL_get_rbio(ssl_.get()) != nullptr && SSL_get_wbio(ssl_.get()) != nullptr);
}

TlsSession TlsSession::server(TlsContext context) {
  TlsSession session(std::move(context));
  if (const OpenSslUse use; use) SSL_set_accept_state(session.ssl_.get());
  return session;
}

TlsSession TlsSession::client(TlsContext context, const std::string& host) {
  TlsSession session(std::move(context));
  const OpenSslUse use;
  if (!use) return session;
  SSL* const ssl = session.ssl_.get();
  SSL_set_connect_state(ssl);
  SSL_set_alpn_protos(ssl, alpn_protocols.data(), alpn_protocols.size());
  X509_VERIFY_PARAM* const checks = SSL_get0_param(ssl);
  if (is_ip_address(host)) {
    check_allocated(X509_VERIFY_PARAM_set1_ip_asc(checks, host.c_str()) == 1);
  } else {
    const unsigned flags = X509_VERIFY_PARAM_get_hostflags(checks);  // from the context
    X509_VERIFY_PARAM_set_hostflags(checks, flags | X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    check_allocated(X509_VERIFY_PARAM_set1_host(checks, host.data(), host.size()) == 1);
    // Neither SNI nor a usual certificate has the final dot of an absolute name.
    std::string name = host;
    if (name.size() > 1 && name.ends_with('.')) {
      name.pop_back();
      check_allocated(X509_VERIFY_PARAM_add1_host(checks, name.data(), name.size()) == 1);
    }
    SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, name.data());
  }
  return session;
}

std::expected<void, std::string> TlsSession::decrypt(std::string_view received,
                                                     std::string& plaintext) {
  const OpenSslUse use;
  if (!use) return std::unexpected("the process is exiting");
  SSL* const ssl = ssl_.get();
  ERR_clear_error();
  std::size_t size = 0;
  if (!received.empty()) BIO_write_ex(SSL_get_rbio(ssl), received.data(), received.size(), &size);
  std::array<char, SSL3_RT_MAX_PLAIN_LENGTH> record;
  while (SSL_read_ex(ssl, record.data(), record.size(), &size) == 1) {
    plaintext.append(record.data(), size);
  }
  const int error = SSL_get_error(ssl, 0);
  if (error == SSL_ERROR_WANT_READ) return {};
  if (error == SSL_ERROR_ZERO_RETURN) return std::unexpected("connection closed by the peer");
  // A verification callback can explain its decision with ERR_raise_data().
  if (const char* detail = ""; ERR_GET_LIB(ERR_peek_error_data(&detail, nullptr)) == ERR_LIB_USER) {
    return std::unexpected(std::string("TLS: ") + detail);
  }
  std::string message = "TLS: " + take_tls_error();
  const long verdict = SSL_get_verify_result(ssl);
  if (verdict != X509_V_OK && SSL_get_verify_mode(ssl) != SSL_VERIFY_NONE) {
    message += std::string(": ") + X509_verify_cert_error_string(verdict);
  }
  return std::unexpected(message);
}

bool TlsSession::handshake_done() const {
  const OpenSslUse use;
  return use && SSL_is_init_finished(ssl_.get()) == 1;
}

void TlsSession::encrypt(std::string_view plaintext) {
  const OpenSslUse use;
  if (!use) return;
  std::size_t written = 0;
  SSL_write_ex(ssl_.get(), plaintext.data(), plaintext.size(), &written);
}

void TlsSession::take_output(std::string& output) {
  const OpenSslUse use;
  if (!use) return;
  BIO* const pending = SSL_get_wbio(ssl_.get());
  std::size_t size = BIO_ctrl_pending(pending);
  if (size == 0) return;
  const std::size_t start = output.size();
  output.resize(start + size);
  BIO_read_ex(pending, output.data() + start, size, &size);
}

std::optional<std::vector<std::string>> TlsSession::certificate_names() const {
  const OpenSslUse use;
  if (!use) return std::vector<std::string>();  // no name is verified
  const X509* const certificate = SSL_get0_peer_certificate(ssl_.get());
  if (certificate == nullptr) return std::nullopt;
  auto* const names = static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr));
  std::vector<std::string> hosts;
  for (int i = 0; i < sk_GENERAL_NAME_num(names); ++i) {
    if (auto host = host_in(*sk_GENERAL_NAME_value(names, i))) hosts.push_back(*std::move(host));
  }
  GENERAL_NAMES_free(names);
  return hosts;
}

}  // namespace raft::net
