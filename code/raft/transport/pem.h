#pragma once
/// @file
/// Reads certificates and keys in PEM format.

#include <expected>
#include <memory>
#include <string>
#include <vector>

#include "raft/net/tls.h"

struct evp_pkey_st;  // OpenSSL's EVP_PKEY
struct x509_st;      // OpenSSL's X509

namespace raft::net {

/// The contents of the files in a TlsCertificates.
struct TlsPem {
  std::string certificate = {};
  std::string key = {};
  std::string trusted_ca = {};

  friend bool operator==(const TlsPem&, const TlsPem&) = default;
};

/// An error names the file.
std::expected<std::string, std::string> read_pem_file(const std::string& path);

/// Reads the certificate, its key, and the trusted CAs if there is such a file.
std::expected<TlsPem, std::string> read_pem_files(const TlsCertificates& files);

using X509Pointer = std::unique_ptr<x509_st, void (*)(x509_st*)>;
using KeyPointer = std::unique_ptr<evp_pkey_st, void (*)(evp_pkey_st*)>;

/// Empty if there is none, or if one is malformed, as in a file that is half written.
std::vector<X509Pointer> parse_certificates(const std::string& pem);

/// Null if the key is missing, malformed or encrypted.
KeyPointer parse_private_key(const std::string& pem);

}  // namespace raft::net
