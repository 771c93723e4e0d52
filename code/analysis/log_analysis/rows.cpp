#include "analysis/log_analysis/rows.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "analysis/text/utf8.h"

namespace raft::log_analysis {
namespace {

using Kind = Token::Kind;
using Tokens = std::vector<Token>;

bool takes_number(std::string_view word) {
  const std::string lower = lowercase(word);
  return lower == "server" || lower == "node" || lower == "peer" || lower == "replica";
}

bool is_cell(const Token& token) {
  return token.kind == Kind::number || token.kind == Kind::unknown || token.kind == Kind::dash ||
         token.kind == Kind::gap;
}

// Whether another server's name starts here, in "S1: 1 1, S2: 1" or "a: 1 1 b: 1".
bool starts_name(const Tokens& tokens, std::size_t at) {
  if (tokens[at].kind != Kind::word || is_digit(tokens[at].text[0])) return false;
  const bool before_colon = at + 1 < tokens.size() && tokens[at + 1].text == ":";
  return before_colon || takes_number(tokens[at].text) || server_number(tokens[at].text);
}

// Splits at slashes, and before each further name.
std::vector<Tokens> split_line(const Tokens& tokens) {
  std::vector<Tokens> parts(1);
  bool has_log = false;
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const Token& token = tokens[i];
    if (token.kind == Kind::slash || (has_log && starts_name(tokens, i))) {
      parts.emplace_back();
      has_log = false;
    }
    if (token.kind == Kind::slash) continue;
    const bool is_bullet = i == 0 && token.kind == Kind::dash;
    const bool is_numbering = i == 0 && tokens.size() > 1 && tokens[1].kind == Kind::close;
    has_log = has_log || (is_cell(token) && !is_bullet && !is_numbering) || token.text == "]";
    parts.back().push_back(token);
  }
  if (parts.size() > 1 && parts.back().empty()) parts.pop_back();
  return parts;
}

// The number of tokens before the log.
std::size_t name_length(const Tokens& tokens) {
  const auto position = [&](auto found) {
    return static_cast<std::size_t>(found - tokens.begin());
  };
  const std::size_t colon = position(std::ranges::find(tokens, Kind::colon, &Token::kind));
  if (colon < tokens.size()) return colon + 1;
  if (tokens.size() > 2 && tokens[0].kind == Kind::number && tokens[1].text == ")") return 2;

  const std::size_t word = position(std::ranges::find(tokens, Kind::word, &Token::kind));
  const std::size_t number = position(std::ranges::find(tokens, Kind::number, &Token::kind));
  if (word >= number) return 0;
  if (tokens[0].text == "|") {  // the name is a table's whole first cell
    const auto bar = std::ranges::find(tokens.begin() + 1, tokens.end(), "|", &Token::text);
    if (position(bar) > word && position(bar) + 1 < tokens.size()) return position(bar);
  }
  std::size_t end = word + 1;
  for (std::size_t i = end; i < tokens.size(); ++i) {
    const bool is_its_number = tokens[i].kind == Kind::number && takes_number(tokens[i - 1].text);
    if (is_cell(tokens[i]) && !is_its_number) break;
    if (tokens[i].kind == Kind::word || is_its_number) end = i + 1;
  }
  const bool is_in_brackets =
      std::ranges::count(tokens.begin(), tokens.begin() + std::ptrdiff_t(end), Kind::open,
                         &Token::kind) > 0;
  return is_in_brackets && end < tokens.size() && tokens[end].kind == Kind::close ? end + 1 : end;
}

std::expected<Row, std::string> make_row(const Tokens& tokens, std::string place) {
  Row row{std::move(place), ""};
  const std::size_t length = name_length(tokens);
  const bool ends_clearly =
      length > 0 && (tokens[length - 1].kind == Kind::colon || tokens[0].kind == Kind::separator);
  for (std::size_t i = 0; i < length; ++i) {
    const Token& token = tokens[i];
    if (token.kind != Kind::word && token.kind != Kind::number) continue;
    const bool is_numbering = token.text.size() == 2 && token.text[1] == '.';
    if (token.kind == Kind::word && is_digit(token.text[0]) && !is_numbering) {
      return Row{row.place, "", {token}};  // no name, but a cell that cannot be read
    }
    row.name +=
        (row.name.empty() ? "" : " ") + token.text.substr(0, is_numbering ? 1 : token.text.size());
  }
  if (lowercase(row.name).ends_with(" term") && !ends_clearly) {
    return std::unexpected(fmt::format(
        "{}: the first number could be part of the name; end the name with a colon", row.place));
  }
  row.label.assign(tokens.begin(), tokens.begin() + static_cast<std::ptrdiff_t>(length));
  row.cells.assign(tokens.begin() + static_cast<std::ptrdiff_t>(length), tokens.end());
  return row;
}

// The contents of the innermost brackets.
std::vector<Tokens> groups_in(const Tokens& tokens) {
  std::vector<Tokens> groups;
  Tokens group;
  for (const Token& token : tokens) {
    if (token.kind == Kind::open) group.clear();
    if (token.kind == Kind::open || !group.empty()) group.push_back(token);
    if (token.kind == Kind::close && !group.empty()) groups.push_back(std::exchange(group, {}));
  }
  return groups;
}

// Brackets may enclose the log, each entry, or each log of a drawing in one line.
std::expected<std::vector<Row>, std::string> split_brackets(const Row& row, bool is_only_row) {
  const std::vector<Tokens> groups = groups_in(row.cells);
  std::ptrdiff_t enclosed = 0;
  bool has_one_each = true;
  bool has_pairs = true;
  for (const Tokens& group : groups) {
    const std::ptrdiff_t cells = std::ranges::count_if(group, is_cell);
    enclosed += cells;
    has_one_each = has_one_each && cells == 1;
    has_pairs = has_pairs && cells == 2 && group.front().text == "(";
  }
  if (enclosed > 0 && enclosed < std::ranges::count_if(row.cells, is_cell)) {
    return std::unexpected(fmt::format(
        "{}: only some of the numbers are in brackets; write just the term of each entry",
        row.place));
  }
  const bool is_nested =
      std::ranges::count(row.cells, Kind::open, &Token::kind) > std::ssize(groups);
  const bool may_be_logs = is_only_row && row.name.empty() && !has_pairs &&
                           std::ranges::count(row.cells, Kind::word, &Token::kind) == 0;
  const bool is_one_log = groups.empty() || (groups.size() == 1 && !has_pairs);
  if (is_one_log || (has_one_each && !(is_nested && may_be_logs))) return std::vector{row};
  if (!may_be_logs) {
    return std::unexpected(fmt::format(
        "{}: the brackets could hold several logs, or entries with an index and a term; write just "
        "the term of each entry, with / between logs",
        row.place));
  }
  std::vector<Row> rows;
  for (const Tokens& group : groups) {
    rows.push_back({fmt::format("log {}", rows.size() + 1), "", group, {}, row.line, false});
  }
  return rows;
}

}  // namespace

std::unexpected<std::string> error(const Row& row, std::string_view message) {
  return std::unexpected(fmt::format("{}: {}", row.place, message));
}

std::string in_quotes(std::string_view text) {
  std::size_t length = 0;
  while (length < std::min<std::size_t>(text.size(), 24))
    length += utf8_length(text.substr(length));
  return fmt::format("'{}{}'", text.substr(0, length), length < text.size() ? "..." : "");
}

// A number that is too large to read is above every limit.
std::size_t value_of(const Token& number) {
  const std::string& text = number.text;
  std::size_t value = ~std::size_t{0};
  std::from_chars(text.data() + text.find_first_of("0123456789"), text.data() + text.size(), value);
  return value;
}

std::vector<std::size_t> numbers_in(const Row& row) {
  std::vector<std::size_t> numbers;
  for (const Token& token : row.cells) {
    if (token.kind == Kind::number) numbers.push_back(value_of(token));
  }
  return numbers;
}

bool counts_up(const std::vector<std::size_t>& numbers) {
  return std::ranges::adjacent_find(numbers, [](auto a, auto b) { return b != a + 1; }) ==
         numbers.end();
}

std::string lowercase(std::string_view text) {
  std::string result(text);
  for (char& c : result) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return result;
}

bool names_indexes(std::string_view name) {
  const std::string lower = lowercase(name);
  return lower == "i" ||
         std::ranges::any_of(std::array{"index", "indices", "idx", "slot", "position"},
                             [&](const char* word) { return lower.contains(word); });
}

bool names_server_state(std::string_view word) {
  const std::string lower = lowercase(word);
  return std::ranges::any_of(std::array{"commit", "current", "last", "match", "next", "voted"},
                             [&](const char* start) { return lower.starts_with(start); });
}

bool names_first_column(std::string_view name) {
  const std::string lower = lowercase(name);
  return takes_number(name) || lower == "name" || lower == "log" || lower == "entry";
}

std::optional<std::size_t> server_number(std::string_view name) {
  const std::size_t digit = name.find_first_of("0123456789");
  if (digit == name.npos || (digit + 1 < name.size() && name[digit + 1] != ' '))
    return std::nullopt;
  const std::string_view before = name.substr(0, digit);
  const std::string word = lowercase(before.substr(0, before.find_last_not_of(" #_-") + 1));
  if (digit > 0 && word != "s" && word != "n" && !takes_number(word)) return std::nullopt;
  return static_cast<std::size_t>(name[digit] - '0');
}

std::expected<std::vector<Row>, std::string> find_rows(const std::vector<Line>& lines) {
  std::vector<Row> rows;
  for (const Line& line : lines) {
    const bool is_heading = &line == &lines.front() && lines.size() > 1 &&
                            std::ranges::any_of(line.tokens, names_indexes, &Token::text);
    const std::vector<Tokens> parts =
        is_heading ? std::vector<Tokens>(1, line.tokens) : split_line(line.tokens);
    for (const Tokens& part : parts) {
      auto row = make_row(part, lines.size() > 1 ? fmt::format("line {}", line.number)
                                                 : fmt::format("log {}", rows.size() + 1));
      if (!row) return std::unexpected(row.error());
      row->line = line.number;
      row->follows_break = line.follows_break;
      row->is_whole_line = parts.size() == 1;
      row->is_table_header = line.is_table_header;
      auto split = split_brackets(*row, lines.size() == 1 && parts.size() == 1);
      if (!split) return std::unexpected(split.error());
      rows.insert(rows.end(), split->begin(), split->end());
    }
  }
  return rows;
}

}  // namespace raft::log_analysis
