#include "analysis/log_analysis/names.h"

#include <fmt/format.h>

#include <array>
#include <map>
#include <set>

#include "analysis/log_analysis/drawing.h"

namespace raft::log_analysis {
namespace {

using Checked = std::expected<void, std::string>;

constexpr std::size_t max_name_length = 12;
constexpr std::string_view if_title = "if it is a title or a remark, start the line with '# '";

std::vector<std::string> words_in(const Row& row) {
  std::vector<std::string> words(1);
  for (const char c : lowercase(row.name)) {
    if (c == ' ') {
      words.emplace_back();
    } else if (c != '#' && c != '.') {
      words.back() += c;
    }
  }
  return words;
}

bool is_letter(std::string_view word) { return word.size() == 1 && word >= "a" && word <= "z"; }

bool is_role(std::string_view word) {
  return word == "l" || word.starts_with("leader") || word.starts_with("follower") ||
         word.starts_with("candidate");
}

// "leader" and "follower 2" can stand among names of any pattern.
bool is_named_by_role(const Row& row) {
  return !server_number(row.name) && std::ranges::any_of(words_in(row), is_role);
}

bool is_title_word(std::string_view word) {
  constexpr auto words = std::to_array<std::string_view>(
      {"case",     "drawing", "exam",  "example", "exercise", "fig",   "figure", "majority",
       "nodes",    "page",    "part",  "problem", "question", "quiz",  "quorum", "round",
       "scenario", "servers", "slide", "stage",   "step",     "table", "time"});
  word = word.substr(0, word.find_first_of("0123456789"));
  return std::ranges::count(words, word) > 0 || word == "term" || word == "terms" ||
         names_indexes(word) || names_server_state(word);
}

// The start of a name, with # for each digit and @ for a letter that stands alone: "s#" for "S2
// (leader)", "server#" for "Server 2", "@" for "(a)". `position` is that digit or letter.
struct NamePattern {
  std::string text;
  char position = 0;
};

NamePattern pattern_of(const Row& row) {
  const std::vector<std::string> words = words_in(row);
  std::string start = words[0];
  const bool takes_second = words.size() > 1 && !words[1].empty() &&
                            std::ranges::none_of(start, is_digit) &&
                            (is_digit(words[1][0]) || is_letter(words[1]));
  if (takes_second) start += words[1];
  if (is_letter(words[takes_second ? 1 : 0])) {
    return {start.substr(0, start.size() - 1) + "@", start.back()};
  }
  const bool has_one_digit = std::ranges::count_if(start, is_digit) == 1 && is_digit(start.back());
  const char position = has_one_digit ? start.back() : '\0';
  std::ranges::replace_if(start, is_digit, '#');
  return {start, position};
}

// ---- All rows together

// In "Follower 1 1 1 2" or "| 1 | 1 | 1 | 2 |", the first number may be the server's.
Checked check_for_numbering(const std::vector<Row>& rows) {
  std::map<std::string, std::vector<const Row*>> by_name;
  for (const Row& row : rows) {
    const bool is_delimited = row.name.empty() ? !row.is_whole_line : row.has_colon();
    const bool has_brackets = std::ranges::count(row.cells, Token::Kind::open, &Token::kind) > 0;
    if (is_delimited || has_brackets || server_number(row.name)) continue;
    by_name[row.name].push_back(&row);
  }
  for (const auto& [name, same] : by_name) {
    std::vector<std::size_t> firsts;
    bool has_more = false;
    for (const Row* row : same) {
      const std::vector<std::size_t> numbers = numbers_in(*row);
      if (!numbers.empty()) firsts.push_back(numbers.front());
      has_more = has_more || numbers.size() > 1;
    }
    if (same.size() < 2 || firsts.size() < same.size() || !has_more || !counts_up(firsts)) continue;
    return error(*same.front(),
                 "the first number of each row could be its server's or a term; start each row "
                 "with a name and a colon, as in 'S1: 1 1 2'");
  }
  return {};
}

// A title, or a name that has lost a space or a colon, does not fit the pattern of the others.
Checked check_patterns(const std::vector<Row>& rows) {
  std::map<std::string, std::size_t> counts;
  const Row* usual = nullptr;
  std::size_t most = 0;
  bool needs_pattern = false;
  for (const Row& row : rows) {
    if (is_named_by_role(row)) continue;
    const std::size_t count = ++counts[pattern_of(row).text];
    needs_pattern = needs_pattern || count > 1 || row.name.empty() || server_number(row.name);
    if (count >= most) usual = &row;
    most = std::max(most, count);
  }
  if (!needs_pattern) return {};
  for (const Row& row : rows) {
    if (pattern_of(row).text == pattern_of(*usual).text) continue;
    if (usual->name.empty()) {
      return error(row, fmt::format("{} starts this row, but other rows have no name; {}, or else "
                                    "name all servers or none",
                                    in_quotes(row.name), if_title));
    }
    if (is_named_by_role(row)) continue;
    if (row.name.empty()) {
      return error(row, fmt::format("this row has no name, unlike {}; put each log on one line "
                                    "after its name, and start other lines with '# '",
                                    in_quotes(usual->name)));
    }
    return error(row, fmt::format("{} does not look like the name {}; {}, or else name all servers "
                                  "alike, as in 'S1: 1 1 2'",
                                  in_quotes(row.name), in_quotes(usual->name), if_title));
  }
  return {};
}

// The size of the cluster decides every answer.
Checked check_none_is_missing(const std::vector<Row>& rows) {
  std::set<std::string> names;
  std::map<char, const Row*> by_position;
  std::set<std::string> patterns;
  std::size_t roles = 0;
  for (const Row& row : rows) {
    if (is_named_by_role(row)) ++roles;
    if (is_named_by_role(row) || row.name.empty() || names_first_column(row.name)) continue;
    const NamePattern pattern = pattern_of(row);
    patterns.insert(pattern.text);
    if (pattern.position != 0) by_position[pattern.position] = &row;
    if (!names.insert(pattern.position != 0 ? pattern.text + pattern.position : row.name).second) {
      return error(
          row, fmt::format("{} appears twice; give one drawing at a time", in_quotes(row.name)));
    }
  }
  if (rows.size() == 1 || patterns.size() > 1 || by_position.empty()) return {};
  const char lowest = by_position.begin()->first;
  const char first = is_digit(lowest) ? '1' : lowest < 'h' ? 'a' : lowest;
  char expected = std::min(lowest, first);
  for (const auto& [position, row] : by_position) {
    const auto skipped = static_cast<std::size_t>(position - expected);
    if (skipped > roles) {
      return error(*row, fmt::format("a server before {} seems to be missing; give every server a "
                                     "row, with ? for a log that you do not know",
                                     in_quotes(row->name)));
    }
    roles -= skipped;
    expected = static_cast<char>(position + 1);
  }
  return {};
}

// ---- One row

// "Figure 8", "term: 4", "S1 commitIndex: 2", or "leader: 2" beside S1 to S3.
bool is_remark(const Row& row, const std::vector<Row>& rows, bool has_heading) {
  const std::vector<std::string> words = words_in(row);
  const std::size_t entries = numbers_in(row).size();
  const bool lists_terms = words.back().starts_with("term") &&
                           (has_heading || (row.has_colon() && entries > 1)) &&
                           (rows.size() == 1 || words.size() > 1);
  if (lists_terms) return false;
  if (is_title_word(words.back())) return true;
  if (!is_named_by_role(row)) return is_title_word(words.front());
  const auto is_first = [](const Row& other) { return server_number(other.name) == 1; };
  return words.size() == 1 && entries == 1 && !has_heading && std::ranges::any_of(rows, is_first);
}

bool has_stray_number(const Row& row) {
  bool follows_digit = false;
  for (const Token& token : row.label) {
    if (token.kind != Token::Kind::word && token.kind != Token::Kind::number) continue;
    if (follows_digit && is_digit(token.text.front())) return true;
    follows_digit = is_digit(token.text.back());
  }
  return false;
}

// Only a usual name can end at a space: "S21 2" may be "S2 1 2", and "Quiz 3" a title.
bool name_ends_clearly(const Row& row) {
  const auto is_mark = [](const Token& token) {
    return token.kind == Token::Kind::separator || token.kind == Token::Kind::open;
  };
  if (row.has_colon() || row.label.back().kind == Token::Kind::close) return true;
  if (!row.cells.empty() && is_mark(row.cells.front())) return true;
  const std::vector<std::string> words = words_in(row);
  const std::size_t usual_words = names_first_column(words.front()) ? 2 : 1;
  return is_role(words.back()) || (pattern_of(row).position != 0 && words.size() <= usual_words);
}

Checked check_name(const Row& row, const std::vector<Row>& rows, bool has_heading) {
  if (row.name.empty()) return {};
  const std::string name = in_quotes(row.name);
  if (is_remark(row, rows, has_heading)) {
    return error(row, fmt::format("{} does not seem to name a server; {}, or else use a name such "
                                  "as S1",
                                  name, if_title));
  }
  if (has_stray_number(row)) {
    return error(row, fmt::format("the name {} seems to include entries; put the colon before "
                                  "them, as in 'S1: 1 1 2'",
                                  name));
  }
  const bool is_aligned = has_heading && words_in(row).size() == 1;
  if (is_aligned || name_ends_clearly(row)) return {};
  return error(row, fmt::format("it is unclear whether {} is a server's whole name; {}, or else "
                                "end the name with a colon",
                                name, if_title));
}

bool is_plain_name(const std::string& name) {
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || is_digit(c) || c == ' ' ||
           c == '-' || c == '_';
  };
  return !name.empty() && name.size() <= max_name_length && std::ranges::all_of(name, is_plain);
}

}  // namespace

std::expected<void, std::string> check_names(const std::vector<Row>& rows, bool has_heading) {
  if (auto checked = check_for_numbering(rows); !checked) return checked;
  if (auto checked = check_patterns(rows); !checked) return checked;
  for (const Row& row : rows) {
    if (auto checked = check_name(row, rows, has_heading); !checked) return checked;
  }
  return check_none_is_missing(rows);
}

std::expected<std::vector<std::string>, std::string> choose_names(std::vector<Row>& rows) {
  std::set<std::size_t> numbers;
  std::set<std::string> plain_names;
  for (const Row& row : rows) {
    if (const auto number = server_number(row.name)) numbers.insert(*number);
    if (is_plain_name(row.name)) plain_names.insert(row.name);
  }
  const bool is_numbered =
      numbers.size() == rows.size() && *numbers.begin() == 1 && *numbers.rbegin() == rows.size();
  if (is_numbered)
    std::ranges::sort(rows, {}, [](const Row& row) { return server_number(row.name); });
  const bool keeps_names = !is_numbered && plain_names.size() == rows.size() && rows.size() > 1;
  std::vector<std::string> names;
  for (const Row& row : rows) {
    const auto number = server_number(row.name);
    if (!keeps_names && rows.size() > 1 && number && *number != names.size() + 1) {
      return error(row, fmt::format("{} is in position {}; name all servers or none",
                                    in_quotes(row.name), names.size() + 1));
    }
    names.push_back(keeps_names ? row.name : default_name(names.size()));
  }
  return names;
}

}  // namespace raft::log_analysis
