#include "sim/bugs/sessions.h"

#include <memory>
#include <utility>

#include "sim/bugs/mutant.h"
#include "sim/bugs/switchable_machine.h"
#include "sim/simulation/whole_server.h"

namespace raft {
namespace {

// The whole server with this state machine in the place of the right one.
// Mutants without state of their own share one server type.
template <WrongMachine Machine>
Bug of_sessions(Bug bug) {
  bug.node = **find_node_type("clients");
  bug.node.bug = bug.name;
  if constexpr (sizeof(Machine) == sizeof(StageMachine)) {
    bug.node.make_whole = [](MakeHost make, const DiskHabit* habit) -> std::unique_ptr<Driver> {
      using Simulated = WholeServer<SwitchableMachine>;
      return std::make_unique<Simulated>(make, habit, SwitchableMachine::behave_as<Machine>);
    };
  } else {
    bug.node.make_whole = make_whole_server<Machine>;
  }
  bug.replaces = {"Sessions"};
  return bug;
}

}  // namespace

std::vector<Bug> bugs_of_sessions() {
  return {
      of_sessions<ExecutesAgain>({.name = "executes-again",
                                  .parts = {"ExecutesAgain"},
                                  .does = "The state machine returns the cached response to a "
                                          "duplicate command, but also applies the command again.",
                                  .origin = "Paper section 8: \"without re-executing the request\"",
                                  .breaks = {"Snapshot Safety", "linearizability"},
                                  .seeds = 6}),
      of_sessions<ExecutesOldCommands>(
          {.name = "executes-old-commands",
           .parts = {"ExecutesOldCommands"},
           .does = "The state machine detects duplicates of only a session's latest command, so it "
                   "applies a delayed older command again.",
           .origin = "Dissertation section 6.3: the state machine tracks the latest serial number",
           .breaks = {"Snapshot Safety"},
           .seeds = 128}),
      of_sessions<KeepsNextNumber>(
          {.name = "keeps-next-number",
           .parts = {"KeepsNextNumber"},
           .does = "The state machine caches a response under the next sequence number, so it "
                   "mistakes the next command for a duplicate.",
           .origin = "Dissertation section 6.3; compare atomix/copycat#261",
           .breaks = {"Snapshot Safety"},
           .seeds = 1}),
      of_sessions<RevivesSessions>({.name = "revives-sessions",
                                    .parts = {"RevivesSessions"},
                                    .does = "A command from an expired session reopens the "
                                            "session, so a retry is applied as a new command.",
                                    .origin = "apache/iotdb#11045, apache/ratis#915",
                                    .breaks = {"Snapshot Safety"},
                                    .seeds = 7}),
      of_sessions<EndsByClock>({.name = "ends-by-clock",
                                .parts = {"EndsByClock"},
                                .does = "Each server expires idle sessions by its own clock.",
                                .origin = "databendlabs/databend#7325",
                                .breaks = {"Snapshot Safety", "same stores"},
                                .seeds = 1}),
      of_sessions<SessionsNotKept>(
          {.name = "sessions-not-kept",
           .parts = {"SessionsNotKept"},
           .does = "A snapshot contains the key-value store but not the sessions.",
           .origin = "compare atomix/copycat#14, CurvineIO/curvine#676",
           .breaks = {"Snapshot Safety", "same stores"},
           .seeds = 1}),
      of_sessions<AnswersNotKept>(
          {.name = "answers-not-kept",
           .parts = {"AnswersNotKept"},
           .does = "A snapshot contains each session's latest sequence number, but not the cached "
                   "response.",
           .origin = "Dissertation section 6.3; compare databendlabs/openraft#2096",
           .breaks = {"linearizability"},
           .seeds = 258}),
      of_sessions<UseNotKept>(
          {.name = "use-not-kept",
           .parts = {"UseNotKept"},
           .does = "A snapshot does not keep the sessions in order of last use, so a server that "
                   "restores it expires different sessions than the others.",
           .origin = "Dissertation section 6.3: session expiry must be deterministic",
           .breaks = {"Snapshot Safety", "same stores"},
           .seeds = 7}),
  };
}

}  // namespace raft
