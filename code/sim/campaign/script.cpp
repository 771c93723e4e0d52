#include "sim/campaign/script.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "analysis/text/lines.h"
#include "raft/core/ensure.h"
#include "sim/campaign/cost_drills.h"
#include "sim/scenario/scenario.h"

namespace raft {
namespace {

StageSetup setup_of(const NodeType& node, const std::vector<std::string>& beginning) {
  auto scenario = parse_scenario(text_of(beginning), "campaign");
  ensure(scenario && scenario->statements.empty(), "the beginning of a scenario");
  StageSetup setup = scenario->setup;
  setup.node = &node;
  setup.record = false;
  setup.tally = !cost_drills_of(node).empty();
  return setup;
}

// Whether a server would believe in more time, or less, than a clock with its allowed error shows.
bool deceives(const Action& action, const Timing& timing) {
  if (std::holds_alternative<action::TimeOut>(action)) return true;
  if (std::holds_alternative<action::Pause>(action)) return true;
  const auto* clock = std::get_if<action::SetClock>(&action);
  return clock && (clock->permille < 1000 - timing.clock_error ||
                   clock->permille > 1000 + timing.clock_error);
}

}  // namespace

Script::Script(const NodeType& node, std::vector<std::string> beginning, LineWatch watch)
    : watch_(std::move(watch)),
      lines_(std::move(beginning)),
      session_(setup_of(node, lines_)),
      committed_members_{.voters = stage().servers()} {
  if (watch_) std::ranges::for_each(lines_, watch_);
}

bool Script::say(const std::string& line) {
  if (over()) return false;
  Statement statement = statement_of(line);
  if (keeps_time_ && deceives(statement.action, stage().setup().timing)) return false;
  lines_.push_back(line);
  if (watch_) watch_(line);
  const StatementOutcome& outcome = session_.perform(std::move(statement));
  if (const auto& violation = stage().violation()) {
    failure_ = {.line = lines_.size(), .what = violation->invariant, .invariant = true};
    return false;
  }
  see_commits();
  using Kind = StatementOutcome::Kind;
  if (outcome.kind == Kind::done || outcome.kind == Kind::met) return true;
  if (session_.performed().back().statement.tolerant) return false;
  failure_ = {.line = lines_.size(),
              .what = line,
              .message = outcome.message,
              .expectation = outcome.kind == Kind::unmet,
              .undecided = outcome.undecided};
  return false;
}

// What a server commits in a step that its disk does not hold yet, it loses when it crashes, and
// nobody has heard of it. What is seen of a stopped server may be such a step.
void Script::see_commits() {
  for (const ServerId server : stage().servers()) {
    if (!stage().running(server) || stage().waits_for_disk(server)) continue;
    const View view = stage().view(server);
    const Log& log = *view.log;
    const Snapshot snapshot = view.snapshot ? *view.snapshot : Snapshot{};
    LogIndex index = std::min(view.commit_index, log.last_index());
    while (log.contains(index) && log[index].kind != EntryKind::configuration) {
      index = index.previous();
    }
    const bool in_log = log.contains(index);
    if (!in_log) index = snapshot.members_since;
    if (index <= committed_since_) continue;
    committed_since_ = index;
    committed_members_ = decode_configuration(in_log ? log[index].command : snapshot.members)
                             .value_or(Configuration{});
  }
}

}  // namespace raft
