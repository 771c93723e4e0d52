#pragma once
/// @file
/// What the terminal and a replay say about a failed run, apart from its trace.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raft {

/// A failure other than a violated invariant.
struct RunFailure {
  enum class Kind : std::uint8_t { stall, expectation, crash };
  Kind kind = Kind::expectation;
  std::uint64_t event = 0;  ///< a sequence number
  std::string label = {};   ///< for a button
  std::string text = {};
  std::string advice = {};
};

/// A line of the reader's code that differs from the book's.
struct ChangedLine {
  std::string path = {};
  unsigned number = 0;
  std::string text = {};
  bool missing = false;  ///< the book has another statement before this line
  friend bool operator==(const ChangedLine&, const ChangedLine&) = default;
};

/// The first step in which the reader's program and the book's differ.
struct FirstDifference {
  enum class Kind : std::uint8_t { behavior, timer, input };
  Kind kind = Kind::behavior;
  std::optional<std::size_t> step = {};  ///< in the reader's trace, if its program takes the step
  std::uint64_t event = 0;
  std::string text = {};
  std::vector<std::string> yours = {};
  std::vector<std::string> books = {};
  std::vector<ChangedLine> lines = {};
  std::string note = {};
};

/// Empty for a run that passed.
struct Diagnosis {
  std::optional<RunFailure> failure = {};
  std::optional<FirstDifference> difference = {};
};

/// One line of JSON for a replay's page, or "null".
std::string diagnosis_json(const Diagnosis& diagnosis);

}  // namespace raft
