#include "raftd/auth/web_tokens.h"

#include <fmt/format.h>
#include <jansson.h>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <system_error>

#include "raftd/base/addresses.h"
#include "raftd/base/duration.h"
#include "raftd/base/log_line.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {
namespace {

using JsonValue = std::unique_ptr<json_t, void (*)(json_t*)>;

// An issuer whose clock is a little ahead creates tokens whose `iat` is in the future.
constexpr double max_issuer_skew = 60;
// Like etcd, we read every number as a double.
constexpr double max_exact_number = 0x1p53;

std::optional<WebTokens::Claims> valid_claims(const std::string& payload, double now) {
  const JsonValue json(
      json_loadb(payload.data(), payload.size(), JSON_DECODE_INT_AS_REAL | JSON_ALLOW_NUL, nullptr),
      json_decref);
  const char* name = nullptr;
  std::size_t name_size = 0;
  double revision = 0;
  double expires = 0;
  double not_before = now;
  double issued = now;
  if (json_unpack(json.get(), "{s:s%, s:F, s:F, s?F, s?F}", "username", &name, &name_size,
                  "revision", &revision, "exp", &expires, "nbf", &not_before, "iat",
                  &issued) != 0) {
    return std::nullopt;
  }
  if (revision < 0 || revision > max_exact_number) return std::nullopt;
  if (expires <= now || not_before > now || issued > now + max_issuer_skew) return std::nullopt;
  return WebTokens::Claims{{std::string(name, name_size), static_cast<std::uint64_t>(revision)},
                           expires};
}

}  // namespace

std::expected<WebTokens, std::string> WebTokens::from(std::string_view options) {
  WebTokens made;
  for (const std::string& option : split_at_commas(options)) {
    const std::size_t equals = std::min(option.find('='), option.size());
    const auto set =
        made.set(option.substr(0, equals), option.substr(std::min(equals + 1, option.size())));
    if (!set) return std::unexpected(set.error());
  }
  if (!made.method_) {
    return std::unexpected("jwt needs a sign-method, one of " + SigningMethod::names());
  }
  if (made.method_->is_symmetric()) {
    if (made.private_file_.empty()) {
      return std::unexpected(
          fmt::format("{} needs priv-key, a file with the shared secret", made.method_->name));
    }
    made.public_file_.clear();  // etcd ignores it, too
  }
  if (made.public_file_.empty() && made.private_file_.empty()) {
    return std::unexpected("jwt needs pub-key, priv-key or both");
  }
  if (const auto loaded = made.load(); !loaded) return std::unexpected(loaded.error());
  return made;
}

std::expected<void, std::string> WebTokens::set(const std::string& option,
                                                const std::string& value) {
  if (option == "pub-key") {
    public_file_ = value;
  } else if (option == "priv-key") {
    private_file_ = value;
  } else if (option == "sign-method") {
    method_ = SigningMethod::find(value);
    if (method_ == nullptr) {
      return std::unexpected(
          fmt::format("unknown sign-method '{}'; use one of {}", value, SigningMethod::names()));
    }
  } else if (option == "ttl") {
    const auto ttl = duration_in(value);
    if (!ttl) return std::unexpected("ttl is a duration like 90s, 10m or 1h, not '" + value + "'");
    ttl_ = *ttl;
  } else {
    return std::unexpected(
        fmt::format("unknown jwt option '{}'; use pub-key, priv-key, sign-method or ttl", option));
  }
  return {};
}

WebTokens::FileTimes WebTokens::file_times() const {
  std::error_code ignored;
  return {std::filesystem::last_write_time(public_file_, ignored),
          std::filesystem::last_write_time(private_file_, ignored)};
}

std::expected<void, std::string> WebTokens::load() {
  const FileTimes times = file_times();
  std::vector<SigningKey> keys;
  if (!public_file_.empty()) {
    auto read = SigningKey::read_public(public_file_, *method_);
    if (!read) return std::unexpected(read.error());
    keys = *std::move(read);
  }
  if (!private_file_.empty()) {
    const auto read = SigningKey::read_private(private_file_, *method_);
    if (!read) return std::unexpected(read.error());
    if (auto kept = check_private(private_file_); !kept) return kept;
    private_key_ = *read;
    keys.push_back(*read);
  }
  verifying_keys_ = std::move(keys);
  loaded_ = times;
  return {};
}

// A file that cannot be read may be half written, so each call tries again.
void WebTokens::load_if_changed() {
  const FileTimes times = file_times();
  if (times == loaded_) return;
  const auto loaded = load();
  if (loaded || std::exchange(warned_about_, times) == times) return;
  log_line(Gravity::warning, loaded.error() + "; keeping the previous JWT keys");
}

std::optional<std::string> WebTokens::token_for(const security::Recognised& user,
                                                std::int64_t now) {
  load_if_changed();
  if (!private_key_) return std::nullopt;
  const JsonValue claims(
      json_pack("{s:s%, s:I, s:I}", "username", user.user.data(), user.user.size(), "revision",
                json_int_t(user.revision), "exp", json_int_t(now + ttl_.count())),
      json_decref);
  if (!claims) return std::nullopt;  // the name is not UTF-8
  std::string payload(json_dumpb(claims.get(), nullptr, 0, JSON_COMPACT), '\0');
  json_dumpb(claims.get(), payload.data(), payload.size(), JSON_COMPACT);
  return private_key_->sign(payload);
}

std::optional<WebTokens::Claims> WebTokens::claims_in(std::string_view token, std::int64_t now) {
  load_if_changed();
  for (const SigningKey& key : verifying_keys_) {
    const auto payload = key.verify(token);
    if (payload) return valid_claims(*payload, static_cast<double>(now));
  }
  return std::nullopt;
}

std::optional<security::Recognised> WebTokens::user_in(std::string_view token, std::int64_t now) {
  const auto claims = claims_in(token, now);
  return claims ? std::optional(claims->user) : std::nullopt;
}

}  // namespace raft::service
