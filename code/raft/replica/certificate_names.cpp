#include "raft/replica/certificate_names.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <optional>

namespace raft::net {
namespace {

// The same machine has one number, and several ways to write it. The short ones are the end of a
// long one (RFC 4291, section 2.5.5.2).
using Number = std::array<unsigned char, 16>;
std::optional<Number> number_in(std::string text) {
  if (text.find('\0') != text.npos) return std::nullopt;
  if (text.find(':') == text.npos) text.insert(0, "::ffff:");
  Number number = {};
  const bool is_one = ::inet_pton(AF_INET6, text.c_str(), number.data()) == 1;
  return is_one ? std::optional(number) : std::nullopt;
}

char small(char letter) {
  return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
}
bool same_name(std::string_view a, std::string_view b) {
  return !a.empty() && std::ranges::equal(a, b, {}, small, small);
}

// The star stands for one part, and not for a whole country.
bool covers(std::string_view name, std::string_view host) {
  if (same_name(name, host)) return true;
  const std::size_t dot = host.find('.');
  return name.starts_with("*.") && name.find('.', 2) != name.npos && dot != host.npos && dot > 0 &&
         same_name(name.substr(1), host.substr(dot));
}

}  // namespace

bool is_named(const std::vector<std::string>& names, std::string_view host) {
  const bool in_brackets = host.starts_with('[') && host.ends_with(']');
  if (in_brackets) host = host.substr(1, host.size() - 2);
  const auto number = number_in(std::string(host));
  if (in_brackets && !number) return false;  // brackets enclose only IP addresses
  // A usual certificate lacks the final dot of an absolute name. An IP address has no such form.
  std::string_view relative = host.ends_with('.') ? host.substr(0, host.size() - 1) : host;
  if (number_in(std::string(relative))) relative = host;
  return std::ranges::any_of(names, [&](const std::string& name) {
    return number ? number_in(name) == number : covers(name, host) || covers(name, relative);
  });
}

}  // namespace raft::net
