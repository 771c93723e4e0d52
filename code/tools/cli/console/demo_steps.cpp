#include "tools/cli/console/demo_steps.h"

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace raft::demo {
namespace {

constexpr std::size_t max_burst = 3000;
constexpr std::uint64_t max_messages_per_ms = 3;
constexpr std::string_view no_flood = "the servers don't flood each other with messages";

// A server that sends a request for every reply would keep the simulator busy for hours.
bool is_flooded(const Stage& stage) {
  const auto elapsed = static_cast<std::uint64_t>(stage.now() / std::chrono::milliseconds(1));
  return stage.counts().messages_sent > max_burst + max_messages_per_ms * elapsed;
}

}  // namespace

void require(const Stage& stage, bool holds, std::string_view expected) {
  const bool unsafe = stage.violation() && stage.setup().node->without.empty();
  if (!holds || unsafe) throw StepFailed{std::string(expected), std::make_shared<Stage>(stage)};
}

void settle(Stage& stage) { require(stage, stage.deliver_all(max_burst) < max_burst, no_flood); }

void round_trip(Stage& stage, ServerId from, ServerId to) {
  stage.deliver({.from = from, .to = to});
  stage.deliver({.from = to, .to = from});
}

bool advance_until(Stage& stage, const std::function<bool()>& done, VirtualTime limit) {
  const bool stopped =
      stage.run_until([&](const Stage& now) { return is_flooded(now) || done(); }, limit);
  require(stage, !is_flooded(stage), no_flood);
  return stopped;
}

void pass_time(Stage& stage, VirtualTime time) {
  const auto never = [] { return false; };
  advance_until(stage, never, time);
}

void hold_election(Stage& stage, ServerId candidate) {
  stage.time_out(candidate);
  stage.deliver({.kind = kind_of<RequestVote>()});
  stage.deliver({.kind = kind_of<RequestVoteReply>()});
}

void elect(Stage& stage, ServerId candidate) {
  hold_election(stage, candidate);
  require(stage, stage.leader() == candidate, to_string(candidate) + " wins its election");
}

Stage led_by_s1(const StageSetup& setup) {
  Stage stage(setup);
  stage.time_out(S1);
  if (setup.disk.sync_max > VirtualTime{0}) {
    pass_time(stage, std::chrono::milliseconds(100));  // a sync ends only while the clock runs
  } else {
    settle(stage);
  }
  require(stage, stage.leader() == S1, "S1 wins the first election");
  return stage;
}

LogIndex index_of(const Stage& stage, ServerId server, std::string_view command) {
  const Log& log = *stage.view(server).log;
  for (LogIndex index = log.first_index(); index <= log.last_index(); index = index.next()) {
    if (log[index].command.bytes() == command) return index;
  }
  return {};
}

bool stores(const Stage& stage, ServerId server, std::string_view command) {
  return index_of(stage, server, command) != LogIndex{};
}

bool violates(const Stage& stage, std::string_view invariant) {
  return stage.violation() && stage.violation()->invariant == invariant;
}

}  // namespace raft::demo
