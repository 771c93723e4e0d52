#include "analysis/log_analysis/parser.h"

#include <fmt/format.h>

#include <utility>

#include "analysis/log_analysis/layout.h"
#include "analysis/log_analysis/names.h"
#include "analysis/log_analysis/rows.h"

namespace raft::log_analysis {
namespace {

using Kind = Token::Kind;

// ---- One log

std::expected<Term, std::string> read_term(const Row& row, const Token& token) {
  const Term term = value_of(token);
  if (term == 0) {
    return error(row,
                 "terms start at 1; leave out a placeholder entry with term 0, and write _ "
                 "for a hole");
  }
  if (term <= max_term) return term;
  return error(row, fmt::format("the term {} is above the limit of {}; put spaces between entries, "
                                "or renumber the terms",
                                in_quotes(token.text), max_term));
}

// Dashes, gaps and empty cells after the last entry only fill a table.
std::expected<std::optional<Log>, std::string> read_log(const Row& row) {
  Log log;
  bool is_unknown = false;
  bool is_explicit = false;
  std::string_view vague;  // a cell since the last entry that may or may not be a hole
  std::size_t gaps = 0;
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    const Token& token = row.cells[i];
    is_explicit = is_explicit || token.kind != Kind::separator;
    if (token.kind == Kind::number) {
      if (!vague.empty()) {
        return error(row, fmt::format("{} at index {} could be a hole; remove it, or write _ for a "
                                      "hole",
                                      vague, log.size() + gaps + 1));
      }
      const auto term = read_term(row, token);
      if (!term) return std::unexpected(term.error());
      log.insert(log.end(), std::exchange(gaps, 0), hole);
      log.push_back(*term);
    } else if (token.kind == Kind::gap) {
      ++gaps;
    } else if (token.kind == Kind::unknown) {
      is_unknown = true;
    } else if (token.kind == Kind::dash) {
      vague = "the dash";
    } else if (token.kind == Kind::separator) {
      const bool is_repeated = i > 0 && row.cells[i - 1].text == token.text;
      const bool only_aligns = token.text == "\t" && log.empty();
      if (is_repeated && !only_aligns) vague = "the empty cell";
    } else if (token.kind != Kind::open && token.kind != Kind::close) {
      return error(row, fmt::format("cannot read {}; write just the term of each entry, as in "
                                    "'S1: 1 1 2', and put remarks after '# '",
                                    in_quotes(token.text)));
    }
  }
  if (is_unknown && !log.empty()) return error(row, "? stands for a whole log, not for one entry");
  if (is_unknown) return std::nullopt;
  if (log.size() > max_entries) {
    return error(row,
                 fmt::format("the log has {} entries, and the limit is {}; shorten the runs of "
                             "equal terms",
                             log.size(), max_entries));
  }
  const bool is_bare_number = server_number(row.name) && is_digit(row.name.back());
  const bool names_server = is_bare_number || (row.name.size() == 1 && row.has_colon());
  if (!is_explicit && !names_server) {
    return error(row, row.name.empty() ? "there are no entries; write - for an empty log"
                                       : fmt::format("{} has no entries; write - for an empty log, "
                                                     "or remove the line",
                                                     in_quotes(row.name)));
  }
  return log;
}

// ---- The row of indexes

// Whether the first row is a heading. Nothing if it could also be a log.
std::optional<bool> starts_with_heading(const std::vector<Row>& rows, std::size_t longest) {
  const Row& first = rows.front();
  const std::vector<std::size_t> numbers = numbers_in(first);
  if (names_indexes(first.name)) return true;
  if (server_number(first.name) || !counts_up(numbers)) return false;
  if (first.is_table_header) return true;
  if (numbers.empty()) return false;
  const auto all_others = [&](auto test) {
    return std::all_of(rows.begin() + 1, rows.end(), test);
  };
  if (first.name.empty() || names_first_column(first.name)) {
    if (all_others([&](const Row& row) { return !row.name.empty() && row.name != first.name; }))
      return true;
  }
  if (numbers.front() != 1 || numbers.size() < std::max<std::size_t>(longest, 2)) return false;
  const bool is_unlike_others = numbers.size() > 2 && all_others([](const Row& row) {
                                  return !starts_with(numbers_in(row), {1, 2});
                                });
  // Without that row, the cluster would have the usual odd size, similar logs, or consistent names.
  const bool is_odd_one_out =
      first.name.empty()
          ? rows.size() % 2 == 0 || is_unlike_others
          : all_others([](const Row& row) { return server_number(row.name).has_value(); });
  return is_odd_one_out ? std::nullopt : std::optional(false);
}

// Some figures have their indexes below the logs.
bool may_end_with_indexes(const std::vector<Row>& rows) {
  const std::vector<std::size_t> numbers = numbers_in(rows.back());
  const auto fits = [&](const Row& row) {
    return row.name.empty() && numbers_in(row).size() <= numbers.size();
  };
  return rows.size() % 2 == 0 && numbers.size() > 2 && numbers.front() == 1 && counts_up(numbers) &&
         std::ranges::all_of(rows, fits);
}

// A heading's word for a column whose numbers are not entries, such as a server's current term.
std::optional<std::string> other_column(const Row& heading) {
  std::vector<Token> tokens = heading.label;
  tokens.insert(tokens.end(), heading.cells.begin(), heading.cells.end());
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const bool is_inner_cell = i > 1 && i + 2 < tokens.size() &&
                               tokens[i - 1].kind == Kind::separator &&
                               tokens[i + 1].kind == Kind::separator;
    const std::string& word = tokens[i].text;
    if (names_server_state(word) || (is_inner_cell && lowercase(word) == "term")) return word;
  }
  return std::nullopt;
}

// Returns whether there was one.
std::expected<bool, std::string> remove_heading(std::vector<Row>& rows) {
  const Row first = rows.front();
  if (rows.size() == 1 || !first.is_whole_line) return false;
  const auto is_second_server = [](const Token& token) {
    const std::string word = lowercase(token.text);
    return token.kind == Kind::word &&
           (server_number(word) == 2 || word == "b" || word == "follower");
  };
  if (first.name.contains("S1 S2") || std::ranges::any_of(first.cells, is_second_server)) {
    return error(first, "the servers seem to be columns; give each server a row");
  }
  std::size_t longest = 0;
  for (std::size_t i = 1; i < rows.size(); ++i) {
    longest = std::max(longest, numbers_in(rows[i]).size());
  }
  const std::optional<bool> is_heading = starts_with_heading(rows, longest);
  if (!is_heading || (!*is_heading && may_end_with_indexes(rows))) {
    return error(is_heading ? rows.back() : first,
                 "this row could be the indexes or a log; start it with 'index', or name "
                 "all servers S1, S2 and so on");
  }
  if (!*is_heading) return false;
  if (const auto word = other_column(first)) {
    return error(first, fmt::format("{} is not part of a log; keep only the servers' names and "
                                    "the terms of their entries",
                                    in_quotes(*word)));
  }
  const std::vector<std::size_t> numbers = numbers_in(first);
  if (!counts_up(numbers)) return error(first, "the indexes must count up, as in 1 2 3");
  if (!numbers.empty() && numbers.front() != 1) {
    return error(first, fmt::format("the indexes start at {}; draw each whole log, from index 1",
                                    numbers.front()));
  }
  if (!numbers.empty() && longest > numbers.size()) {
    return error(first,
                 "a log is longer than this row of indexes; if its first number is a "
                 "server's name, write it as S1");
  }
  rows.erase(rows.begin());
  return true;
}

}  // namespace

std::expected<Drawing, std::string> parse_drawing(std::string_view bytes) {
  if (bytes.size() > max_drawing_bytes) {
    return std::unexpected(fmt::format("the drawing is longer than {} KiB; give only the logs",
                                       max_drawing_bytes / 1024));
  }
  if (bytes.contains('\0')) return std::unexpected("this is not UTF-8 text; save it as UTF-8");
  auto rows = find_rows(tokenize(bytes));
  if (!rows) return std::unexpected(rows.error());
  if (rows->empty()) {
    return std::unexpected("there are no logs; write each entry's term, as in '1 1 2 / 1 1 / 1'");
  }
  const auto has_heading = remove_heading(*rows);
  if (!has_heading) return std::unexpected(has_heading.error());
  if (auto names = check_names(*rows, *has_heading); !names) return std::unexpected(names.error());
  for (const Row& row : *rows) {
    if (auto log = read_log(row); !log) return std::unexpected(log.error());
  }
  if (auto layout = check_layout(*rows, *has_heading); !layout) {
    return std::unexpected(layout.error());
  }
  if (rows->size() > max_servers) {
    return std::unexpected(
        fmt::format("the drawing has {} servers, and the limit is {}", rows->size(), max_servers));
  }
  auto names = choose_names(*rows);
  if (!names) return std::unexpected(names.error());

  Drawing drawing{*names, {}};
  for (const Row& row : *rows) drawing.logs.push_back(*read_log(row));
  while (rows->size() == 1 && drawing.size() < 3) {
    drawing.names.push_back(default_name(drawing.size()));
    drawing.logs.emplace_back();
  }
  return drawing;
}

}  // namespace raft::log_analysis
