#include "raftd/base/sha256.h"

#include <openssl/evp.h>

#include "raft/core/ensure.h"

namespace raft::service {

void Sha256::Free::operator()(evp_md_ctx_st* context) const { EVP_MD_CTX_free(context); }

Sha256::Sha256() : context_(EVP_MD_CTX_new()) {
  ensure(EVP_DigestInit_ex(context_.get(), EVP_sha256(), nullptr) == 1, "OpenSSL has SHA-256");
}

void Sha256::add(std::string_view bytes) {
  ensure(EVP_DigestUpdate(context_.get(), bytes.data(), bytes.size()) == 1, "OpenSSL takes bytes");
}

std::string Sha256::digest() {
  std::string digest(size, '\0');
  auto* const into = reinterpret_cast<unsigned char*>(digest.data());
  ensure(EVP_DigestFinal_ex(context_.get(), into, nullptr) == 1, "OpenSSL gives a digest");
  return digest;
}

}  // namespace raft::service
