#pragma once
/// @file
/// Finds certificates that have expired or are not valid yet.

#include <string>
#include <string_view>
#include <vector>

#include "raftd/tls/tls_context.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {

/// A certificate whose dates do not include the present.
struct DateProblem {
  std::string message = {};  ///< with the option, the file, the date and the remedy
  bool in_trusted_file = false;
  bool breaks_own_chain = false;  ///< it is the member's certificate, or a CA that this one needs
  bool leaves_no_ca = false;      ///< no trusted CA is valid

  /// Other certificates in the files may be left over from a rotation.
  bool blocks_connections() const { return breaks_own_chain || leaves_no_ca; }
};

/// The parsed certificates of one side. Not thread-safe.
class CertificateDates {
 public:
  CertificateDates() = default;
  /// @param prefix  of that side's options: "--" or "--peer-"
  CertificateDates(const TlsFiles& files, const TlsPem& pem, std::string_view prefix);

  /// Checks every certificate against the system's clock.
  std::vector<DateProblem> problems() const;

 private:
  struct File {
    std::string option = {};
    std::string path = {};
    std::vector<X509Pointer> certificates = {};
  };

  File own_;
  File trusted_;
};

/// Reads the files of one side and returns their problems. It skips a file that it cannot read.
std::vector<DateProblem> date_problems(const TlsFiles& files, std::string_view prefix);

}  // namespace raft::service
