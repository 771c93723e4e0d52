#pragma once
/// @file
/// The steps of a demo's script. A demo may run a reader's faulty code, so each step is bounded,
/// and throws StepFailed if the cluster does not do what the script needs.

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "sim/simulation/stage.h"

namespace raft::demo {

inline constexpr ServerId S1{1}, S2{2}, S3{3}, S4{4}, S5{5}, S6{6};

/// Ends a demo. play() catches and reports it.
struct StepFailed {
  std::string expected;
  std::shared_ptr<const Stage> stage = {};  ///< null if the run was not in the simulator
};

/// Fails unless `holds`. A violated invariant also fails, unless the run has a rule disabled.
void require(const Stage& stage, bool holds, std::string_view expected);

/// Delivers messages until none is in flight.
void settle(Stage& stage);
/// Delivers the messages from one server to another, and then the replies.
void round_trip(Stage& stage, ServerId from, ServerId to);

/// Runs until `done` returns true, or for at most `limit`. Returns whether it did.
bool advance_until(Stage& stage, const std::function<bool()>& done, VirtualTime limit);
/// Lets this much simulated time pass.
void pass_time(Stage& stage, VirtualTime time);

/// Makes `candidate` time out, and delivers only the requests for votes and their replies.
void hold_election(Stage& stage, ServerId candidate);
/// The same, for an election that `candidate` must win.
void elect(Stage& stage, ServerId candidate);
/// A new cluster that has elected S1.
Stage led_by_s1(const StageSetup& setup);

/// The index of `command` in the server's log, or 0.
LogIndex index_of(const Stage& stage, ServerId server, std::string_view command);
/// Whether the server's log has `command`.
bool stores(const Stage& stage, ServerId server, std::string_view command);
/// Whether the run has ended with a violation of this invariant.
bool violates(const Stage& stage, std::string_view invariant);

}  // namespace raft::demo
