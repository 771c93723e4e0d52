#pragma once
/// @file
/// The `exercise` object of a request to the judge (tutor/judge.h).

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "sim/tutor/judged_answers.h"
#include "sim/tutor/verdict.h"

namespace raft::tutor {

using Json = nlohmann::ordered_json;

/// The value of a string field, or "" if it is missing.
std::string text_in(const Json& object, const char* name);

/// The questions and answers of an answer sheet.
Key key_of(const Json& exercise);

/// Checks an exercise of a kind that needs the simulator.
Verdict simulated_verdict(const std::string& mine, const Json& exercise);

}  // namespace raft::tutor
