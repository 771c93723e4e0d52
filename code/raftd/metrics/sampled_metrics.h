#pragma once
/// @file
/// The metrics that are read when Prometheus asks for them, and cost nothing in between. Each
/// function adds them to a registry that does not have them yet.

#include <prometheus/registry.h>

#include "raftd/member/member.h"

namespace raft::service {

/// Raft's state, the store and the alarms. Call it on the member's thread.
void sample_member(const member::Member& member, prometheus::Registry& registry);

/// The process's CPU time, memory and files. Takes O(open files).
void sample_process(prometheus::Registry& registry);

/// Whether the TLS files are valid. Thread-safe.
void sample_tls(prometheus::Registry& registry);

}  // namespace raft::service
