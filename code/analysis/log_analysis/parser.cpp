#include "analysis/log_analysis/parser.h"

#include <fmt/format.h>

#include <utility>

#include "analysis/log_analysis/layout.h"
#include "analysis/log_analysis/names.h"
#include "analysis/log_analysis/program_output.h"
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

std::vector<std::string> commands_in(const Row& row) {
  std::vector<std::string> commands;
  for (const Token& token : row.cells) {
    if (!token.command.empty()) commands.push_back(token.command);
  }
  return commands;
}

bool has_configuration(const Row& row) {
  return std::ranges::any_of(row.cells, [](const Token& token) {
    return token.command.starts_with('{') || token.command.starts_with("config ");
  });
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
  const std::size_t commands = commands_in(row).size();
  if (commands > 0 && commands < numbers_in(row).size()) {
    return error(row,
                 "a number could be an entry or part of a command; write every entry as "
                 "term:command, as in '1:x=5', or write just the terms");
  }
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
  if (server_number(first.name) || !counts_up(numbers) || !commands_in(first).empty()) return false;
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
    return row.name.empty() && numbers_in(row).size() <= numbers.size() && commands_in(row).empty();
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

// Returns its first index, or 0 if there was none.
std::expected<std::size_t, std::string> remove_heading(std::vector<Row>& rows) {
  const Row first = rows.front();
  if (rows.size() == 1 || !first.is_whole_line) return 0;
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
  if (!*is_heading) return 0;
  if (const auto word = other_column(first)) {
    return error(first, fmt::format("{} is not part of a log; keep only the servers' names and "
                                    "the terms of their entries",
                                    in_quotes(*word)));
  }
  const std::vector<std::size_t> numbers = numbers_in(first);
  if (!counts_up(numbers)) return error(first, "the indexes must count up, as in 1 2 3");
  if (!numbers.empty() && numbers.front() == 0) {
    return error(first, "the indexes start at 0; number the entries from 1");
  }
  if (!numbers.empty() && longest > numbers.size()) {
    return error(first,
                 "a log is longer than this row of indexes; if its first number is a "
                 "server's name, write it as S1");
  }
  rows.erase(rows.begin());
  return numbers.empty() ? 1 : numbers.front();
}

// Gives all logs the same entries before `first_index`. If the limit leaves no room for them, one
// entry stands for all.
std::expected<void, std::string> add_omitted_entries(Drawing& drawing, std::size_t first_index) {
  Term term = max_term + 1;
  std::size_t longest = 0;
  for (const Log& log : drawing.given()) {
    if (!log.empty() && log.front() != hole) term = std::min(term, log.front());
    longest = std::max(longest, log.size());
  }
  if (term > max_term) term = 1;
  if (longest == max_entries) {
    return std::unexpected(fmt::format(
        "with the entries before index {}, a log is over the limit of {}; shorten the runs of "
        "equal terms",
        first_index, max_entries));
  }
  const std::size_t count = first_index - 1 <= max_entries - longest ? first_index - 1 : 1;
  for (Server server = 0; server < drawing.size(); ++server) {
    auto& log = drawing.logs[server];
    if (log) log->insert(log->begin(), count, term);
    drawing.commands[server].insert(drawing.commands[server].begin(), count, "");
  }
  std::string text = fmt::format(
      "The drawing starts at index {}. Every log is taken to have the same entries before that, "
      "all of term {}.",
      first_index, term);
  if (count < first_index - 1) {
    text += fmt::format(" One entry stands for them here, so index {} becomes 2.", first_index);
  }
  drawing.assumptions.push_back(text);
  return {};
}

}  // namespace

std::expected<Drawing, std::string> parse_drawing(std::string_view bytes) {
  if (bytes.size() > max_drawing_bytes) {
    return std::unexpected(fmt::format("the drawing is longer than {} KiB; give only the logs",
                                       max_drawing_bytes / 1024));
  }
  if (bytes.contains('\0')) return std::unexpected("this is not UTF-8 text; save it as UTF-8");
  const std::optional<ExtractedLogs> extracted = extract_logs(bytes);
  auto rows = find_rows(tokenize(extracted ? extracted->text : bytes));
  if (!rows) return std::unexpected(rows.error());
  if (rows->empty()) {
    return std::unexpected("there are no logs; write each entry's term, as in '1 1 2 / 1 1 / 1'");
  }
  const auto first_index = remove_heading(*rows);
  if (!first_index) return std::unexpected(first_index.error());
  const bool has_heading = *first_index > 0;
  if (auto names = check_names(*rows, has_heading); !names) return std::unexpected(names.error());
  for (const Row& row : *rows) {
    if (auto log = read_log(row); !log) return std::unexpected(log.error());
  }
  if (auto layout = check_layout(*rows, has_heading); !layout) {
    return std::unexpected(layout.error());
  }
  if (rows->size() > max_servers) {
    return std::unexpected(
        fmt::format("the drawing has {} servers, and the limit is {}", rows->size(), max_servers));
  }
  auto names = choose_names(*rows);
  if (!names) return std::unexpected(names.error());

  Drawing drawing{*names, {}};
  if (extracted) drawing.assumptions = extracted->assumptions;
  for (const Row& row : *rows) {
    drawing.logs.push_back(*read_log(row));
    drawing.commands.push_back(commands_in(row));
  }
  if (std::ranges::any_of(*rows, has_configuration)) {
    drawing.assumptions.emplace_back(
        "Configuration entries are treated as ordinary commands, so the voters never change.");
  }
  if (*first_index > 1) {
    if (auto added = add_omitted_entries(drawing, *first_index); !added) {
      return std::unexpected(added.error());
    }
  }
  while (rows->size() == 1 && drawing.size() < 3) {
    drawing.names.push_back(default_name(drawing.size()));
    drawing.logs.emplace_back();
  }
  return drawing;
}

}  // namespace raft::log_analysis
