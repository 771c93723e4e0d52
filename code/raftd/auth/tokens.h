#pragma once
/// @file
/// Issues and checks the tokens that clients get for their passwords. A *simple* token is random,
/// and the replicated state maps its hash to a user. A *JSON Web Token* names the user itself, and
/// is signed (raftd/auth/web_tokens.h). No token is ever logged or stored.

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "raftd/auth/web_tokens.h"
#include "raftd/member/request.h"

namespace raft::service {

/// The options that concern logins.
struct LoginSettings {
  std::shared_ptr<WebTokens> web_tokens = {};  ///< null for simple tokens
  std::chrono::seconds token_ttl{300};         ///< how long an unused simple token stays valid
  unsigned bcrypt_cost = 10;
};

/// The cryptography that the deterministic member leaves to its driver. Thread-safe.
class Tokens {
 public:
  /// @param web_tokens  null for simple tokens
  explicit Tokens(std::shared_ptr<WebTokens> web_tokens) : web_tokens_(std::move(web_tokens)) {}

  /// @param token  as the client sent it, with or without "Bearer "; empty if it sent none
  member::Credentials credentials_for(std::string_view token);

  bool are_simple() const { return web_tokens_ == nullptr; }
  static std::string new_simple_token();
  static std::string hash_of(std::string_view simple_token);
  /// Nothing if this member has no private key.
  std::optional<std::string> new_web_token(const security::Recognised& user);

 private:
  struct Verified {
    security::Recognised user = {};
    std::int64_t until = 0;  // in seconds since 1970
  };

  std::optional<security::Recognised> verify(std::string_view token);

  const std::shared_ptr<WebTokens> web_tokens_;
  std::mutex mutex_;  // guards *web_tokens_ and cache_
  std::map<std::string, Verified, std::less<>> cache_;
};

/// The wall clock, in seconds since 1970.
std::int64_t seconds_now();

}  // namespace raft::service
