#pragma once
/// @file
/// Forwarding header: new code should include scenario/scenario.h.

#include <string_view>

#include "scenario/scenario.h"
#include "scenario/scenario_text.h"
#include "simulation/disk.h"
#include "simulation/witness.h"

namespace raft {

using ScenarioError = Diagnostic;

namespace action {
using Judge = CheckInvariants;
}  // namespace action

constexpr std::string_view message_kind_text(MessageKind kind) { return name_of(kind); }

}  // namespace raft
