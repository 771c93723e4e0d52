#include "raftd/tls/certificate_dates.h"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <cstddef>
#include <ctime>
#include <tuple>

namespace raft::service {
namespace {

std::string date_text(const ASN1_TIME* time) {
  std::tm parts = {};
  ASN1_TIME_to_tm(time, &parts);
  return fmt::format("{:%Y-%m-%d %H:%M} UTC", parts);
}

// Empty if the certificate is valid now.
std::string date_error(const X509& certificate) {
  const ASN1_TIME* const start = X509_get0_notBefore(&certificate);
  const ASN1_TIME* const end = X509_get0_notAfter(&certificate);
  if (X509_cmp_current_time(end) < 0) return "expired on " + date_text(end);
  if (X509_cmp_current_time(start) > 0) return "is not valid until " + date_text(start);
  return "";
}

bool is_current(const X509* certificate) { return date_error(*certificate).empty(); }

enum class IssuerKind : bool { intermediate, root };

std::vector<X509*> issuers_of(X509* subject, const std::vector<X509Pointer>& candidates,
                              IssuerKind kind) {
  std::vector<X509*> issuers;
  for (const X509Pointer& one : candidates) {
    if (X509_check_issued(one.get(), subject) == X509_V_OK &&
        (X509_self_signed(one.get(), 0) == 1) == (kind == IssuerKind::root) &&
        X509_verify(subject, X509_get0_pubkey(one.get())) == 1) {
      issuers.push_back(one.get());
    }
  }
  ERR_clear_error();
  return issuers;
}

// Follows the issuers of the first certificate in `own`, and returns the first that has no valid
// copy, or null. A client may trust only the root, so the intermediates that we send must be valid.
const X509* first_invalid_link(const std::vector<X509Pointer>& own,
                               const std::vector<X509Pointer>& trusted) {
  if (own.empty()) return nullptr;
  X509* link = own.front().get();
  for (std::size_t depth = 0; depth < own.size(); ++depth) {  // cross-signed CAs can form a cycle
    if (!is_current(link)) return link;
    const std::vector<X509*> roots = issuers_of(link, trusted, IssuerKind::root);
    if (std::ranges::any_of(roots, is_current)) return nullptr;
    const std::vector<X509*> sent = issuers_of(link, own, IssuerKind::intermediate);
    if (sent.empty()) {
      std::vector<X509*> anchors = issuers_of(link, trusted, IssuerKind::intermediate);
      anchors.insert(anchors.end(), roots.begin(), roots.end());
      if (anchors.empty()) anchors = issuers_of(link, own, IssuerKind::root);
      return anchors.empty() || std::ranges::any_of(anchors, is_current) ? nullptr : anchors[0];
    }
    const auto valid = std::ranges::find_if(sent, is_current);
    link = valid != sent.end() ? *valid : sent.front();
  }
  return nullptr;
}

}  // namespace

CertificateDates::CertificateDates(const TlsFiles& files, const TlsPem& pem,
                                   std::string_view prefix) {
  if (!files.used()) return;
  // The member renews a self-signed certificate when it starts.
  if (!files.self_signed) {
    own_ = {fmt::format("{}cert-file", prefix), files.certificate,
            parse_certificates(pem.certificate)};
  }
  if (files.both_sides && !files.trusted.empty()) {
    trusted_ = {fmt::format("{}trusted-ca-file", prefix), files.trusted,
                parse_certificates(pem.trusted)};
  }
}

std::vector<DateProblem> CertificateDates::problems() const {
  const X509* const invalid_link = first_invalid_link(own_.certificates, trusted_.certificates);
  const bool no_valid_ca =
      std::ranges::none_of(trusted_.certificates, [](auto& ca) { return is_current(ca.get()); });
  std::vector<DateProblem> problems;
  for (const File* file : {&own_, &trusted_}) {
    for (std::size_t i = 0; i < file->certificates.size(); ++i) {
      const X509& certificate = *file->certificates[i];
      const std::string error = date_error(certificate);
      if (error.empty()) continue;
      const std::string which =
          file->certificates.size() == 1 ? "the certificate" : fmt::format("certificate {}", i + 1);
      problems.push_back(
          {.message = fmt::format("{}: {} in {} {}. Replace it, or correct the clock", file->option,
                                  which, file->path, error),
           .in_trusted_file = file == &trusted_,
           .breaks_own_chain = &certificate == invalid_link,
           .leaves_no_ca = file == &trusted_ && no_valid_ca});
    }
  }
  return problems;
}

std::vector<DateProblem> date_problems(const TlsFiles& files, std::string_view prefix) {
  TlsPem pem;
  std::ignore = read_key_pair(files, pem);
  std::ignore = read_trusted(files, pem);
  return CertificateDates(files, pem, prefix).problems();
}

}  // namespace raft::service
