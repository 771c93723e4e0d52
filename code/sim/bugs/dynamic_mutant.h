#pragma once
/// @file
/// Defines a known bug without compiling a whole node for it: only the mutant parts are compiled,
/// and the node is assembled at run time (simulation/dynamic_node.h). A mutant that needs more of
/// its node than DynamicNode offers can use `mutant_of` from bugs/mutant.h.

#include <cstdint>
#include <type_traits>
#include <utility>

#include "sim/bugs/bugs.h"
#include "sim/bugs/mutant.h"
#include "sim/simulation/dynamic_host.h"
#include "sim/simulation/part_adapter.h"

namespace raft {

/// Completes `bug` with the node called `node`, created by `make`. `replaced` has a bit set for the
/// position of each part that a mutant replaces.
Bug with_host(Bug bug, const char* node, MakeHost make, std::uint32_t replaced);

/// @cond
namespace bugs_detail {

template <class... Mutants, class... Parts>
Bug assemble(Bug& bug, const char* node, Node<Parts...>*) {
  static_assert((Mutate<Node<Parts...>>::template is_of_node<Mutants> && ...),
                "a mutant must derive from one of the node's parts");
  std::uint32_t replaced = 0;
  int position = 0;
  ((replaced |= (std::is_same_v<Parts, typename StandIn<Parts, Mutants...>::type> ? 0u : 1u)
                << position++),
   ...);
  return with_host(std::move(bug), node,
                   make_dynamic_host<typename StandIn<Parts, Mutants...>::type...>, replaced);
}

}  // namespace bugs_detail
/// @endcond

/// Completes `bug` with the node `Whole`, in which each mutant replaces the part it derives from.
/// @param node  the name of `Whole` in the catalogue
template <class Whole, class... Mutants>
Bug inject_into(Bug bug, const char* node) {
  return bugs_detail::assemble<Mutants...>(bug, node, static_cast<Whole*>(nullptr));
}

/// The same for the node of chapter 5.
template <class... Mutants>
Bug inject(Bug bug) {
  return bugs_detail::assemble<Mutants...>(bug, "raft", static_cast<Raft*>(nullptr));
}

}  // namespace raft
