#include "raft/transport/certificate_dates.h"

#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <utility>

namespace raft::net {
namespace {

constexpr std::chrono::seconds max_expiry_notice = std::chrono::days(30);
constexpr std::chrono::seconds max_ca_expiry_notice = std::chrono::days(90);

CertificateDates::Time to_time_point(const ASN1_TIME* time) {
  std::tm parts = {};
  ASN1_TIME_to_tm(time, &parts);
  return CertificateDates::Time(std::chrono::seconds(::timegm(&parts)));
}

std::string format_utc(CertificateDates::Time time) {
  const std::time_t seconds = time.time_since_epoch().count();
  std::tm parts = {};
  ::gmtime_r(&seconds, &parts);
  std::array<char, 32> text = {};
  return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M UTC", &parts)};
}

bool is_issued_by(X509* subject, X509* issuer) {
  return X509_check_issued(issuer, subject) == X509_V_OK &&
         X509_verify(subject, X509_get0_pubkey(issuer)) == 1;
}

}  // namespace

CertificateDates::Time CertificateDates::now() {
  return std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
}

CertificateDates::CertificateDates(const TlsCertificates& files, const TlsPem& pem,
                                   const CertificateOptionNames& options) {
  std::vector<X509Pointer> parsed;
  const auto add = [&](const std::string& option, const std::string& path,
                       const std::string& contents, bool trusted) {
    if (option.empty()) return;
    std::vector<X509Pointer> in_file = parse_certificates(contents);
    for (std::size_t i = 0; i < in_file.size(); ++i) {
      const std::string which =
          in_file.size() == 1 ? "the certificate" : "certificate " + std::to_string(i + 1);
      X509* const one = parsed.emplace_back(std::move(in_file[i])).get();
      certificates_.push_back({.description = option + ": " + which + " in " + path,
                               .not_before = to_time_point(X509_get0_notBefore(one)),
                               .not_after = to_time_point(X509_get0_notAfter(one)),
                               .trusted = trusted,
                               .self_signed = X509_self_signed(one, 0) == 1});
    }
  };
  add(options.certificate, files.certificate, pem.certificate, false);
  add(options.trusted_ca, files.trusted_ca, pem.trusted_ca, true);
  for (std::size_t i = 0; i < parsed.size() && !certificates_[i].trusted; ++i) {
    for (std::size_t j = 0; j < parsed.size(); ++j) {
      if (is_issued_by(parsed[i].get(), parsed[j].get())) certificates_[i].issuers.push_back(j);
    }
  }
  ERR_clear_error();
}

// Follows the issuers of our certificate, and returns the first that has no valid copy, or null. A
// client may trust only the root, so the intermediates that we send must be valid.
const CertificateDates::Certificate* CertificateDates::first_invalid_link(
    const Predicate& is_valid) const {
  if (certificates_.empty() || certificates_.front().trusted) return nullptr;
  const Certificate* link = &certificates_.front();
  // Prefers a valid copy.
  const auto find_issuer = [&](bool trusted, bool self_signed) {
    const Certificate* found = nullptr;
    for (const std::size_t index : link->issuers) {
      const Certificate& issuer = certificates_[index];
      if (issuer.trusted != trusted || issuer.self_signed != self_signed) continue;
      if (is_valid(issuer)) return &issuer;
      if (found == nullptr) found = &issuer;
    }
    return found;
  };
  // Cross-signed CAs can form a cycle.
  for (std::size_t depth = 0; depth < certificates_.size(); ++depth) {
    if (!is_valid(*link)) return link;
    const Certificate* const trusted_root = find_issuer(true, true);
    if (trusted_root != nullptr && is_valid(*trusted_root)) return nullptr;
    if (const Certificate* const sent_intermediate = find_issuer(false, false)) {
      link = sent_intermediate;
      continue;
    }
    const Certificate* anchor = find_issuer(true, false);
    if (anchor == nullptr) anchor = trusted_root;
    if (anchor == nullptr) anchor = find_issuer(false, true);
    return anchor == nullptr || is_valid(*anchor) ? nullptr : anchor;
  }
  return nullptr;
}

std::vector<DateProblem> CertificateDates::problems(Time now) const {
  const Certificate* const invalid_link =
      first_invalid_link([&](const Certificate& one) { return one.valid_at(now); });
  const bool no_valid_ca = std::ranges::none_of(
      certificates_, [&](const Certificate& one) { return one.trusted && one.valid_at(now); });
  std::vector<DateProblem> problems;
  for (const Certificate& one : certificates_) {
    if (one.valid_at(now)) continue;
    const std::string error = now >= one.not_after
                                  ? " expired on " + format_utc(one.not_after)
                                  : " is not valid until " + format_utc(one.not_before);
    problems.push_back({.message = one.description + error + ". Replace it, or correct the clock",
                        .breaks_own_chain = &one == invalid_link,
                        .leaves_no_ca = one.trusted && no_valid_ca});
  }
  return problems;
}

std::vector<ExpiryWarning> CertificateDates::expiry_warnings(Time now) const {
  std::vector<ExpiryWarning> warnings;
  for (const Certificate& one : certificates_) {
    const bool is_ca = one.trusted || &one != &certificates_.front();
    // Renewal tools that act with a third of the lifetime left cause no warning.
    const std::chrono::seconds notice = std::min((one.not_after - one.not_before) / 4,
                                                 is_ca ? max_ca_expiry_notice : max_expiry_notice);
    if (!one.valid_at(now) || now < one.not_after - notice) continue;
    const auto survives = [&](const Certificate& other) {
      return &other != &one && other.valid_at(now);
    };
    if (!one.trusted && first_invalid_link(survives) != &one) continue;
    const char* const remedy =
        one.trusted ? "Before then, add a new CA to the file everywhere, reissue the certificates "
                      "that this one signed, and remove it"
                    : "Renew it before then, or new connections will fail";
    warnings.push_back({.message = one.description + " expires on " + format_utc(one.not_after) +
                                   ". " + remedy + ". The file is reloaded without a restart",
                        .repeat_after = std::clamp<std::chrono::seconds>(
                            notice / 10, std::chrono::minutes(1), std::chrono::days(1))});
  }
  return warnings;
}

}  // namespace raft::net
