#pragma once
/// @file
/// The keys that sign and verify tokens, which are JSON Web Signatures in compact form (RFC 7515).
/// This wraps the library José (libjose).

#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct evp_pkey_st;  // OpenSSL's key
struct json_t;       // Jansson's value

namespace raft::service {

/// A signature algorithm of RFC 7518 or RFC 8037.
struct SigningMethod {
  const char* name = "";
  int key_type = 0;  ///< OpenSSL's EVP_PKEY_*
  int bits = 0;      ///< the size of the curve; the minimum size of an RSA key or an HMAC secret

  /// Null unless it is one of names().
  static const SigningMethod* find(std::string_view name);
  /// "RS256, RS384, ...", for messages.
  static std::string names();
  /// Whether one secret both signs and verifies.
  bool is_symmetric() const;
};

/// A key for one signing method. Not thread-safe, and neither are its copies.
class SigningKey {
 public:
  /// Reads a private key in PEM format. For an HMAC method, the whole file is the secret.
  /// @return the key, or what is wrong with the file
  static std::expected<SigningKey, std::string> read_private(const std::string& file,
                                                             const SigningMethod& method);
  /// Reads one or more public keys and certificates in PEM format. It skips a certificate that
  /// issued the one before it, so that the CAs of a chain cannot sign tokens.
  static std::expected<std::vector<SigningKey>, std::string> read_public(
      const std::string& file, const SigningMethod& method);

  /// A token with this payload. Nothing unless the key is a valid private key.
  std::optional<std::string> sign(std::string_view payload) const;
  /// The token's payload, if this key signed it with this key's method. Accepts any input.
  std::optional<std::string> verify(std::string_view token) const;

 private:
  using Key = std::shared_ptr<evp_pkey_st>;

  static std::expected<SigningKey, std::string> from(const Key& key, const std::string& file,
                                                     const SigningMethod& method);

  const SigningMethod* method_ = nullptr;
  std::shared_ptr<json_t> jwk_;  // null if libjose does not support the key
  Key key_;                      // used only then
};

}  // namespace raft::service
