#pragma once
/// @file
/// An analysis in words, for a terminal and for the book's page.

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/log_analysis/analysis.h"

namespace raft::log_analysis {

struct Section {
  std::string title;
  std::vector<Paragraph> paragraphs;
};

struct Report {
  std::string verdict;  ///< one sentence
  std::vector<Mark> marks;
  std::string marks_meaning;  ///< a noun phrase
  std::vector<Section> sections;
};

Report make_report(const Analysis& analysis);

/// A table with a row of indexes, which parse_drawing() reads if it has no marks.
std::string drawing_text(const Drawing& drawing, const std::vector<Mark>& marks = {});

/// The report in lines of at most 80 characters, except for long logs.
std::string report_text(const Analysis& analysis);

/// The analysis and its report as one line of JSON. docs/logs.md lists the fields.
std::string report_json(const Analysis& analysis);

}  // namespace raft::log_analysis
