#pragma once
/// @file
/// Translates an answer from the way a reader typed it into the notation of the solution, so that
/// "20ms" compares equal to "20", "servers 2 to 4" to "S2 S3 S4", and "b c" to "b=2 c=3".

#include <string>
#include <string_view>
#include <vector>

#include "sim/tutor/answer_sheet.h"

namespace raft::tutor {

/// The question that an answer belongs to.
struct AnswerContext {
  std::string question = {};
  /// The correct answer. Only its type is used: a number, servers, commands, or yes or no.
  std::string solution = {};
  std::vector<Choice> choices = {};
  /// Text that mentions the exercise's commands. A key such as "b" can replace the command "b=2"
  /// if this text has no other command with that key.
  std::string commands = {};
};

/// The answer in the solution's notation. Unrecognized words are kept, so a wrong or hedged answer
/// stays wrong. An answer of the wrong type is returned unchanged.
std::string normalize_answer(std::string_view answer, const AnswerContext& context);

/// The answer's words in lowercase and in order, without punctuation.
std::vector<std::string> answer_words(std::string_view answer);

/// The answer in lowercase, with ASCII operators, "=" for an arrow, and no thousands separators.
std::string with_standard_signs(std::string_view answer);

/// Whether the answer is only a list of different numbers, such as "22/26ms".
bool lists_numbers(std::string_view answer, std::string_view question);

/// Whether the answer is a set of servers, possibly an empty one.
bool expects_servers(const AnswerContext& context);

/// Whether a word beside a number changes its meaning: "not 20", "20 or more", or "20 s" when the
/// question asks for milliseconds.
bool qualifies_number(std::string_view answer, std::string_view question);

/// The unit that the question asks for: "ms", "s", or "" if it doesn't ask for a time.
std::string_view time_unit(std::string_view question);

}  // namespace raft::tutor
