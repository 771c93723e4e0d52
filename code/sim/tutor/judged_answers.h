#pragma once
/// @file
/// A reader's answers beside the right ones. What does not matter in an answer does not count
/// (tutor/words.h), a choice may be given by its letter or copied whole, and what has not the form
/// of an answer is told the form before it is called wrong.

#include <string>
#include <string_view>
#include <vector>

#include "sim/tutor/answer_sheet.h"

namespace raft::tutor {

/// What to say to certain wrong answers, and to all others.
struct Reply {
  std::string question = {};
  std::string answer = {};  ///< "else": any other
  std::string says = {};
};

/// What the answers are judged by.
struct Key {
  std::string sheet = {};     ///< as the reader gets it
  std::string solution = {};  ///< the same, answered
  std::vector<Reply> replies = {};
  std::string shown = "the run";  ///< where the answers are to be found
  std::string old_sheet = {};     ///< the same questions in order, as earlier releases worded them
};

/// A question, and what is wrong with the answer; "" if it is right.
struct JudgedAnswer {
  std::string question = {};
  std::string wrong = {};
};

/// What is said where there is no answer.
inline constexpr std::string_view not_answered = "not answered yet";

/// The verdict on each question of the solution, in order.
std::vector<JudgedAnswer> judged_answers(std::string_view mine, const Key& key);

}  // namespace raft::tutor
