#pragma once
/// @file
/// What one run has found, and optionally a record of what it did.

#include <optional>
#include <string>
#include <vector>

#include "analysis/trace/event.h"
#include "sim/member_sim/coverage.h"
#include "sim/member_sim/guarantee.h"
#include "sim/member_sim/scheduler.h"

namespace raft::member_sim {

/// A guarantee that did not hold.
struct Failure {
  Guarantee guarantee = {};
  Millis at{0};
  std::string detail = {};  ///< a sentence
};

/// A run behaves the same whether or not it is recorded.
struct Report {
  std::optional<Failure> failure = {};  ///< the first; the run ends there
  Coverage coverage = {};

  bool recording = false;  ///< whether to fill in the rest
  /// What each step of the plan did, with its time.
  std::vector<std::string> steps = {};
  Trace trace = {};
  MessageId last_message = 0;

  void fail(Millis at, Guarantee guarantee, std::string detail);
  void record_step(Millis at, const std::string& text);
  /// Adds an event to the trace, with its commands as text.
  void record(Millis at, std::optional<ServerId> server, trace::What what);
};

/// "12.345 s".
std::string in_seconds(Millis time);

}  // namespace raft::member_sim
