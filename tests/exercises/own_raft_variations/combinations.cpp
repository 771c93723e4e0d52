// Choosing, naming and completing combinations of variations.

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <map>
#include <ranges>
#include <utility>

#include "raft/core/random.h"
#include "variations.h"

namespace raft::variations {
namespace {

const Variation* find(std::string_view name) {
  const auto table = all();
  const auto found = std::ranges::find(table, name, &Variation::name);
  return found == table.end() ? nullptr : &*found;
}

std::string_view group_of(const Variation* variation) {
  return variation->group.empty() ? variation->name : variation->group;
}

// The choices in each group. A null pointer is the default behavior.
std::map<std::string_view, Combination> groups() {
  std::map<std::string_view, Combination> choices;
  for (const Variation& variation : all()) choices[group_of(&variation)].push_back(&variation);
  for (auto& [name, group] : choices) group.push_back(nullptr);
  return choices;
}

}  // namespace

std::optional<Combination> parse(std::string_view names) {
  Combination combination;
  for (const auto name : std::views::split(names, ',')) {
    combination.push_back(find({name.begin(), name.end()}));
    if (!combination.back()) return std::nullopt;
  }
  return combination;
}

std::string names_of(const Combination& combination) {
  std::string names;
  for (const Variation* variation : combination) {
    names += (names.empty() ? "" : ",") + std::string(variation->name);
  }
  return names;
}

Combination completed(Combination combination, unsigned level) {
  std::vector<std::string_view> needed;
  for (const Variation* variation : combination) {
    if (!variation->needs.empty()) needed.push_back(variation->needs);
  }
  if (level >= 23) needed.emplace_back("pre-vote-current-term");
  if (level >= 24) needed.emplace_back("check-quorum-periodic");
  for (const std::string_view name : needed) {
    const Variation* variation = find(name);
    if (std::ranges::count(combination, group_of(variation), group_of) == 0) {
      combination.push_back(variation);
    }
  }
  return combination;
}

// Each group deals its choices like a deck of cards, and shuffles when the deck is empty.
Combination combination_for(std::uint64_t stream) {
  Combination combination;
  Random seeds;
  for (auto& [name, deck] : groups()) {
    Random random(seeds.split() ^ stirred((stream - 1) / deck.size()));
    for (std::size_t i = deck.size() - 1; i > 0; --i) {
      std::swap(deck[i], deck[random.between(0, i)]);
    }
    if (const Variation* dealt = deck[(stream - 1) % deck.size()]) combination.push_back(dealt);
  }
  return combination;
}

std::uint64_t cycle_length() {
  std::size_t longest = 0;
  for (const auto& [name, deck] : groups()) longest = std::max(longest, deck.size());
  return longest;
}

bool exempt(const Combination& combination, std::string_view scenario_file) {
  const std::filesystem::path path = scenario_file;
  const std::string number = path.parent_path().filename().string().substr(0, 2) + "/" +
                             path.filename().string().substr(0, 2);
  return std::ranges::any_of(combination, [&](const Variation* variation) {
    return std::ranges::count(variation->exempt_from, number) > 0;
  });
}

RaftSwitches switches_of(const Combination& combination, std::uint64_t stream) {
  RaftSwitches switches{.stream = stream};
  for (const Variation* variation : combination) variation->apply(switches);
  return switches;
}

}  // namespace raft::variations
