// Any names in a certificate, one a line, and before them the host that somebody claims to be.
// Whoever is let in stands there in so many letters, or is right below a star, or is a number.

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/core/ensure.h"
#include "raft/replica/certificate_names.h"

namespace {

std::string small(std::string text) {
  for (char& letter : text) {
    letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  }
  return text;
}

bool may_match(const std::vector<std::string>& names, const std::string& host) {
  const std::string below = small(host.substr(std::min(host.find('.'), host.size())));
  return std::ranges::any_of(names, [&](const std::string& name) {
    return small(name) == small(host) || small(name) == "*" + below ||
           name.find_first_not_of("0123456789abcdefABCDEF.:") == name.npos;
  });
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using raft::ensure;
  using raft::net::is_named;
  std::vector<std::string> lines(1);
  for (const char letter : std::string_view(reinterpret_cast<const char*>(data), size)) {
    letter == '\n' ? void(lines.emplace_back()) : lines.back().push_back(letter);
  }
  const std::string host = lines.front();
  const std::vector<std::string> names(lines.begin() + 1, lines.end());
  ensure(host.empty() || host.starts_with('[') || is_named({host}, host), "himself");
  if (!is_named(names, host)) return 0;
  // An absolute name, which ends with a dot, also matches the same name without it.
  ensure(may_match(names, host) ||
             (host.ends_with('.') && may_match(names, host.substr(0, host.size() - 1))),
         "a name that lets him in");
  return 0;
}
