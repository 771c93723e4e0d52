#include "analysis/log_analysis/commands.h"

#include <algorithm>

namespace raft::log_analysis {
namespace {

constexpr std::string_view decimal_digits = "0123456789";

bool is_one_of(char c, std::string_view characters) { return characters.contains(c); }

bool is_number(std::string_view word) {
  return !word.empty() && word.find_first_not_of(decimal_digits) == word.npos;
}

// Brackets and quotes that open inside a word belong to it, as in put(x, 1) and {S1 S2 | S3}.
std::string_view first_word(std::string_view text) {
  std::size_t length = 0;
  for (; length < text.size() && !is_one_of(text[length], " \t\n,;|/[])`"); ++length) {
    if (text[length] == '(' && length == 0) break;
    const std::size_t kind = std::string_view("({\"").find(text[length]);
    if (kind == text.npos) continue;
    const std::size_t close = text.substr(0, text.find('\n')).find(")}\""[kind], length + 1);
    if (close != text.npos) length = close;
  }
  return text.substr(0, length);
}

// A command of several words ends before anything that could be an entry, a name or a remark.
bool continues_command(std::string_view word) {
  if (word.empty() || word.contains(':')) return false;
  if (word == "_" || word == "#" || word == "<-") return false;
  return !is_number(is_one_of(word[0], "Sst") ? word.substr(1) : word);
}

}  // namespace

std::string command_in(std::string_view text) {
  if (text == "-" || text == "\"\"") return std::string(no_op);
  if (text.size() < 2 || !text.starts_with('"') || !text.ends_with('"')) return std::string(text);
  std::string command;
  for (std::size_t i = 1; i + 1 < text.size(); ++i) {
    if (text[i] == '\\' && i + 2 < text.size() && is_one_of(text[i + 1], "\"\\")) ++i;
    command += text[i];
  }
  return command;
}

std::size_t entry_length(std::string_view line, std::size_t at) {
  if (at > 0 && !is_one_of(line[at - 1], " \t\n,;|/[(`")) return 0;
  const std::size_t colon = line.find_first_not_of(decimal_digits, at);
  if (colon == at || colon == line.npos || line[colon] != ':') return 0;
  const std::string_view word = first_word(line.substr(colon + 1));
  if (word.empty() || is_one_of(word[0], "0123456789?_")) return 0;
  std::size_t end = colon + 1 + word.size();
  while (line.substr(end).starts_with(' ') && continues_command(first_word(line.substr(end + 1)))) {
    end += 1 + first_word(line.substr(end + 1)).size();
  }
  return end - at;
}

bool has_commands(std::string_view text) {
  bool follows_name = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text.substr(at).starts_with("# ")) at = std::min(text.find('\n', at), text.size() - 1);
    if (entry_length(text, at) > 0) {
      const std::string_view word = first_word(text.substr(text.find(':', at) + 1));
      const bool may_be_log =
          word == "-" || word == "empty" || (is_one_of(word[0], "tT") && is_number(word.substr(1)));
      if (!may_be_log || follows_name) return true;
    }
    if (is_one_of(text[at], ":[(")) follows_name = true;
    if (is_one_of(text[at], "\n/;")) follows_name = false;
  }
  return false;
}

}  // namespace raft::log_analysis
