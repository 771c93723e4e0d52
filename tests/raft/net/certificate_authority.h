#pragma once
/// @file
/// Issues certificates as PEM, for tests that need a CA or chosen dates.

#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <chrono>
#include <cstddef>
#include <memory>
#include <string>
#include <utility>

#include "raft/transport/pem.h"

namespace raft::net::fixtures {

template <class Write>
std::string to_pem(Write write) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> out(BIO_new(BIO_s_mem()), BIO_free);
  write(out.get());
  char* bytes = nullptr;
  const auto size = static_cast<std::size_t>(BIO_get_mem_data(out.get(), &bytes));
  return {bytes, size};
}

struct Identity {
  std::string certificate;
  std::string key;
};

/// It can serve as a CA, and as the certificate of `hosts`. Without an issuer, it signs itself.
inline Identity issue(const std::string& name, std::chrono::sys_seconds from,
                      std::chrono::sys_seconds until, const Identity* issuer = nullptr,
                      const std::string& hosts = "IP:127.0.0.1") {
  const KeyPointer key(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"), EVP_PKEY_free);
  const X509Pointer certificate(X509_new(), X509_free);
  X509* const raw = certificate.get();
  X509_set_version(raw, X509_VERSION_3);
  ASN1_TIME_set(X509_getm_notBefore(raw), from.time_since_epoch().count());
  ASN1_TIME_set(X509_getm_notAfter(raw), until.time_since_epoch().count());
  X509_NAME_add_entry_by_txt(X509_get_subject_name(raw), "CN", MBSTRING_ASC,
                             reinterpret_cast<const unsigned char*>(name.c_str()), -1, -1, 0);
  X509_set_pubkey(raw, key.get());
  for (const auto& [nid, value] : {std::pair(NID_subject_alt_name, hosts.c_str()),
                                   std::pair(NID_basic_constraints, "CA:TRUE")}) {
    X509_EXTENSION* const extension = X509V3_EXT_conf_nid(nullptr, nullptr, nid, value);
    X509_add_ext(raw, extension, -1);
    X509_EXTENSION_free(extension);
  }
  if (issuer == nullptr) {
    X509_set_issuer_name(raw, X509_get_subject_name(raw));
    X509_sign(raw, key.get(), nullptr);
  } else {
    X509_set_issuer_name(raw,
                         X509_get_subject_name(parse_certificates(issuer->certificate)[0].get()));
    X509_sign(raw, parse_private_key(issuer->key).get(), nullptr);
  }
  return {to_pem([&](BIO* out) { PEM_write_bio_X509(out, raw); }), to_pem([&](BIO* out) {
            PEM_write_bio_PrivateKey(out, key.get(), nullptr, nullptr, 0, nullptr, nullptr);
          })};
}

}  // namespace raft::net::fixtures
