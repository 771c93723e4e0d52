#include "raftd/auth/tokens.h"

#include <openssl/evp.h>
#include <openssl/rand.h>

#include <algorithm>
#include <array>
#include <cstddef>

#include "raft/core/ensure.h"
#include "raftd/base/sha256.h"

namespace raft::service {
namespace {

// Signatures are slow to check. The price of the cache is that a token outlives the removal of its
// key by up to this long.
constexpr std::int64_t cache_seconds = 10;
constexpr std::size_t max_cached_tokens = 10'000;

}  // namespace

std::int64_t seconds_now() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::seconds>(now).count();
}

member::Credentials Tokens::credentials_for(std::string_view token) {
  constexpr std::string_view scheme = "Bearer ";
  if (token.starts_with(scheme)) token.remove_prefix(scheme.size());
  if (token.empty()) return member::Anonymous{};
  if (are_simple()) return member::SimpleToken{hash_of(token)};
  return member::SignedToken{verify(token)};
}

std::optional<security::Recognised> Tokens::verify(std::string_view token) {
  const std::int64_t now = seconds_now();
  const std::lock_guard lock(mutex_);
  const auto cached = cache_.find(token);
  if (cached != cache_.end() && cached->second.until > now) return cached->second.user;
  const auto claims = web_tokens_->claims_in(token, now);
  if (!claims) return std::nullopt;
  if (cache_.size() >= max_cached_tokens) cache_.clear();
  const double until = std::min(claims->expires, static_cast<double>(now + cache_seconds));
  cache_[std::string(token)] = {claims->user, static_cast<std::int64_t>(until)};
  return claims->user;
}

std::string Tokens::new_simple_token() {
  std::array<unsigned char, 24> random = {};
  ensure(RAND_bytes(random.data(), static_cast<int>(random.size())) == 1, "a random device");
  std::array<unsigned char, 4 * random.size() / 3 + 1> text = {};
  const int size = EVP_EncodeBlock(text.data(), random.data(), static_cast<int>(random.size()));
  return {text.begin(), text.begin() + size};
}

std::string Tokens::hash_of(std::string_view simple_token) {
  Sha256 hash;
  hash.add(simple_token);
  return hash.digest();
}

std::optional<std::string> Tokens::new_web_token(const security::Recognised& user) {
  const std::lock_guard lock(mutex_);
  return web_tokens_->token_for(user, seconds_now());
}

}  // namespace raft::service
