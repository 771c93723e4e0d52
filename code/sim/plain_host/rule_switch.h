#pragma once
/// @file
/// Selects the marked line of the plain Raft that is skipped (switchable.cmake).

namespace raft::plain_host {

/// A marked line. It has the same number in every version.
struct Rule {
  const char* name;
  int number;
};

/// The number of the disabled rule, or -1 for none. The plain Raft knows nothing of this, so a host
/// sets it before each call. Each thread has its own.
inline thread_local int disabled_rule = -1;

/// Whether the marked line with this number runs.
inline bool rule_enabled(int rule) { return rule != disabled_rule; }

}  // namespace raft::plain_host
