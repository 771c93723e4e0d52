#pragma once
/// @file
/// Ways in which correct Rafts differ, and combinations of them. The grader must accept each one.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "switchable_raft.h"

namespace raft::variations {

struct Variation {
  std::string_view name;
  std::string_view source;
  unsigned shows_at;  ///< a level in which it changes what the servers do
  void (*apply)(RaftSwitches&);
  std::string_view group = {};  ///< the variations of one group exclude each other
  /// The scenarios, as "LEVEL/SCENARIO", whose level asks for something else: conflict hints (9),
  /// a message budget (10) or joint consensus (15).
  std::vector<std::string_view> exempt_from = {};
  /// It is correct, or has an effect, only with this variation or another of the same group.
  std::string_view needs = {};
};

using Combination = std::vector<const Variation*>;

std::span<const Variation> all();

/// The variations in a list such as "a,b", or nothing if a name is unknown.
std::optional<Combination> parse(std::string_view names);
std::string names_of(const Combination& combination);

/// Adds what the variations need, and pre-vote and check-quorum for the levels that require them.
Combination completed(Combination combination, unsigned level);

/// A random combination. Each variation is in at least one of every cycle_length() streams.
Combination combination_for(std::uint64_t stream);
std::uint64_t cycle_length();

bool exempt(const Combination& combination, std::string_view scenario_file);
RaftSwitches switches_of(const Combination& combination, std::uint64_t stream);

}  // namespace raft::variations
