#pragma once
/// @file
/// Answers that make sense only together with their question: "all three" after "which of S3, S4
/// and S5", or "3 or more" after "how many does it take".

#include <optional>
#include <string>
#include <string_view>

#include "sim/tutor/answer_notation.h"

namespace raft::tutor {

/// The same answer without such a phrase, as in "S3 S4 S5" or "3". Nothing if it has none, or if
/// the phrase doesn't fit the question.
std::optional<std::string> rephrased(std::string_view answer, const AnswerContext& context);

}  // namespace raft::tutor
