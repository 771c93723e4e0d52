#include "sim/tutor/words.h"

#include <algorithm>
#include <array>
#include <utility>

#include "analysis/text/typography.h"

namespace raft::tutor {
namespace {

constexpr std::string_view blanks = " \t\r\n\v\f";

constexpr auto numbers =
    std::to_array<std::pair<std::string_view, std::string_view>>({{"nobody", "0"},
                                                                  {"none", "0"},
                                                                  {"zero", "0"},
                                                                  {"one", "1"},
                                                                  {"two", "2"},
                                                                  {"three", "3"},
                                                                  {"four", "4"},
                                                                  {"five", "5"}});

bool is_digit(char letter) { return letter >= '0' && letter <= '9'; }

void replace_all(std::string& text, std::string_view from, std::string_view to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at)) {
    text.replace(at, from.size(), to);
  }
}

// "x = 1" is "x=1".
std::string without_blanks_at_equals(std::string_view text) {
  std::string joined;
  for (const char letter : text) {
    const bool blank = blanks.contains(letter);
    if (letter == '=') joined.resize(joined.find_last_not_of(blanks) + 1);
    if (!blank || !joined.ends_with('=')) joined += letter;
  }
  return joined;
}

std::string_view as_number(std::string_view word) {
  if (word.size() > 1 && word[0] == '#' && is_digit(word[1])) word.remove_prefix(1);
  const auto known = std::ranges::find(numbers, word, [](const auto& one) { return one.first; });
  return known == numbers.end() ? word : known->second;
}

}  // namespace

std::string_view trimmed(std::string_view text) {
  const std::size_t first = text.find_first_not_of(blanks);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(blanks) + 1 - first);
}

std::vector<std::string_view> words_of(std::string_view text) {
  std::vector<std::string_view> words;
  while (!(text = trimmed(text)).empty()) {
    words.push_back(text.substr(0, text.find_first_of(blanks)));
    text.remove_prefix(words.back().size());
  }
  return words;
}

std::string with_ascii_punctuation(std::string_view text) {
  static constexpr auto replacements =
      std::to_array<std::pair<std::string_view, std::string_view>>({
          {"\r\n", "\n"},
          {"\r", "\n"},
          {"\ufeff", ""},   // byte order mark
          {"\u200b", ""},   // zero-width space
          {"\uff1d", "="},  // full-width equals sign
          {"\uff0c", ","},  // full-width comma
          {"\u2013", "-"},
          {"\u2014", "-"},
      });
  std::string ascii(text);
  for (const auto& [from, to] : replacements) replace_all(ascii, from, to);
  for (const std::string_view space : typography::spaces) replace_all(ascii, space, " ");
  for (const std::string_view quote : typography::single_quotes) replace_all(ascii, quote, "'");
  for (const std::string_view quote : typography::double_quotes) replace_all(ascii, quote, "\"");
  return ascii;
}

bool is_number(std::string_view word) {
  return !word.empty() && std::ranges::all_of(word, is_digit);
}

bool is_server(std::string_view word) { return word.starts_with('s') && is_number(word.substr(1)); }

std::string plain(std::string_view answer) {
  std::string said(trimmed(answer));
  std::ranges::transform(said, said.begin(), [](char letter) {
    return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
  });
  replace_all(said, "no one", "nobody");
  said = without_blanks_at_equals(said);
  if (said.ends_with('.')) said.pop_back();
  std::ranges::replace_if(
      said, [](char letter) { return std::string_view(",;&+/{}\"()").contains(letter); }, ' ');
  std::vector<std::string_view> words = words_of(said);
  std::erase(words, "and");
  std::ranges::transform(words, words.begin(), as_number);
  std::ranges::sort(words);
  std::string text;
  for (const std::string_view word : words) text += (text.empty() ? "" : " ") + std::string(word);
  return text;
}

}  // namespace raft::tutor
