#pragma once
/// @file
/// The last act of a run, for the nodes of chapters 9 and 10. Some of their rules matter for a few
/// milliseconds after a rare course of events. Others save time, and amid troubles nobody can say
/// how long a thing may take. So a drill begins with a cluster at rest (campaign/rest.h), makes one
/// such course of events with drawn servers in the roles, and demands what must come of it.

#include <span>

#include "sim/campaign/scene.h"

namespace raft {

/// A kind of drill. Where its events do not come about, it demands nothing.
struct Drill {
  const char* name = "";  ///< as a note of the scenario calls it
  /// The heir is another voter than the leader, and there is a third.
  void (*make)(Scene&, ServerId leader, ServerId heir) = nullptr;
};

/// Those for this node. What is left out of it or wrong with it does not change them.
std::span<const Drill> drills_of(const NodeType& node);

/// Writes one, if there are three voters or more and they come to rest.
void make_drill(Scene& scene, const Drill& drill);

}  // namespace raft
