#pragma once
/// @file
/// The parts of an answer, and the phrases that several of them use.

#include <optional>
#include <string>
#include <vector>

#include "analysis/log_analysis/drawing.h"

namespace raft::log_analysis {

struct Paragraph {
  std::string text;
  std::vector<std::string> items = {};  ///< a list that follows the text
  std::optional<Drawing> drawing = {};  ///< a drawing that follows the text
};

/// An entry that the answer points at.
struct Mark {
  Server server = 0;
  std::size_t index = 0;  ///< from 1

  auto operator<=>(const Mark&) const = default;
};

/// Why a drawing is impossible.
struct Reason {
  std::string summary;  ///< a clause without a period, to follow a colon
  std::vector<Paragraph> paragraphs = {};
  std::vector<Mark> marks = {};
};

/// "a", "a and b", "a, b and c".
std::string listed(const std::vector<std::string>& words, const std::string& conjunction = "and");
/// "S1 and S3".
std::string names_of(const Drawing& drawing, const std::vector<Server>& servers);
/// "term 4", "terms 4 and 6", "terms 1 to 3 and 7". The numbers must rise.
std::string numbered(const std::string& one, const std::string& many,
                     const std::vector<std::size_t>& numbers);
/// "the entry at index 3", "the entries at indexes 3 to 5".
std::string entry_range(std::size_t first, std::size_t last);
/// "[1 1 2]", or "an empty log".
std::string log_text(const Log& log);
/// The text with a capital first letter.
std::string capitalized(std::string text);
/// "1 1 2 / ? / -", which parse_drawing() reads. It has no names.
std::string one_line(const Drawing& drawing);
/// "Term 2: S1 wins with ...": a sentence or two.
std::string narrate(const Drawing& drawing, const Leadership& step);

}  // namespace raft::log_analysis
