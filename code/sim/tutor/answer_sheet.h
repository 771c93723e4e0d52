#pragma once
/// @file
/// Questions about a run, and a reader's answers, as a small text:
///
///     # A line with # is for the reader.
///     who leads term 2 = S3
///
///     # a: yes
///     # b: only if S2 votes
///     can S3 win = b
///
/// What stands before ` = ` is the question. Comments right above it may offer choices: lettered
/// ones, `yes or no`, or `One of: ...`. A solution may allow several answers, with ` | ` between
/// them; the first is the one that the book gives.

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace raft::tutor {

/// A choice: a letter with its text, or a word that is given as it is and has no letter.
struct Choice {
  std::string letter = {};
  std::string text = {};

  /// What is written for it.
  const std::string& answer() const { return letter.empty() ? text : letter; }
  friend bool operator==(const Choice&, const Choice&) = default;
};

/// A question, and what the sheet says above it.
struct Question {
  std::string text = {};
  std::vector<std::string> notes = {};  ///< a paragraph each; what it offers is not among them
  std::vector<Choice> choices = {};     ///< empty: any words may be the answer
};

struct Answer {
  std::string question = {};
  std::string text = {};
  /// The lines directly below: the rest of a wrapped answer, or the reader's notes.
  std::string continuation = {};
};

/// The questions of a sheet that nobody has answered yet, in order.
std::vector<Question> questions_of(std::string_view sheet);

/// The answers of a sheet, in order. What is no line of the known `questions` is split at its last
/// ` =`; so a question may have an equals sign, and an answer as well. A known question is
/// recognized regardless of case, spacing and line breaks.
std::vector<Answer> answers_of(std::string_view sheet, std::span<const Answer> questions = {});

}  // namespace raft::tutor
