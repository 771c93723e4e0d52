#pragma once
/// @file
/// Runs a DynamicNode in the simulator.

#include <memory>
#include <span>

#include "sim/simulation/dynamic_part.h"
#include "sim/simulation/host.h"

namespace raft {

/// A host whose node has these parts, in this order. They must include Election.
std::unique_ptr<Host> assemble_host(std::span<const PartType* const> parts, const Setup& setup);

/// Behaves as `make_host<Parts...>`, but reuses the compiled code of each part.
template <class... Parts>
std::unique_ptr<Host> make_dynamic_host(const Setup& setup) {
  const PartType* const parts[] = {&part_type<Parts>()...};
  return assemble_host(parts, setup);
}

}  // namespace raft
