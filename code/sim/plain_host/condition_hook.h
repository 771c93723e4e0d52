#pragma once
/// @file
/// rewriter/ passes the conditions of a reader's `if` statements through here, so that a comparison
/// can repeat a step with one of them negated.

namespace raft::plain_host {

/// Returns the value that this thread's `if` uses. Null outside a repeated step.
inline thread_local bool (*condition_hook)(bool value) = nullptr;

constexpr bool hooked_condition(bool value) {
  if (__builtin_is_constant_evaluated() || condition_hook == nullptr) return value;
  return condition_hook(value);
}

}  // namespace raft::plain_host
