#include "analysis/invariants/judge.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>
#include <variant>

#include "analysis/invariants/invariants.h"
#include "analysis/trace/cases.h"
#include "analysis/trace/replay.h"

namespace raft {
namespace {

// Whether this kind of event is one that the invariants hear of.
template <class Event, class Variant>
inline constexpr bool is_among = false;
template <class Event, class... Kinds>
inline constexpr bool is_among<Event, std::variant<Kinds...>> = (std::same_as<Event, Kinds> || ...);

class Judge {
 public:
  using Verdict = std::expected<std::optional<Violation>, std::string>;

  // What one server did at one moment.
  Verdict hear(std::span<const TraceEvent> step) {
    Occurrences happened;
    bool begins = false;
    for (const TraceEvent& event : step) {
      replay_.step(event);
      if (!event.server) continue;
      begins |= std::holds_alternative<trace::Restarted>(event.what) ||
                std::holds_alternative<trace::Joined>(event.what);
      hear(event.what, more_of(*event.server), happened);
    }
    if (!step.front().server) return std::nullopt;
    const ServerId id = *step.front().server;
    if (begins) return check_start(id);
    return invariants_.check(summary_of(id), happened, nullptr);
  }

 private:
  // What a replay does not keep of a server.
  struct More {
    LogIndex applied = {};
    Snapshot snapshot = {};
  };

  static void hear(const trace::What& what, More& more, Occurrences& happened) {
    std::visit(Cases{[&](const trace::Applied& e) { more.applied = e.index; },
                     [&](const trace::SnapshotTaken& e) { more.snapshot = e.snapshot; },
                     [&](const trace::SnapshotInstalled& e) {
                       more.snapshot = e.snapshot;
                       more.applied = e.snapshot.last.index;
                     },
                     [](const auto&) {}},
               what);
    std::visit(
        [&]<class Event>(const Event& event) {
          if constexpr (is_among<Event, Occurrence>) happened.emplace_back(event);
        },
        what);
  }

  Verdict check_start(ServerId id) {
    const Look& look = replay_.of(id);
    More& more = more_of(id);
    const LogIndex begin = std::max(look.log.start(), more.snapshot.last.index);
    if (begin > LogIndex{} && !invariants_.committed(begin)) {
      return std::unexpected("the traces do not contain the start of the log of " + to_string(id) +
                             "; record every member from its first start");
    }
    more.applied = more.snapshot.last.index;
    return invariants_.check_restart({.server = id,
                                      .role = look.role,
                                      .term_and_vote = {look.term, look.voted_for},
                                      .log = &look.log,
                                      .commit_index = more.snapshot.last.index,
                                      .last_applied = more.applied,
                                      .snapshot = &more.snapshot});
  }

  StateSummary summary_of(ServerId id) {
    const Look& look = replay_.of(id);
    return {.server = id,
            .role = look.role,
            .term_and_vote = {look.term, look.voted_for},
            .commit_index = look.commit_index,
            .last_applied = more_of(id).applied,
            .last = look.log.last(),
            .log_start = look.log.start()};
  }
  More& more_of(ServerId id) { return more_[id.value - 1u]; }

  Replay replay_;
  std::array<More, ServerId::highest> more_ = {};
  Invariants invariants_;
};

}  // namespace

std::expected<std::optional<Judgement>, std::string> judge(const Trace& run) {
  Judge judge;
  for (auto rest = std::span(run.events); !rest.empty();) {
    std::size_t size = 1;
    while (size < rest.size() && rest[size].server == rest[0].server &&
           rest[size].at == rest[0].at) {
      ++size;
    }
    const auto verdict = judge.hear(rest.first(size));
    if (!verdict) return std::unexpected(verdict.error());
    if (*verdict) return Judgement{**verdict, rest[size - 1].sequence};
    rest = rest.subspan(size);
  }
  return std::nullopt;
}

}  // namespace raft
