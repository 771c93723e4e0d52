#include "raftd/tls/credentials.h"

#include <grpcpp/security/tls_certificate_provider.h>
#include <grpcpp/security/tls_credentials_options.h>
#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "raft/replica/certificate_names.h"
#include "raft/transport/resolver.h"
#include "raftd/tls/caller_rules.h"

namespace raft::service {
namespace {

using namespace grpc::experimental;

constexpr unsigned seconds_between_readings = 10;

std::shared_ptr<CertificateProviderInterface> provider_of(const TlsFiles& files) {
  // gRPC looks for authorities of the system where it is told of none, though none is asked.
  const std::string& trusted = files.anchors();
  if (!files.used()) {
    return std::make_shared<FileWatcherCertificateProvider>(trusted, seconds_between_readings);
  }
  return std::make_shared<FileWatcherCertificateProvider>(files.key, files.certificate, trusted,
                                                          seconds_between_readings);
}

struct Free {
  void operator()(X509* one) const { X509_free(one); }
  void operator()(BIO* one) const { BIO_free(one); }
};
using Certificates = std::vector<std::unique_ptr<X509, Free>>;

void add(const grpc::string_ref& pem, Certificates& certificates) {
  const std::unique_ptr<BIO, Free> in(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  while (X509* const one = PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr)) {
    certificates.emplace_back(one);
  }
  ERR_clear_error();
}

bool has_dns_names(X509& certificate) {
  auto* const names = static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(&certificate, NID_subject_alt_name, nullptr, nullptr));
  bool found = false;
  for (int i = 0; i < sk_GENERAL_NAME_num(names); ++i) {
    found = found || sk_GENERAL_NAME_value(names, i)->type == GEN_DNS;
  }
  GENERAL_NAMES_free(names);
  return found;
}

// gRPC's own verifier has the same fallback to the common name, but takes the first one.
bool names_server(X509& certificate, const std::string& host) {
  if (is_valid_for(certificate, host)) return true;
  return !net::is_ip_address(host) && !has_dns_names(certificate) &&
         net::is_named({common_name_of(certificate)}, host);
}

// Looks at a certificate whose signature is right.
class Verifier final : public ExternalCertificateVerifier {
 public:
  /// @param called  it is that of who is called, and must be valid for his address. Who calls has
  ///                no fixed one
  Verifier(const TlsFiles& files, bool called) : rules_(files), called_(called) {}

  bool Verify(TlsCustomVerificationCheckRequest* request, std::function<void(grpc::Status)>,
              grpc::Status* status) override {
    // The chain has the first one only in what a client sees.
    Certificates shown;
    add(request->peer_cert(), shown);
    add(request->peer_cert_full_chain(), shown);
    const std::string host(request->target_name().data(), request->target_name().size());
    if (called_ && (shown.empty() || !names_server(*shown.front(), host))) {
      *status = {grpc::StatusCode::UNAUTHENTICATED, "the certificate is not valid for " + host};
      return true;
    }
    for (std::size_t i = 0; i < shown.size(); ++i) {
      if (const auto objection = rules_.objection_to(*shown[i], i == 0)) {
        *status = {grpc::StatusCode::UNAUTHENTICATED, *objection};
      }
    }
    return true;
  }
  void Cancel(TlsCustomVerificationCheckRequest*) override {}

 private:
  CallerRules rules_;
  bool called_;
};

}  // namespace

// Newer versions of gRPC deprecate these options, but 1.51 lacks their replacements.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"

std::shared_ptr<grpc::ServerCredentials> server_credentials(const TlsFiles& files) {
  if (!files.used()) return grpc::InsecureServerCredentials();
  TlsServerCredentialsOptions options(provider_of(files));
  options.watch_identity_key_cert_pairs();
  if (files.both_sides) options.watch_root_certs();
  options.set_cert_request_type(files.both_sides
                                    ? GRPC_SSL_REQUEST_AND_REQUIRE_CLIENT_CERTIFICATE_AND_VERIFY
                                    : GRPC_SSL_DONT_REQUEST_CLIENT_CERTIFICATE);
  options.set_certificate_verifier(ExternalCertificateVerifier::Create<Verifier>(files, false));
  options.set_check_call_host(false);
  return TlsServerCredentials(options);
}

std::shared_ptr<grpc::ChannelCredentials> channel_credentials(const TlsFiles& files) {
  if (!files.used() && files.trusted.empty()) return grpc::InsecureChannelCredentials();
  TlsChannelCredentialsOptions options;
  options.set_certificate_provider(provider_of(files));
  if (files.used()) options.watch_identity_key_cert_pairs();
  options.watch_root_certs();
  options.set_check_call_host(false);  // the verifier checks the host
  if (files.self_signed) {
    options.set_verify_server_certs(false);
    options.set_certificate_verifier(std::make_shared<NoOpCertificateVerifier>());
  } else {
    options.set_certificate_verifier(ExternalCertificateVerifier::Create<Verifier>(files, true));
  }
  return TlsCredentials(options);
}

#pragma GCC diagnostic pop

}  // namespace raft::service
