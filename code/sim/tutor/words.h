#pragma once
/// @file
/// What counts in an answer, and what does not.

#include <string>
#include <string_view>
#include <vector>

namespace raft::tutor {

/// The text without blanks at its ends.
std::string_view trimmed(std::string_view text);
/// What stands between blanks.
std::vector<std::string_view> words_of(std::string_view text);

/// The text with the spaces, quotes, dashes and line endings that phones and word processors
/// insert replaced by ASCII, and without byte order marks.
std::string with_ascii_punctuation(std::string_view text);

/// Whether it is a number of digits, or a server such as s1, in small letters.
bool is_number(std::string_view word);
bool is_server(std::string_view word);

/// The answer without what does not count in it: the order of words, the letters' case, commas and
/// braces; "two" is 2, "#2" as well, and "nobody" is 0.
std::string plain(std::string_view answer);

}  // namespace raft::tutor
