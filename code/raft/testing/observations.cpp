#include "raft/testing/observations.h"

#include <algorithm>
#include <cstddef>
#include <exception>
#include <stdexcept>

namespace raft::testing {
namespace {

constexpr std::size_t max_quoted_bytes = 120;

}  // namespace

std::unique_ptr<net::StateMachine> make_machine(const FuzzOptions& options, bool upgraded) {
  auto machine = upgraded ? options.upgraded_machine() : options.machine();
  if (!machine) throw std::logic_error("a MachineFactory returned null; return a new machine");
  return machine;
}

std::string quote(std::string_view bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string text = "\"";
  for (const char byte : bytes.substr(0, max_quoted_bytes)) {
    const auto code = static_cast<unsigned char>(byte);
    if (byte == '\n') {
      text += "\\n";
    } else if (code < ' ' || code > '~') {
      text += {'\\', 'x', digits[code / 16], digits[code % 16]};
    } else {
      if (byte == '"' || byte == '\\') text += '\\';
      text += byte;
    }
  }
  return text + (bytes.size() > max_quoted_bytes ? "\"..." : "\"");
}

std::string quote_difference(std::string_view bytes, std::string_view other) {
  constexpr std::size_t margin = 20;
  const auto equal =
      static_cast<std::size_t>(std::ranges::mismatch(bytes, other).in1 - bytes.begin());
  return equal < max_quoted_bytes - margin ? quote(bytes)
                                           : "..." + quote(bytes.substr(equal - margin));
}

std::string describe_exception() try { throw; } catch (const std::exception& exception) {
  return "threw " + quote(exception.what());
} catch (...) {
  return "threw an exception";
}

std::string ask(const net::StateMachine& machine, std::string_view query) try {
  return machine.query(query);
} catch (...) {
  return "(" + describe_exception() + ")";
}

std::optional<std::string> check_invariant(const FuzzOptions& options,
                                           const net::StateMachine& machine) {
  const auto wrong = options.invariant ? options.invariant(machine) : std::nullopt;
  if (!wrong) return std::nullopt;
  return "violated the invariant: " + quote(*wrong);
}

}  // namespace raft::testing
