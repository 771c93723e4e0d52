#pragma once
/// @file
/// Runs a simulated cluster for a demo and prints a timeline of it. The demo must work with any
/// seed, so each step waits for a condition and none assumes which server leads.

#include <fmt/format.h>

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>
#include <variant>

#include "sim/simulation/stage.h"
#include "tools/cli/console/scene.h"
#include "tools/cli/console/telling.h"

namespace raft {

/// Advances a simulation and adds every election to the timeline. A step that doesn't complete
/// fails the demo. The constructor's arguments must outlive this object.
class NarratedRun {
 public:
  NarratedRun(Telling& tell, Stage& stage) : tell_(tell), stage_(stage) {}
  /// In a scene, the timeline starts now, and a step that fails throws demo::StepFailed.
  NarratedRun(demo::Scene& scene, Stage& stage)
      : tell_(scene.telling()),
        stage_(stage),
        reported_(stage.trace().events.size()),
        in_scene_(true) {}

  /// Adds a line to the timeline at the current simulated time. The timeline ends when a step
  /// fails, because the later lines would describe events that did not happen.
  void event(const std::string& text) {
    if (in_scene_) stage_.caption(text);
    if (!failed_) tell_.event(stage_.now(), text);
  }

  /// Runs until `done` returns true. If that takes over ten simulated seconds, the demo fails
  /// with the claim `expected`.
  bool await(const std::string& expected, const std::function<bool()>& done) {
    return check(run_until(done, std::chrono::seconds(10)), expected);
  }

  /// Lets this much simulated time pass.
  void run_for(VirtualTime time) {
    run_until([] { return false; }, time);
  }

  /// Waits until one of `servers` leads and has committed an entry of its term, and returns it.
  ServerId await_leader(ServerSet servers) {
    const bool elected = await("an elected leader commits an entry of its term", [&] {
      const auto leader = stage_.leader();
      if (!leader || !servers.contains(*leader)) return false;
      const View view = stage_.view(*leader);
      return view.log->contains(view.commit_index) &&
             (*view.log)[view.commit_index].term == view.term_and_vote.current_term;
    });
    return elected ? *stage_.leader() : *servers.begin();
  }

  /// Proposes `command` as soon as the disk of `leader` is idle, and returns the entry's index.
  LogIndex propose(ServerId leader, const std::string& command) {
    await("the leader's disk becomes idle", [&] { return !stage_.waits_for_disk(leader); });
    const Answer answer = stage_.propose_now(leader, command);
    const auto* accepted = std::get_if<Accepted>(&answer);
    check(accepted != nullptr, fmt::format("the leader accepts \"{}\"", command));
    return accepted ? accepted->last : LogIndex{};
  }

  /// Proposes `command`, waits until it is applied, and reports and returns the result.
  std::string commit(ServerId leader, const std::string& command) {
    const LogIndex index = propose(leader, command);
    const std::string expected = fmt::format("\"{}\" is committed", command);
    await(expected, [&] { return stage_.applied(leader) >= index; });
    for (const TraceEvent& recorded : stage_.trace().events) {
      const auto* applied = std::get_if<trace::Applied>(&recorded.what);
      if (!applied || applied->index != index || applied->command != command) continue;
      std::string result = applied->result;  // a caption may move the trace's events
      event(fmt::format("{} commits \"{}\". Result: {}.", to_string(leader), command, result));
      return result;
    }
    check(false, expected);
    return "";
  }

  /// Asks `leader` to change the configuration to `voters`.
  void start_change(ServerId leader, ServerSet voters) {
    const auto started = [&] {
      return std::holds_alternative<ChangeBegun>(stage_.reconfigure(leader, voters));
    };
    for (int attempt = 0; attempt < 100; ++attempt) {
      if (started()) return;
      run_for(std::chrono::milliseconds(1));
    }
    check(false, "the leader starts the membership change");
  }

  /// Waits until `leader` has committed a configuration of exactly these voters.
  bool await_configuration(ServerId leader, ServerSet voters) {
    return await("the new configuration is committed", [&] {
      const View view = stage_.view(leader);
      return view.members.voters == voters && !view.members.joint() &&
             view.members_since <= view.commit_index;
    });
  }

 private:
  bool run_until(const std::function<bool()>& done, VirtualTime limit) {
    const auto report_and_check = [&] {
      report_elections();
      return done();
    };
    if (in_scene_) return demo::advance_until(stage_, report_and_check, limit);
    return stage_.run_until([&](const Stage& /*stage*/) { return report_and_check(); }, limit);
  }

  // Reports only the first failure, since the others follow from it.
  bool check(bool holds, const std::string& expected) {
    if (in_scene_) demo::require(stage_, holds, expected);
    if (!holds && !failed_) tell_.claim(false, expected);
    failed_ = failed_ || !holds;
    return holds;
  }

  void report_elections() {
    for (const auto& events = stage_.trace().events; reported_ < events.size(); ++reported_) {
      const auto* change = std::get_if<trace::RoleChanged>(&events[reported_].what);
      if (!change || change->role != RoleName::leader) continue;
      event(fmt::format("{} is elected leader of term {}.", to_string(*events[reported_].server),
                        change->term.value));
    }
  }

  Telling& tell_;
  Stage& stage_;
  std::size_t reported_ = 0;  // how many trace events have been examined
  bool in_scene_ = false;
  bool failed_ = false;
};

}  // namespace raft
