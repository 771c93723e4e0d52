#pragma once
/// @file
/// Temporary directories, certificates and waiting, for tests that use real sockets.

#include <gtest/gtest.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <thread>

#include "raft/net/tls.h"

namespace raft::net::fixtures {

class TemporaryDirectory {
 public:
  TemporaryDirectory() : path_(testing::TempDir() + "raft-net-XXXXXX") {
    EXPECT_NE(::mkdtemp(path_.data()), nullptr);
  }
  ~TemporaryDirectory() { std::filesystem::remove_all(path_); }

  std::string operator/(const std::string& name) const { return path_ + "/" + name; }

 private:
  std::string path_;
};

/// Writes PATH.key and a self-signed PATH.crt, which is also its own CA.
/// @param names   as in OpenSSL's configuration: "IP:127.0.0.1,DNS:a.test"
/// @param issuer  any other name makes it look like an intermediate CA
inline TlsCertificates make_certificate(const std::string& path, const std::string& names,
                                        const char* issuer = "test") {
  const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
      EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"), EVP_PKEY_free);
  const std::unique_ptr<X509, decltype(&X509_free)> certificate(X509_new(), X509_free);
  X509* const raw = certificate.get();
  X509_set_version(raw, X509_VERSION_3);
  X509_gmtime_adj(X509_getm_notBefore(raw), -3600);
  X509_gmtime_adj(X509_getm_notAfter(raw), 3600);
  X509_NAME_add_entry_by_txt(X509_get_subject_name(raw), "O", MBSTRING_ASC,
                             reinterpret_cast<const unsigned char*>("test"), -1, -1, 0);
  X509_NAME_add_entry_by_txt(X509_get_issuer_name(raw), "O", MBSTRING_ASC,
                             reinterpret_cast<const unsigned char*>(issuer), -1, -1, 0);
  X509_set_pubkey(raw, key.get());
  X509_EXTENSION* const extension =
      X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, names.c_str());
  X509_add_ext(raw, extension, -1);
  X509_EXTENSION_free(extension);
  X509_sign(raw, key.get(), nullptr);

  TlsCertificates files{path + ".crt", path + ".key", path + ".crt"};
  using File = std::unique_ptr<BIO, decltype(&BIO_free)>;
  PEM_write_bio_X509(File(BIO_new_file(files.certificate.c_str(), "w"), BIO_free).get(), raw);
  PEM_write_bio_PrivateKey(File(BIO_new_file(files.key.c_str(), "w"), BIO_free).get(), key.get(),
                           nullptr, nullptr, 0, nullptr, nullptr);
  return files;
}

/// Whether the condition becomes true. The limit is generous, because the machine may be busy.
inline bool eventually(const std::function<bool()>& condition) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(30);
  while (!condition()) {
    if (std::chrono::steady_clock::now() > deadline) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
  }
  return true;
}

}  // namespace raft::net::fixtures
