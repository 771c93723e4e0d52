#include "analysis/log_analysis/practice.h"

#include <fmt/format.h>

#include "analysis/log_analysis/blocked_election.h"
#include "analysis/log_analysis/properties.h"
#include "analysis/log_analysis/report.h"

namespace raft::log_analysis {
namespace {

enum class Lesson {
  unsafe_on_majority,
  longest_log_loses,
  old_entry_is_safe,
  blocked_election,
  logs_do_not_match,
};

constexpr std::size_t max_practice_entries = 7;

// The standard distributions differ between libraries.
std::size_t below(std::mt19937_64& random, std::size_t limit) {
  return static_cast<std::size_t>(random() % limit);
}

bool has_blocked_election(const Drawing& drawing) {
  const Term highest = drawing.highest_term();
  const auto now = find_blocked_elections(drawing, highest);
  if (now.empty() || now[0].hidden_leaders != BlockedElection::HiddenLeaders::are_irrelevant) {
    return false;
  }
  const auto later = find_blocked_elections(drawing, highest + 1);
  return !later.empty() && later[0].is_proof();
}

// Changes one entry, without making the terms of its log fall.
bool break_log_matching(std::mt19937_64& random, Drawing& drawing) {
  Log& log = *drawing.logs[below(random, drawing.size())];
  log[below(random, log.size())] = 1 + below(random, drawing.highest_term());
  return std::ranges::is_sorted(log) && find_broken_property(drawing);
}

bool longest_log_loses(const std::vector<Log>& logs) {
  const std::size_t longest = std::ranges::max(logs, {}, &Log::size).size();
  for (Server server = 0; server < logs.size(); ++server) {
    if (logs[server].size() == longest && can_win(logs, server)) return false;
  }
  return true;
}

// It looks like Figure 8, but the server with the later entry cannot win.
bool old_entry_is_safe(const std::vector<Log>& logs, const Log& safe) {
  return std::ranges::any_of(logs, [&](const Log& log) {
    const std::size_t common = common_length(log, safe);
    return common < std::min(log.size(), safe.size()) && log[common] > safe[common];
  });
}

bool shows(Lesson lesson, const std::vector<Log>& logs, const Safety& safety) {
  if (lesson == Lesson::unsafe_on_majority) return safety.loss.size() == 1;
  if (!safety.loss.empty()) return false;
  return lesson == Lesson::longest_log_loses ? longest_log_loses(logs)
                                             : old_entry_is_safe(logs, safety.safe);
}

bool teaches(Lesson lesson, std::mt19937_64& random, Drawing& drawing) {
  const std::vector<Log> logs = drawing.given();
  const auto is_awkward = [](const Log& log) {
    return log.empty() || log.size() > max_practice_entries || log.front() != 1;
  };
  if (drawing.highest_term() < 3 || std::ranges::any_of(logs, is_awkward)) return false;
  if (lesson == Lesson::blocked_election) return has_blocked_election(drawing);
  if (lesson == Lesson::logs_do_not_match) return break_log_matching(random, drawing);

  const Term highest = drawing.highest_term();
  if (find_run(drawing, {highest, 5'000, /*no_ops=*/true}).verdict != Verdict::possible)
    return false;
  const Safety safety = find_safe_entries(logs, highest + 1);
  if (!shows(lesson, logs, safety)) return false;
  // A student's answer must not depend on what is in flight, or on one more term.
  return find_safety_in_flight(drawing, highest + 1, safety.safe, 20'000).safe == safety.safe;
}

}  // namespace

Drawing random_drawing(std::mt19937_64& random, std::size_t servers, Term terms) {
  std::vector<Log> logs = {{}};
  for (Term term = 1; term <= terms; ++term) {
    if (below(random, 10) == 0) continue;
    Log log = logs[logs.size() - 1 - below(random, std::min<std::size_t>(6, logs.size()))];
    for (std::size_t left = 1 + below(random, 3); left > 0 && log.size() < max_entries; --left) {
      log.push_back(term);
      logs.push_back(log);
    }
  }
  Drawing drawing;
  const std::size_t skipped = logs.size() / 3;  // most servers have seen the early terms
  for (Server server = 0; server < servers; ++server) {
    drawing.names.push_back(default_name(server));
    drawing.logs.emplace_back(logs[skipped + below(random, logs.size() - skipped)]);
  }
  return drawing;
}

std::vector<Drawing> practice_drawings(std::uint64_t seed, std::size_t count) {
  std::mt19937_64 random(seed);
  std::vector<Drawing> drawings;
  std::vector<Lesson> lessons;
  while (drawings.size() < count) {
    if (lessons.empty()) {
      lessons = {Lesson::unsafe_on_majority, Lesson::longest_log_loses, Lesson::old_entry_is_safe,
                 Lesson::blocked_election, Lesson::logs_do_not_match};
    }
    std::swap(lessons[below(random, lessons.size())], lessons.back());
    Drawing drawing;
    do {
      const std::size_t servers = below(random, 4) == 0 ? 3 : 5;
      drawing = random_drawing(random, servers, 3 + below(random, 3));
    } while (!teaches(lessons.back(), random, drawing) ||
             std::ranges::count(drawings, drawing.logs, &Drawing::logs) > 0);
    lessons.pop_back();
    drawings.push_back(drawing);
  }
  return drawings;
}

std::string practice_sheet(std::uint64_t seed, std::size_t count) {
  // The sheet does not name its seed, which would give the key away.
  std::string text = R"(Can these logs happen?

Each drawing shows the logs of a whole Raft cluster, and each number is an
entry's term. No server has gone beyond the highest term in its drawing. Servers
may crash and restart, messages may be lost or delayed, and a request may carry
as little as one entry.

For each drawing, answer:
  (a) Can Raft produce these logs? If not, say why, and skip (b) and (c).
  (b) Which servers can win the next election, with these logs?
  (c) Which entries are safe, meaning that every future leader will have them?
)";
  std::size_t number = 0;
  for (const Drawing& drawing : practice_drawings(seed, count)) {
    text += fmt::format("\nDrawing {}\n\n{}", ++number, drawing_text(drawing));
  }
  return text;
}

std::string practice_key(std::uint64_t seed, std::size_t count) {
  std::string text = fmt::format("Can these logs happen? The key for seed {}\n", seed);
  std::size_t number = 0;
  for (const Drawing& drawing : practice_drawings(seed, count)) {
    text += fmt::format("\n---- Drawing {}\n\n{}", ++number,
                        report_text(*analyze(drawing, drawing.highest_term())));
  }
  return text;
}

}  // namespace raft::log_analysis
