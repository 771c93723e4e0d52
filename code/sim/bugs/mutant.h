#pragma once
/// @file
/// How a bug gets into a node: in the list of the whole node's parts, the mutant part stands where
/// the part stood from which it derives.

#include <concepts>
#include <string>
#include <utility>
#include <vector>

#include "raft/membership/raft.h"
#include "sim/bugs/bugs.h"
#include "sim/simulation/disk_habit.h"
#include "sim/simulation/host.h"

namespace raft {

/// The bugs of each group. Each runs once; `cold` spares the compiler from optimizing them.
[[gnu::cold]] std::vector<Bug> bugs_of_votes();
[[gnu::cold]] std::vector<Bug> bugs_of_terms();
[[gnu::cold]] std::vector<Bug> bugs_of_log_matching();
[[gnu::cold]] std::vector<Bug> bugs_of_commit();
[[gnu::cold]] std::vector<Bug> bugs_of_durability();
[[gnu::cold]] std::vector<Bug> bugs_of_membership();
[[gnu::cold]] std::vector<Bug> bugs_of_compaction();
[[gnu::cold]] std::vector<Bug> bugs_of_storage();
[[gnu::cold]] std::vector<Bug> bugs_of_sessions();
[[gnu::cold]] std::vector<Bug> bugs_of_reads();
[[gnu::cold]] std::vector<Bug> bugs_of_availability();
[[gnu::cold]] std::vector<Bug> bugs_of_cost();

namespace bugs_detail {

// The first of the mutant parts that derives from Part; Part itself, if none does.
template <class Part, class... Mutants>
struct StandIn {
  using type = Part;
};
template <class Part, class First, class... Rest>
struct StandIn<Part, First, Rest...> {
  using type = std::conditional_t<std::derived_from<First, Part>, First,
                                  typename StandIn<Part, Rest...>::type>;
};

template <class Whole>
struct Mutate;
template <class... Parts>
struct Mutate<Node<Parts...>> {
  template <class Mutants>
  static constexpr bool is_of_node = (std::derived_from<Mutants, Parts> || ...);

  template <class... Mutants>
  using Mutant = Node<typename StandIn<Parts, Mutants...>::type...>;

  template <class... Mutants>
  static Bug with(Bug bug, const NodeType& right) {
    static_assert((is_of_node<Mutants> && ...), "it derives from one of the node's parts");
    bug.node = right;
    const auto names = bug.node.parts.begin();
    std::size_t place = 0;
    const auto look = [&](bool mutant) {
      if (mutant) bug.replaces.push_back(names[static_cast<std::ptrdiff_t>(place)]);
      ++place;
    };
    (look(!std::same_as<Parts, typename StandIn<Parts, Mutants...>::type>), ...);
    bug.node.bug = bug.name;
    bug.node.make = make_host<typename StandIn<Parts, Mutants...>::type...>;
    return bug;
  }
};

}  // namespace bugs_detail

/// Completes `bug` with whole servers of this node that treat their disks like this.
template <class Habit>
Bug habit(Bug bug, const char* node = "storage") {
  static const Habit habit;
  bug.node = **find_node_type(node);
  bug.node.bug = bug.name;
  bug.node.habit = &habit;
  bug.replaces = {"DiskHabit"};
  return bug;
}

/// Completes `bug` with the node that has it: the right one, `Whole`, with these parts in the place
/// of those from which they derive.
/// @param node  the right one's name
template <class Whole, class... Mutants>
Bug mutant_of(Bug bug, const char* node) {
  return bugs_detail::Mutate<Whole>::template with<Mutants...>(std::move(bug),
                                                               **find_node_type(node));
}

/// The same in chapter 5's node.
template <class... Mutants>
Bug mutant(Bug bug) {
  return mutant_of<Raft, Mutants...>(std::move(bug), "raft");
}

}  // namespace raft
