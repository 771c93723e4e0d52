#pragma once
/// @file
/// Random drawings, for practice and for tests. A seed gives the same ones on every machine.

#include <cstddef>
#include <cstdint>
#include <random>
#include <string>
#include <vector>

#include "analysis/log_analysis/drawing.h"

namespace raft::log_analysis {

/// A drawing that has none of the faults that find_broken_property() reports. Each leader appends
/// up to three entries, and about one term in ten has none.
Drawing random_drawing(std::mt19937_64& random, std::size_t servers, Term terms);

/// Different drawings that each teach something. Every five of them cover five different lessons.
/// Neither one more term nor a request in flight changes any answer about them.
std::vector<Drawing> practice_drawings(std::uint64_t seed, std::size_t count);

/// Those drawings as questions to print, and the answers to them, which repeat the drawings.
std::string practice_sheet(std::uint64_t seed, std::size_t count);
std::string practice_key(std::uint64_t seed, std::size_t count);

}  // namespace raft::log_analysis
