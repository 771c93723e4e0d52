#pragma once
/// @file
/// Finds the rows of a drawing in its lines: each server's name and cells, and the row of indexes.

#include <cstddef>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/log_analysis/tokens.h"

namespace raft::log_analysis {

struct Row {
  std::string place;              ///< for messages: "line 2", or "log 2" if the drawing is one line
  std::string name;               ///< its words, with one space between them; may be empty
  std::vector<Token> cells = {};  ///< the tokens after the name
  std::vector<Token> label = {};  ///< the tokens before the cells
  std::size_t line = 0;
  bool is_whole_line = true;
  bool is_table_header = false;
  bool follows_break = false;  ///< see Line

  bool has_colon() const { return !label.empty() && label.back().kind == Token::Kind::colon; }
};

std::expected<std::vector<Row>, std::string> find_rows(const std::vector<Line>& lines);

/// The message, after the row's place.
std::unexpected<std::string> error(const Row& row, std::string_view message);

/// The text in quotes, and shortened if it is long.
std::string in_quotes(std::string_view text);

std::size_t value_of(const Token& number);
std::vector<std::size_t> numbers_in(const Row& row);
bool counts_up(const std::vector<std::size_t>& numbers);

std::string lowercase(std::string_view text);
inline bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// Whether the word is like "commitIndex" or "currentTerm".
bool names_server_state(std::string_view word);

/// Whether the name is a heading such as "index" or "log index".
bool names_indexes(std::string_view name);

/// Whether the name is a heading such as "server".
bool names_first_column(std::string_view name);

/// The 2 in "S2", "n2", "Server 2" or "2", also if other words follow.
std::optional<std::size_t> server_number(std::string_view name);

}  // namespace raft::log_analysis
