#pragma once
/// @file
/// SHA-256, as OpenSSL computes it.

#include <memory>
#include <string>
#include <string_view>

extern "C" {
struct evp_md_ctx_st;
}

namespace raft::service {

/// Of bytes that come piece by piece.
class Sha256 {
 public:
  static constexpr std::size_t size = 32;  ///< of a digest, in bytes

  Sha256();
  void add(std::string_view bytes);
  /// The digest of all that was added. To be called once.
  std::string digest();

 private:
  struct Free {
    void operator()(evp_md_ctx_st* context) const;
  };
  std::unique_ptr<evp_md_ctx_st, Free> context_;
};

}  // namespace raft::service
