#pragma once
/// @file
/// What is said of promises: of invariants, and of what liveness demands.

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/invariants/violation.h"
#include "raft/core/vocabulary.h"

namespace raft {

/// The texts of `count` promises, in the order of the enum `Promise`.
template <class Promise, std::size_t count>
struct PromiseTexts {
  std::array<const char*, count> names;
  std::array<const char*, count> clauses;          ///< what the paper says, and where
  std::array<const char*, count> likely_mistakes;  ///< to be looked for in the node that one writes

  /// The promise of this name, if there is one.
  std::optional<Promise> find(std::string_view name) const {
    const auto found = std::ranges::find(names, name);
    if (found == names.end()) return std::nullopt;
    return static_cast<Promise>(found - names.begin());
  }

  /// It was broken by a step of `server`, or of nobody.
  Violation broken(Promise promise, std::optional<ServerId> server,
                   std::vector<std::string> facts) const {
    const auto which = static_cast<std::size_t>(promise);
    return {.invariant = names[which],
            .server = server,
            .facts = std::move(facts),
            .clause = clauses[which],
            .likely_mistake = likely_mistakes[which]};
  }
};

}  // namespace raft
