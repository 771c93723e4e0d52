#pragma once
/// @file
/// Whose certificates are believed, of all that the right authority has signed: those that were not
/// revoked since, and of these only some, if some are named. The same rules stand at every port, as
/// they are our own, and not those of the libraries that listen there.

#include <openssl/x509.h>

#include <expected>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raftd/tls/tls_files.h"

namespace raft::service {

struct FreeRevocationList {
  void operator()(X509_CRL* list) const { X509_CRL_free(list); }
};
using RevocationList = std::unique_ptr<X509_CRL, FreeRevocationList>;

/// The last common name in the certificate's subject, which is the most specific one and the one
/// that etcd uses. It is in UTF-8 and keeps any NUL. Empty if there is none, or it is not text.
std::string common_name_of(X509& certificate);

/// Whether a subject alternative name of the right type matches this host name or IP address.
bool is_valid_for(X509& certificate, const std::string& host);

/// All that are in a file, in PEM or DER. None: it has none, or cannot be read.
std::vector<RevocationList> revocation_lists_in(const std::string& file);

/// Fails, with a remedy, unless a certificate in the file `trusted` has signed each of the `lists`
/// that were read from `file`.
std::expected<void, std::string> verify_signatures(const std::vector<RevocationList>& lists,
                                                   const std::string& file,
                                                   const std::string& trusted);

/// For use from any thread.
class CallerRules {
 public:
  explicit CallerRules(const TlsFiles& files) : files_(files) { read_again(); }

  /// What is wrong with a certificate that is signed as it should be. Lists that have changed are
  /// read again first; if one cannot be read or verified any more, what it said still counts.
  /// @param is_own  it is that of the other side itself, and not that of who has signed it
  std::optional<std::string> objection_to(X509& certificate, bool is_own);
  /// Reads the lists that have changed. Fails while one of them cannot be read or verified.
  std::expected<void, std::string> reload();

 private:
  using FileVersion = std::pair<std::filesystem::file_time_type, std::uintmax_t>;  // and its size
  using Version = std::pair<FileVersion, FileVersion>;  // of a list's file, and of the trusted CAs
  struct Known {
    std::optional<Version> version = {};
    std::vector<RevocationList> lists = {};
    std::string error = {};  // why that version is not in use
  };

  bool is_allowed(X509& certificate) const;
  bool is_revoked(X509& certificate);
  void read_again();
  void read_again(const std::filesystem::path& file);

  const TlsFiles files_;
  std::mutex mutex_;                              // for what follows
  std::map<std::filesystem::path, Known> known_;  // by their files
  std::string directory_error_;
};

}  // namespace raft::service
