#include "raftd/auth/signing_key.h"

#include <fmt/format.h>
#include <jansson.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>

extern "C" {
#include <jose/b64.h>
#include <jose/jws.h>
#include <jose/openssl.h>
}

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <system_error>
#include <utility>

#include "raft/core/ensure.h"

namespace raft::service {
namespace {

constexpr int min_jose_rsa_bits = 2048;
constexpr std::size_t max_key_file_bytes = std::size_t{1} << 20;
constexpr std::size_t max_token_bytes = std::size_t{64} << 10;

// The methods that etcd accepts.
constexpr auto signing_methods = std::to_array<SigningMethod>({
    {"RS256", EVP_PKEY_RSA, min_jose_rsa_bits},
    {"RS384", EVP_PKEY_RSA, min_jose_rsa_bits},
    {"RS512", EVP_PKEY_RSA, min_jose_rsa_bits},
    {"PS256", EVP_PKEY_RSA, min_jose_rsa_bits},
    {"PS384", EVP_PKEY_RSA, min_jose_rsa_bits},
    {"PS512", EVP_PKEY_RSA, min_jose_rsa_bits},
    {"ES256", EVP_PKEY_EC, 256},
    {"ES384", EVP_PKEY_EC, 384},
    {"ES512", EVP_PKEY_EC, 521},
    {"EdDSA", EVP_PKEY_ED25519, 0},
    {"HS256", EVP_PKEY_HMAC, 256},
    {"HS384", EVP_PKEY_HMAC, 384},
    {"HS512", EVP_PKEY_HMAC, 512},
});

std::shared_ptr<json_t> owned(json_t* value) { return {value, json_decref}; }

// By default, libjose prints its errors, and any client can cause one.
jose_cfg_t* quiet_jose() {
  static jose_cfg_t* const config = [] {
    jose_cfg_t* const created = jose_cfg();
    jose_cfg_set_err_func(created, [](auto...) {}, nullptr);
    return created;
  }();
  return config;
}

// An error left in OpenSSL's queue would be blamed on this thread's next TLS operation.
struct ClearErrorsOnExit {
  ~ClearErrorsOnExit() { ERR_clear_error(); }
};

const unsigned char* bytes_of(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

std::string base64url_encode(std::string_view bytes) {
  return json_string_value(owned(jose_b64_enc(bytes.data(), bytes.size())).get());
}

// Empty if the text is invalid.
std::string base64url_decode(std::string_view text) {
  std::string bytes(text.size(), '\0');
  const std::size_t size = jose_b64_dec_buf(text.data(), text.size(), bytes.data(), bytes.size());
  bytes.resize(size == SIZE_MAX ? 0 : size);
  return bytes;
}

// libjose does not support EdDSA. Its signatures need no conversion, so OpenSSL handles them
// directly.
using DigestContext = std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)>;

// Empty on failure.
std::string sign_with_openssl(EVP_PKEY* key, std::string_view text) {
  const DigestContext context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
  auto size = static_cast<std::size_t>(EVP_PKEY_get_size(key));
  std::string signature(size, '\0');
  auto* const out = reinterpret_cast<unsigned char*>(signature.data());
  const bool done = EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, key) == 1 &&
                    EVP_DigestSign(context.get(), out, &size, bytes_of(text), text.size()) == 1;
  return done ? signature : "";
}

bool verify_with_openssl(EVP_PKEY* key, std::string_view text, std::string_view signature) {
  const DigestContext context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
  return EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr, key) == 1 &&
         EVP_DigestVerify(context.get(), bytes_of(signature), signature.size(), bytes_of(text),
                          text.size()) == 1;
}

std::expected<std::string, std::string> read_key_file(const std::string& file) {
  std::ifstream in(file, std::ios::binary);
  std::string bytes(max_key_file_bytes + 1, '\0');
  in.read(bytes.data(), std::ssize(bytes));
  if (in.good()) return std::unexpected(file + " is larger than 1 MiB; name a key file");
  if (!in.eof()) {
    return std::unexpected(
        fmt::format("cannot read {}: {}", file, std::generic_category().message(errno)));
  }
  return bytes.substr(0, static_cast<std::size_t>(in.gcount()));
}

// All objects of one kind in a PEM file. The callback keeps OpenSSL from prompting for a password.
template <class Object>
std::vector<std::shared_ptr<Object>> read_pem(const std::string& pem,
                                              Object* (*read)(BIO*, Object**, pem_password_cb*,
                                                              void*),
                                              void (*release)(Object*)) {
  const std::shared_ptr<BIO> in(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())),
                                BIO_free);
  std::vector<std::shared_ptr<Object>> objects;
  while (Object* const next = read(in.get(), nullptr, [](auto...) { return -1; }, nullptr)) {
    objects.emplace_back(next, release);
  }
  return objects;
}

// HMAC replaces a secret longer than the hash's block with its digest (RFC 2104). Doing that here
// gives the same signatures, and avoids libjose's limit of 1 KiB.
std::string shortened_secret(const std::string& secret, const SigningMethod& method) {
  const EVP_MD* const hash = EVP_get_digestbyname(fmt::format("SHA{}", method.bits).c_str());
  if (std::ssize(secret) <= EVP_MD_get_block_size(hash)) return secret;
  std::string digest(static_cast<std::size_t>(EVP_MD_get_size(hash)), '\0');
  auto* const out = reinterpret_cast<unsigned char*>(digest.data());
  ensure(EVP_Digest(secret.data(), secret.size(), out, nullptr, hash, nullptr) == 1, "SHA-2");
  return digest;
}

std::string required_key(const SigningMethod& method) {
  if (method.key_type == EVP_PKEY_ED25519) return "an Ed25519 key";
  if (method.key_type == EVP_PKEY_EC) return fmt::format("an EC key on curve P-{}", method.bits);
  return fmt::format("an RSA key of at least {} bits", min_jose_rsa_bits);
}

}  // namespace

const SigningMethod* SigningMethod::find(std::string_view name) {
  const auto found = std::ranges::find(signing_methods, name, &SigningMethod::name);
  return found == signing_methods.end() ? nullptr : &*found;
}

std::string SigningMethod::names() {
  std::string all;
  for (const SigningMethod& method : signing_methods) {
    all += std::string(all.empty() ? "" : ", ") + method.name;
  }
  return all;
}

bool SigningMethod::is_symmetric() const { return key_type == EVP_PKEY_HMAC; }

std::expected<SigningKey, std::string> SigningKey::from(const Key& key, const std::string& file,
                                                        const SigningMethod& method) {
  const int type = key ? EVP_PKEY_get_base_id(key.get()) : EVP_PKEY_NONE;
  const int bits = key ? EVP_PKEY_get_bits(key.get()) : 0;
  if (type == method.key_type &&
      (type == EVP_PKEY_EC ? bits == method.bits : bits >= method.bits)) {
    SigningKey result;
    result.method_ = &method;
    if (type == EVP_PKEY_ED25519) {
      result.key_ = key;
      return result;
    }
    result.jwk_ = owned(jose_openssl_jwk_from_EVP_PKEY(quiet_jose(), key.get()));
    if (result.jwk_) return result;
  }
  return std::unexpected(fmt::format("{} has the wrong kind of key: {} needs {}", file, method.name,
                                     required_key(method)));
}

std::expected<SigningKey, std::string> SigningKey::read_private(const std::string& file,
                                                                const SigningMethod& method) {
  const ClearErrorsOnExit clear_errors;
  const auto bytes = read_key_file(file);
  if (!bytes) return std::unexpected(bytes.error());
  if (!method.is_symmetric()) {
    const auto keys = read_pem(*bytes, PEM_read_bio_PrivateKey, EVP_PKEY_free);
    if (keys.empty())
      return std::unexpected(file + " has no unencrypted private key in PEM format");
    return from(keys.front(), file, method);
  }
  if (std::ssize(*bytes) < method.bits / 8) {
    return std::unexpected(fmt::format("{} has {} bytes, but {} needs a secret of at least {}",
                                       file, bytes->size(), method.name, method.bits / 8));
  }
  SigningKey result;
  result.method_ = &method;
  const std::string secret = base64url_encode(shortened_secret(*bytes, method));
  result.jwk_ = owned(json_pack("{s:s, s:s}", "kty", "oct", "k", secret.c_str()));
  return result;
}

std::expected<std::vector<SigningKey>, std::string> SigningKey::read_public(
    const std::string& file, const SigningMethod& method) {
  const ClearErrorsOnExit clear_errors;
  const auto pem = read_key_file(file);
  if (!pem) return std::unexpected(pem.error());
  std::vector<Key> keys = read_pem(*pem, PEM_read_bio_PUBKEY, EVP_PKEY_free);
  const auto certificates = read_pem(*pem, PEM_read_bio_X509, X509_free);
  for (std::size_t i = 0; i < certificates.size(); ++i) {
    Key key(X509_get_pubkey(certificates[i].get()), EVP_PKEY_free);
    const bool is_issuer = i > 0 && X509_verify(certificates[i - 1].get(), key.get()) == 1;
    if (!is_issuer) keys.push_back(std::move(key));
  }
  if (keys.empty())
    return std::unexpected(file + " has no public key or certificate in PEM format");
  std::vector<SigningKey> result;
  for (const Key& key : keys) {
    auto converted = from(key, file, method);
    if (!converted) return std::unexpected(converted.error());
    result.push_back(*std::move(converted));
  }
  return result;
}

std::optional<std::string> SigningKey::sign(std::string_view payload) const {
  const ClearErrorsOnExit clear_errors;
  const std::string header =
      base64url_encode(fmt::format(R"({{"alg":"{}","typ":"JWT"}})", method_->name));
  const std::string body = base64url_encode(payload);
  const std::string text = header + "." + body;
  if (!jwk_) {
    const std::string signature = sign_with_openssl(key_.get(), text);
    if (signature.empty()) return std::nullopt;
    return text + "." + base64url_encode(signature);
  }
  const auto jws = owned(json_pack("{s:s}", "payload", body.c_str()));
  const auto signature = owned(json_pack("{s:s}", "protected", header.c_str()));
  if (!jose_jws_sig(quiet_jose(), jws.get(), signature.get(), jwk_.get())) return std::nullopt;
  return text + "." + json_string_value(json_object_get(jws.get(), "signature"));
}

std::optional<std::string> SigningKey::verify(std::string_view token) const {
  const ClearErrorsOnExit clear_errors;
  if (token.size() > max_token_bytes || std::ranges::count(token, '.') != 2) return std::nullopt;
  const std::string_view text = token.substr(0, token.rfind('.'));
  const std::string_view header = text.substr(0, text.find('.'));
  const std::string_view body = text.substr(header.size() + 1);
  const std::string_view signature = token.substr(text.size() + 1);
  const auto jws =
      owned(json_pack("{s:s%, s:s%, s:s%}", "protected", header.data(), header.size(), "payload",
                      body.data(), body.size(), "signature", signature.data(), signature.size()));
  if (!jws) return std::nullopt;
  // The client wrote the header, so it must not choose the algorithm.
  const auto fields = owned(jose_jws_hdr(jws.get()));
  const char* const algorithm = json_string_value(json_object_get(fields.get(), "alg"));
  if (algorithm == nullptr || std::string_view(algorithm) != method_->name) return std::nullopt;
  const bool valid = jwk_ ? jose_jws_ver(quiet_jose(), jws.get(), jws.get(), jwk_.get(), true)
                          : verify_with_openssl(key_.get(), text, base64url_decode(signature));
  return valid ? std::optional(base64url_decode(body)) : std::nullopt;
}

}  // namespace raft::service
