#pragma once
/// @file
/// Forwarding header: new code should include scenario/scenario_tokens.h.

#include <cstddef>
#include <optional>
#include <string_view>

#include "scenario/scenario_tokens.h"
#include "text/utf8.h"
#include "trace/server_name.h"

namespace raft {

constexpr std::size_t character_length(std::string_view text, std::size_t at) {
  return utf8_length(text.substr(at));
}
constexpr std::optional<ServerId> read_server(std::string_view text) { return server_named(text); }

}  // namespace raft
