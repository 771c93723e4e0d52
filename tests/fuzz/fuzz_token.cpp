// Any text as a token. Nobody is let in who has not got it from somebody with the key.
//
// No input would get past the signature, so the input is read a second time as what somebody has
// signed who has the key: the head, a newline, and what is claimed. Then he is let in if all is
// there that a token needs.

#include <openssl/evp.h>
#include <openssl/pem.h>
#include <sys/mman.h>
#include <sys/stat.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <string>
#include <string_view>

#include "raft/core/ensure.h"
#include "raftd/auth/web_tokens.h"

namespace {

using namespace raft;
using namespace raft::service;

constexpr std::int64_t now = 1'800'000'000;

std::string in_letters(std::string_view bytes) {
  std::string text(4 * (bytes.size() / 3 + 1) + 1, '\0');
  const int size = EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                                   reinterpret_cast<const unsigned char*>(bytes.data()),
                                   static_cast<int>(bytes.size()));
  text.resize(static_cast<std::size_t>(size));
  text.erase(std::min(text.find('='), text.size()));
  std::ranges::replace(text, '+', '-');
  std::ranges::replace(text, '/', '_');
  return text;
}

class Signer {
 public:
  Signer() : key_(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519")) {}

  WebTokens tokens() const {
    const int number = ::memfd_create("key", 0);
    ::fchmod(number, 0600);
    std::FILE* const file = ::fdopen(number, "w");
    PEM_write_PrivateKey(file, key_, nullptr, nullptr, 0, nullptr, nullptr);
    std::fflush(file);  // it stays open, since the tokens look whether it has changed
    auto made =
        WebTokens::from("sign-method=EdDSA,priv-key=/proc/self/fd/" + std::to_string(number));
    ensure(made.has_value(), "a key that was just made");
    return *std::move(made);
  }

  std::string sign(std::string_view head, std::string_view claims) const {
    const std::string text = in_letters(head) + "." + in_letters(claims);
    EVP_MD_CTX* const context = EVP_MD_CTX_new();
    std::string signature(64, '\0');
    std::size_t size = signature.size();
    EVP_DigestSignInit(context, nullptr, nullptr, nullptr, key_);
    EVP_DigestSign(context, reinterpret_cast<unsigned char*>(signature.data()), &size,
                   reinterpret_cast<const unsigned char*>(text.data()), text.size());
    EVP_MD_CTX_free(context);
    return text + "." + in_letters(signature);
  }

 private:
  EVP_PKEY* key_;
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const Signer signer;
  static WebTokens tokens = signer.tokens();
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  ensure(!tokens.user_in(input, now), "a signature that nobody can guess");
  const std::size_t end = std::min(input.find('\n'), input.size());
  const std::string_view head = input.substr(0, end);
  const std::string_view claims = input.substr(std::min(end + 1, input.size()));
  const auto user = tokens.user_in(signer.sign(head, claims), now);
  if (!user) return 0;
  ensure(head.find("EdDSA") != head.npos && claims.find("username") != claims.npos,
         "no less than a token needs");
  const auto again = tokens.user_in(*tokens.token_for(*user, now), now);
  ensure(again && again->user == user->user && again->revision == user->revision,
         "the same user in a token of ours");
  return 0;
}
