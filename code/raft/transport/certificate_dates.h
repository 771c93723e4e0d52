#pragma once
/// @file
/// Finds certificates that have expired, expire soon or are not valid yet.

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "raft/net/tls.h"
#include "raft/transport/pem.h"

namespace raft::net {

/// The options that name the files, for messages. A file's dates are checked only if it has one.
struct CertificateOptionNames {
  std::string certificate = {};
  std::string trusted_ca = {};
};

/// A certificate whose dates do not include the present.
struct DateProblem {
  std::string message = {};       ///< with the option, the file, the date and the remedy
  bool breaks_own_chain = false;  ///< it is our certificate, or a CA that ours needs
  bool leaves_no_ca = false;      ///< no trusted CA is valid

  /// Other certificates in the files may be left over from a rotation.
  bool blocks_connections() const { return breaks_own_chain || leaves_no_ca; }
};

/// A certificate that is still valid, but is due for renewal.
struct ExpiryWarning {
  std::string message = {};                ///< with the option, the file, the date and the remedy
  std::chrono::seconds repeat_after = {};  ///< a day, or less for a short-lived certificate
};

/// The dates and issuers of the certificates in a set of files. Only the constructor uses OpenSSL.
class CertificateDates {
 public:
  using Time = std::chrono::sys_seconds;

  /// The system's clock.
  static Time now();

  CertificateDates(const TlsCertificates& files, const TlsPem& pem,
                   const CertificateOptionNames& options);

  std::vector<DateProblem> problems(Time now) const;

  /// Covers our own chain and every trusted CA, since the other side may need any of those. A
  /// certificate is due in the last quarter of its lifetime, but at most 30 days before its end,
  /// or 90 days for a CA, which takes longer to replace.
  std::vector<ExpiryWarning> expiry_warnings(Time now) const;

 private:
  struct Certificate {
    std::string description = {};  // "OPTION: certificate 2 in FILE"
    Time not_before = {};
    Time not_after = {};
    bool trusted = false;  // it is from the file of trusted CAs
    bool self_signed = false;
    std::vector<std::size_t> issuers = {};  // indexes into `certificates_`; empty if `trusted`

    bool valid_at(Time time) const { return not_before <= time && time < not_after; }
  };
  using Predicate = std::function<bool(const Certificate&)>;

  const Certificate* first_invalid_link(const Predicate& is_valid) const;

  std::vector<Certificate> certificates_;  // our own file's come first
};

}  // namespace raft::net
