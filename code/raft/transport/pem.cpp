#include "raft/transport/pem.h"

#include <openssl/err.h>
#include <openssl/pem.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <system_error>
#include <utility>

namespace raft::net {
namespace {

std::unique_ptr<BIO, int (*)(BIO*)> bio_of(const std::string& pem) {
  return {BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), BIO_free};
}

// Makes OpenSSL fail on an encrypted key instead of prompting for its password.
int no_password(char*, int, int, void*) { return -1; }

}  // namespace

std::expected<std::string, std::string> read_pem_file(const std::string& path) {
  const auto close = [](std::FILE* open) { std::fclose(open); };
  const std::unique_ptr<std::FILE, decltype(close)> file(std::fopen(path.c_str(), "re"));
  std::string contents;
  std::array<char, 4096> buffer = {};
  while (file && std::ferror(file.get()) == 0) {
    if (std::feof(file.get()) != 0) return contents;
    contents.append(buffer.data(), std::fread(buffer.data(), 1, buffer.size(), file.get()));
  }
  const std::string reason = std::generic_category().message(errno);
  return std::unexpected("cannot read " + path + ": " + reason);
}

std::expected<TlsPem, std::string> read_pem_files(const TlsCertificates& files) {
  if (files.certificate.empty()) return std::unexpected("TLS needs a certificate. Set its path");
  auto certificate = read_pem_file(files.certificate);
  if (!certificate) return std::unexpected(certificate.error());
  if (files.key.empty()) {
    return std::unexpected("TLS needs the key of " + files.certificate + ". Set its path");
  }
  auto key = read_pem_file(files.key);
  if (!key) return std::unexpected(key.error());
  auto trusted_ca = files.trusted_ca.empty() ? std::string() : read_pem_file(files.trusted_ca);
  if (!trusted_ca) return std::unexpected(trusted_ca.error());
  return TlsPem{*std::move(certificate), *std::move(key), *std::move(trusted_ca)};
}

std::vector<X509Pointer> parse_certificates(const std::string& pem) {
  std::vector<X509Pointer> certificates;
  const auto in = bio_of(pem);
  while (X509* const one = PEM_read_bio_X509_AUX(in.get(), nullptr, no_password, nullptr)) {
    certificates.emplace_back(one, X509_free);
  }
  if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE) certificates.clear();
  ERR_clear_error();
  return certificates;
}

KeyPointer parse_private_key(const std::string& pem) {
  KeyPointer key(PEM_read_bio_PrivateKey(bio_of(pem).get(), nullptr, no_password, nullptr),
                 EVP_PKEY_free);
  ERR_clear_error();
  return key;
}

}  // namespace raft::net
