#pragma once
/// @file
/// JSON Web Tokens (RFC 7519) with etcd's claims. A token names its user and is signed, so members
/// store no sessions, and another service can issue tokens.
///
/// **Key rotation.** The public key file may have several keys, and the files are read again when
/// they change. Add the new public key on every member, then replace the private key, and remove
/// the old public key when the last old token has expired.

#include <chrono>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raftd/auth/signing_key.h"
#include "raftd/security/caller.h"

namespace raft::service {

/// Not thread-safe. All times are in seconds since 1970.
class WebTokens {
 public:
  /// The claims of a valid token.
  struct Claims {
    security::Recognised user = {};
    double expires = 0;
  };

  /// @param options  etcd's: "pub-key=FILE,priv-key=FILE,sign-method=RS256,ttl=10m". Without a
  ///                 private key, it verifies tokens but issues none
  /// @return or what is wrong, and the remedy
  static std::expected<WebTokens, std::string> from(std::string_view options);

  /// Nothing if there is no private key.
  std::optional<std::string> token_for(const security::Recognised& user, std::int64_t now);
  /// Nothing unless the signature and the claims `exp`, `nbf` and `iat` are valid. Only `exp` is
  /// required. Accepts any input.
  std::optional<Claims> claims_in(std::string_view token, std::int64_t now);
  /// The user in claims_in().
  std::optional<security::Recognised> user_in(std::string_view token, std::int64_t now);

 private:
  using FileTimes = std::pair<std::filesystem::file_time_type, std::filesystem::file_time_type>;

  std::expected<void, std::string> set(const std::string& option, const std::string& value);
  FileTimes file_times() const;
  std::expected<void, std::string> load();
  void load_if_changed();

  std::string public_file_;
  std::string private_file_;
  const SigningMethod* method_ = nullptr;
  std::chrono::seconds ttl_{300};
  std::vector<SigningKey> verifying_keys_;
  std::optional<SigningKey> private_key_;
  FileTimes loaded_ = {};
  std::optional<FileTimes> warned_about_;
};

}  // namespace raft::service
