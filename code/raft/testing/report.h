#pragma once
/// @file
/// The text of a Failure.

#include <cstdint>
#include <string>

#include "raft/testing/checker.h"
#include "raft/testing/diagnosis.h"

namespace raft::testing {

std::string write_report(std::uint64_t seed, const Symptom& symptom, const Diagnosis& diagnosis);

}  // namespace raft::testing
