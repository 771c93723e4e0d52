#pragma once
/// @file
/// Characters that word processors and web pages put in place of ASCII spaces and quotes.

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <string_view>

namespace raft::typography {

/// No-break, figure, thin, zero-width, narrow and full-width spaces, and the byte order mark.
inline constexpr auto spaces = std::to_array<std::string_view>(
    {"\u00a0", "\u2007", "\u2009", "\u200b", "\u202f", "\u3000", "\ufeff"});
/// Which of these opens a quotation and which closes it depends on the language.
inline constexpr auto double_quotes =
    std::to_array<std::string_view>({"\u201c", "\u201d", "\u201e", "\u00ab", "\u00bb"});
inline constexpr auto single_quotes =
    std::to_array<std::string_view>({"\u2018", "\u2019", "\u201a"});

/// The length in bytes of the one of `characters` that `text` starts with, or 0.
inline std::size_t prefix_length(std::string_view text,
                                 std::span<const std::string_view> characters) {
  const auto found =
      std::ranges::find_if(characters, [&](std::string_view one) { return text.starts_with(one); });
  return found == characters.end() ? 0 : found->size();
}

/// Whether a scenario must put `word` in quotes to keep these characters in it.
inline bool needs_quotes(std::string_view word) {
  const auto in_word = [&](std::string_view one) { return word.find(one) != word.npos; };
  return std::ranges::any_of(spaces, in_word) || std::ranges::any_of(double_quotes, in_word) ||
         prefix_length(word, single_quotes) > 0;
}

}  // namespace raft::typography
