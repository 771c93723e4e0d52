#pragma once
/// @file
/// Separates an answer from the calculation or the reason that a reader gives for it.

#include <optional>
#include <string>
#include <string_view>

#include "sim/tutor/answer_notation.h"

namespace raft::tutor {

/// The text before "because" or "since", in lowercase. With "(or X)", it is the whole text.
std::string before_because(std::string answer);

/// Whether text that cannot be read may be an answer with a remark. A hedge is not.
bool may_have_remark(std::string_view answer);

/// The answer itself, in lowercase: "22" for "4 + 18 = 22", and "s2" for "S2, because it is near".
/// It is empty for a hedged calculation. Returns nothing if there is no reason, or if a remark
/// could be a second answer.
std::optional<std::string> without_reason(std::string_view answer, const AnswerContext& context);

}  // namespace raft::tutor
