#pragma once
/// @file
/// Forwarding header: new code should include rendering/links.h.

#include <span>

#include "rendering/links.h"
#include "tracing/replay.h"

namespace raft {

using ToldCuts = ToldLinks;
inline ToldCuts cuts_at(std::span<const Step> steps) { return links_at(steps); }

}  // namespace raft
