// Takes the place of web_tokens.cpp and signing_key.cpp in a build without libjose.

#include "raftd/auth/web_tokens.h"

namespace raft::service {

std::expected<WebTokens, std::string> WebTokens::from(std::string_view) {
  return std::unexpected(
      "this raftd was built without JWT. Use 'simple', or install libjose and Jansson (Debian's "
      "libjose-dev) and build raftd again");
}

// An object that from() did not create has no keys, so it issues and accepts no token.

std::optional<std::string> WebTokens::token_for(const security::Recognised&, std::int64_t) {
  return std::nullopt;
}

std::optional<WebTokens::Claims> WebTokens::claims_in(std::string_view, std::int64_t) {
  return std::nullopt;
}

std::optional<security::Recognised> WebTokens::user_in(std::string_view, std::int64_t) {
  return std::nullopt;
}

}  // namespace raft::service
