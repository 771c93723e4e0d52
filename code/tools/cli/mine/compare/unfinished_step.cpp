#include "tools/cli/mine/compare/unfinished_step.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/text/readable.h"
#include "analysis/trace/message_kind.h"
#include "tools/cli/mine/compare/guarded_run.h"
#include "tools/cli/mine/line_list.h"

namespace raft::mine {
namespace {

// Such as "AppendEntries to S2".
std::set<std::string> messages_sent(const Outcome& outcome) {
  std::set<std::string> sent;
  for (const Message& message : outcome.output.messages) {
    sent.insert(fmt::format("{} to S{}", name_of(kind_of(message)), message.to.value));
  }
  return sent;
}

std::vector<std::string> action_rows(const ServerState& before, const Outcome& outcome) {
  constexpr std::size_t max_result_length = 200;
  std::vector<std::string> rows;
  const std::set<std::string> sent = messages_sent(outcome);
  if (!sent.empty()) rows.push_back(fmt::format("sends {}", fmt::join(sent, ", ")));
  std::vector<std::string_view> changed = changed_variables(before, outcome.state);
  if (std::erase(changed, "respond") > 0) rows.emplace_back("responds to a client");
  std::erase(changed, "write");
  if (!outcome.output.disk_calls.empty()) rows.emplace_back("calls the disk");
  if (!changed.empty()) rows.push_back(fmt::format("changes {}", fmt::join(changed, ", ")));
  const std::string result = outcome.output.refusal.value_or(outcome.output.result);
  rows.push_back(result.empty() ? "returns"
                                : "returns " + shortened(readable(result), max_result_length));
  return rows;
}

// The book's server replaces a next_index that it cannot use, which may well be the cause.
std::string replaced_index_note(const ServerState& yours, const ServerState& books) {
  if (yours.role != RoleName::leader) return "";
  for (const auto& [follower, next] : yours.next_index) {
    const auto used = books.next_index.find(follower);
    if (used == books.next_index.end() || used->second == next) continue;
    if (!yours.followers().contains(follower)) continue;
    return fmt::format(
        "Before this step, your next_index[S{}] was {}, and your last index was {}. The book's "
        "server cannot use that next_index, so it ran with {}.",
        follower, next, yours.last_index(), used->second);
  }
  return "";
}

// An `if` whose opposite result lets the step finish as the book's does.
struct Repair {
  std::size_t statement;
  std::size_t negations;    // of the runs of its line, from that statement on
  std::size_t differences;  // all of design or timing
};

class RepairSearch {
 public:
  RepairSearch(const UnfinishedStep& step, const Outcome& books)
      : step_(step), before_(step.yours.state()), books_(books) {}

  // A helper that only computes a value has many callers, so its conditions come second.
  std::optional<Repair> find(const GuardedRun& original) const {
    const std::optional<Repair> repair = find_among(original, /*in_queries=*/false);
    return repair ? repair : find_among(original, /*in_queries=*/true);
  }

 private:
  static constexpr std::size_t max_candidates = 100;
  static constexpr std::size_t max_negations = 8;

  // A crash is close to its cause, but an endless loop runs far past it.
  std::optional<Repair> find_among(const GuardedRun& original, bool in_queries) const {
    const StatementLog& log = original.log;
    const std::size_t size = log.statements.size();
    std::optional<Repair> best;
    std::size_t candidates = 0;
    for (std::size_t n = 0; n < size && candidates < max_candidates; ++n) {
      if (std::chrono::steady_clock::now() > deadline_) break;
      const std::size_t i = original.is_cut_short ? n : size - 1 - n;
      const StatementLog::Statement& statement = log.statements[i];
      if (!statement.can_be_negated || log.is_query(statement.call) != in_queries) continue;
      ++candidates;
      const std::optional<Repair> found = try_negating(log, i);
      if (found && (!best || found->differences < best->differences)) best = found;
      if (best && best->differences == 0) break;
    }
    return best;
  }

  // A loop over the followers can reach the same crash again, through the same line.
  std::optional<Repair> try_negating(const StatementLog& log, std::size_t statement) const {
    const auto judge = [&](const Outcome& yours) { return harmless_differences(yours); };
    std::vector<std::size_t> negated = {statement};
    while (negated.size() <= max_negations) {
      const GuardedRun run = guarded_run(step_.yours, step_.input, negated, judge);
      if (run.verdict) return Repair{statement, negated.size(), *run.verdict};
      if (run.has_returned || run.is_cut_short) break;
      const std::optional<std::size_t> again = last_run_of(log, statement, run.log);
      if (!again || *again <= negated.back()) break;
      negated.push_back(*again);
    }
    return std::nullopt;
  }

  // The last statement of `other` that is the same `if`, with the same result.
  static std::optional<std::size_t> last_run_of(const StatementLog& log, std::size_t statement,
                                                const StatementLog& other) {
    const StatementLog::Statement& wanted = log.statements[statement];
    for (std::size_t i = other.statements.size(); i-- > 0;) {
      const StatementLog::Statement& each = other.statements[i];
      if (&other.function_of(i) == &log.function_of(statement) && each.line == wanted.line &&
          each.can_be_negated && each.outcome == wanted.outcome) {
        return i;
      }
    }
    return std::nullopt;
  }

  // Skipping the work avoids a crash too, so even a message that only comes later counts as harm.
  std::optional<std::size_t> harmless_differences(const Outcome& yours) const {
    if (messages_sent(yours) != messages_sent(books_)) return std::nullopt;
    const auto differences = compare_step({step_.input, step_.timing, before_, yours, books_});
    const auto is_harmful = [](const Difference& each) { return each.concern < Concern::design; };
    if (std::ranges::any_of(differences, is_harmful)) return std::nullopt;
    // A timer of another design may rightly expire in a tick in which the book's does not.
    if (books_.output.idle && !differences.empty()) return std::nullopt;
    return differences.size();
  }

  const UnfinishedStep& step_;
  ServerState before_;
  const Outcome& books_;
  // Code that waits, or that loops inside the standard library, makes each trial slow.
  std::chrono::steady_clock::time_point deadline_ =
      std::chrono::steady_clock::now() + std::chrono::seconds(20);
};

void add_repair(LineList& lines, const StatementLog& log, const Repair& repair) {
  const bool outcome = log.statements[repair.statement].outcome.value_or(false);
  const std::string repeats =
      repair.negations == 1 ? "" : fmt::format(" in {} of its runs", repair.negations);
  const char* remaining = repair.differences == 0
                              ? "the comparison finds no difference from the book's"
                              : "only differences of design or timing remain";
  lines.add(
      repair.statement,
      fmt::format("In your {}, this condition was {}. If it is made {}{}, the step "
                  "finishes, and {}:",
                  log.function_of(repair.statement).name, outcome, !outcome, repeats, remaining));
  lines.add_inputs(repair.statement);
}

void add_last_statements(LineList& lines, const StatementLog& log) {
  if (log.statements.empty()) return;
  for (std::optional statement = log.statements.size() - 1; statement;
       statement = log.calls[log.statements[*statement].call].caller) {
    lines.add(*statement,
              "The comparison cannot tell which line is at fault. This is the last line that it "
              "saw start, followed by its callers:");
  }
}

void add_note(FirstDifference& difference, std::string_view sentence) {
  if (!difference.note.empty()) difference.note += ' ';
  difference.note += sentence;
}

UnfinishedStepReport compare_unfinished(const UnfinishedStep& step) {
  const ServerState books_before = step.books.state();
  const Outcome books = log_statements(step.books, step.input).outcome;
  UnfinishedStepReport report{{.yours = {"does not return"},
                               .books = action_rows(books_before, books),
                               .note = replaced_index_note(step.yours.state(), books_before)}};
  const GuardedRun original = guarded_run(step.yours, step.input, {}, {});
  LineList lines(original.log);
  if (!original.has_returned) {
    const std::optional<Repair> repair = RepairSearch(step, books).find(original);
    report.names_condition = repair.has_value();
    if (repair) {
      add_repair(lines, original.log, *repair);
    } else {
      add_last_statements(lines, original.log);
    }
  }
  report.difference.lines = std::move(lines).take();
  if (report.difference.lines.empty()) {
    if (original.has_returned)
      add_note(report.difference, "A copy of your server finishes this step.");
    add_note(report.difference, "The comparison cannot tell which line is at fault.");
  }
  return report;
}

}  // namespace

UnfinishedStepReport describe_unfinished_step(const UnfinishedStep& step) {
  // The reader's leader may have its own heartbeat timer, which the book's server does not get.
  ServerState state = step.books.state();
  if (state.role == RoleName::leader && ServerCopy(step.books).run(step.input).idle) {
    UnfinishedStep heartbeat = step;
    state.ticks = step.timing.heartbeat_interval;
    heartbeat.books.set_state(state);
    UnfinishedStepReport report = compare_unfinished(heartbeat);
    add_note(report.difference,
             "The book's server would send its heartbeats in a later tick, so its timer was "
             "advanced for this comparison.");
    if (report.names_condition) return report;
  }
  return compare_unfinished(step);
}

}  // namespace raft::mine
