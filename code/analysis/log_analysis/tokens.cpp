#include "analysis/log_analysis/tokens.h"

#include <algorithm>
#include <array>
#include <utility>

#include "analysis/log_analysis/commands.h"
#include "analysis/text/typography.h"
#include "analysis/text/utf8.h"

namespace raft::log_analysis {
namespace {

using Kind = Token::Kind;

constexpr auto npos = std::string_view::npos;

// Word processors, terminals' box drawing and Chinese keyboards have other forms of these.
constexpr auto look_alikes = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"|", "│┃║｜"},
    {"-", "–—−∅─━═"},
    {"+", "┌┐└┘├┤┬┴┼┏┓┗┛┣┫┳┻╋"},
    {",", "，、"},
    {":", "：→"},
    {";", "；"},
    {"(", "（"},
    {")", "）"},
    {"[", "【"},
    {"]", "】"},
    {"?", "？"},
    {" ", "“”‘’"},
});

std::string_view plain_form(std::string_view character) {
  if (character == "\r") return "\n";
  if (character == "\xa0") return " ";  // a no-break space in Latin-1
  if (typography::prefix_length(character, typography::spaces) > 0) return " ";
  const bool is_control = character.size() == 1 && (character < " " || character >= "\x7f");
  if (is_control) return character == "\n" || character == "\t" ? character : "\ufffd";
  if (character.size() == 2 && character < "\u00a0") return "\ufffd";
  for (const auto& [plain, others] : look_alikes) {
    if (others.find(character) != npos) return plain;
  }
  return character;
}

std::string with_plain_punctuation(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    if (text.starts_with("\r\n")) text.remove_prefix(1);
    const std::size_t length = std::max<std::size_t>(utf8_length(text), 1);
    plain += plain_form(text.substr(0, length));
    text.remove_prefix(length);
  }
  return plain;
}

bool has_only(std::string_view text, std::string_view characters) {
  return text.find_first_not_of(characters) == npos;
}

bool is_border(std::string_view line) {
  if (!has_only(line, "-=+|: \t") || line == "--") return false;  // that may be an empty log
  return line.find("--") != npos || line.find_first_of("=+:") != npos || line.find("-|") != npos;
}

Kind kind_of_word(std::string_view word) {
  const bool has_t = word.size() > 1 && (word[0] == 't' || word[0] == 'T');
  if (has_only(word.substr(has_t ? 1 : 0), "0123456789")) return Kind::number;
  if (has_only(word, "_")) return Kind::gap;
  return word == "-" || word == "empty" ? Kind::dash : Kind::word;
}

// A star between digits may repeat an entry, and one that stands alone may be an entry.
bool is_significant_star(std::string_view line, std::size_t at) {
  if (line[at] != '*' || at == 0) return false;
  const std::string neighbors = {line[at - 1], at + 1 < line.size() ? line[at + 1] : ' '};
  return has_only(neighbors, "0123456789") || has_only(neighbors, " |,\t");
}

// An arrow also starts a remark, unless it may point from a log to its name.
bool is_comment(std::string_view text) {
  const bool has_arrow = text.starts_with("<- ") || text.starts_with("← ");
  if (has_arrow) return text.find_first_of("0123456789?") == npos;
  return text == "#" || text.starts_with("# ");
}

// A command's length shifts the next entry, so the spaces before an entry tell nothing.
Token entry_token(std::string_view entry) {
  const std::size_t colon = entry.find(':');
  const std::string command = command_in(entry.substr(colon + 1));
  return {Kind::number, std::string(entry.substr(0, colon)), 1, command};
}

std::vector<Token> tokens_of(const std::string_view whole_line, bool reads_commands) {
  constexpr std::string_view ignored = " *`\"'";  // also Markdown's emphasis, and JSON's quotes
  constexpr auto punctuation = std::to_array<std::pair<std::string_view, Kind>>({
      {"?", Kind::unknown},
      {":=", Kind::colon},
      {"([{", Kind::open},
      {")]}", Kind::close},
      {"|,\t", Kind::separator},
      {"/;", Kind::slash},
  });
  const auto find_mark = [&](char c) {
    return std::ranges::find_if(punctuation, [&](auto one) { return one.first.find(c) != npos; });
  };
  const auto ends_word = [&](char c) {
    return ignored.find(c) != npos || find_mark(c) != punctuation.end();
  };
  std::vector<Token> tokens;
  std::string_view line = whole_line;
  std::string skipped;
  const auto take = [&](Kind kind, std::size_t length) {
    // In our own tables, a single star takes the place of a space.
    const auto spaces = std::ranges::count(skipped, ' ') + std::ranges::count(skipped, '*') % 2;
    tokens.push_back({kind, std::string(line.substr(0, length)), static_cast<std::size_t>(spaces)});
    line.remove_prefix(length);
    skipped.clear();
  };
  while (!line.empty() && !is_comment(line)) {
    const std::size_t at = whole_line.size() - line.size();
    if (const std::size_t length = reads_commands ? entry_length(whole_line, at) : 0) {
      take(Kind::number, length);
      tokens.back() = entry_token(whole_line.substr(at, length));
    } else if (line.starts_with("->") || line.starts_with("=>")) {
      take(Kind::colon, 2);
    } else if (const auto mark = find_mark(line[0]); mark != punctuation.end()) {
      take(mark->second, 1);
    } else if (is_significant_star(whole_line, at)) {
      take(Kind::word, 1);
    } else if (!ends_word(line[0])) {
      const std::string_view word(line.begin(), std::ranges::find_if(line, ends_word));
      take(kind_of_word(word), word.size());
    } else {
      skipped += line[0];
      line.remove_prefix(1);
    }
  }
  return tokens;
}

// A line of several lines of JSON may have just one bracket.
bool has_content(const std::vector<Token>& tokens) {
  const auto count = [&](Kind kind) { return std::ranges::count(tokens, kind, &Token::kind); };
  if (count(Kind::open) > 0 && count(Kind::close) > 0) return true;
  return count(Kind::open) + count(Kind::close) + count(Kind::separator) < std::ssize(tokens);
}

}  // namespace

std::vector<Line> tokenize(std::string_view bytes) {
  const std::string plain = with_plain_punctuation(bytes);
  std::string_view text = plain;
  const bool reads_commands = has_commands(text);
  std::vector<Line> lines;
  bool follows_break = false;
  for (std::size_t number = 1; !text.empty(); ++number) {
    std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    line.remove_prefix(std::min(line.size(), line.find_first_not_of(" \t>")));  // or a quotation
    if (line.starts_with('#') || line.starts_with("```")) line = "";
    if (is_border(line)) {
      if (line.contains('+')) continue;
      const bool ends_header = line.contains('|') && lines.size() == 1;
      (ends_header ? lines.front().is_table_header : follows_break) = true;
    } else if (auto tokens = tokens_of(line, reads_commands); has_content(tokens)) {
      lines.push_back({number, std::move(tokens), false, std::exchange(follows_break, false)});
    } else {
      follows_break = true;
    }
  }
  if (lines.size() == 1) return lines;
  for (Line& line : lines) {  // some spreadsheets put semicolons between cells
    for (Token& token : line.tokens) token.kind = token.text == ";" ? Kind::separator : token.kind;
  }
  return lines;
}

}  // namespace raft::log_analysis
