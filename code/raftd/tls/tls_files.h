#pragma once
/// @file
/// Certificates and what belongs to them: files by which two sides show each other who they are
/// (TLS).

#include <expected>
#include <string>
#include <vector>

namespace raft::service {

/// The files of one side, in PEM. A regular value.
struct TlsFiles {
  std::string certificate = {};   ///< shown to the other side
  std::string key = {};           ///< its private key; must not be world-readable
  std::string trusted = {};       ///< who signs the other side's certificates
  std::string revoked_file = {};  ///< a list of certificates that are good no more, or several
  std::string revoked = {};       ///< a directory of such lists
  // Whose certificates are believed, of all that are signed by the right authority; empty: all.
  std::vector<std::string> allowed_names = {};  ///< one of these common names
  std::vector<std::string> allowed_hosts = {};  ///< valid for one of these machines
  bool both_sides = false;                      ///< who calls must show a certificate, too
  /// Nobody has signed it but this member itself: so it encrypts, and proves nothing.
  bool self_signed = false;
  /// For peers that are moving to TLS: the port also accepts plaintext, and an http:// URL is
  /// dialed without TLS.
  bool allows_plaintext = false;

  friend bool operator==(const TlsFiles&, const TlsFiles&) = default;

  bool used() const { return !certificate.empty(); }
  /// The file of trust anchors. A self-signed side that is given none trusts only itself.
  const std::string& anchors() const {
    return self_signed && trusted.empty() ? certificate : trusted;
  }
};

/// Rejects a private key file that all users can read or write. Group access is allowed.
std::expected<void, std::string> check_private(const std::string& key_file);

/// @return or what is missing or wrong, and what to do about it
std::expected<void, std::string> check(const TlsFiles& files);

}  // namespace raft::service
