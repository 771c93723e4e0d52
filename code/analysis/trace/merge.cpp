#include "analysis/trace/merge.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "analysis/trace/cases.h"
#include "analysis/trace/replay.h"
#include "analysis/trace/vector_clock.h"

namespace raft {
namespace {

using TraceEvents = std::vector<TraceEvent>;

// From when to when a server has recorded something.
struct Life {
  ServerId server = {};
  VirtualTime begin{0};
  VirtualTime end{0};
};

std::vector<Life> lives_in(const std::vector<Trace>& traces) {
  std::vector<Life> lives;
  for (const Trace& trace : traces) {
    const auto first = std::ranges::find_if(
        trace.events, [](const TraceEvent& event) { return event.server.has_value(); });
    if (first == trace.events.end()) continue;
    lives.push_back({*first->server, first->at, trace.events.back().at});
  }
  return lives;
}

// Who was killed could not say so; that it began again shows it.
void add_crashes(const std::vector<Life>& lives, TraceEvents& events) {
  for (const Life& life : lives) {
    const bool began_again = std::ranges::any_of(lives, [&](const Life& other) {
      return other.server == life.server && other.begin > life.end;
    });
    if (began_again) {
      events.push_back({.at = life.end, .server = life.server, .what = trace::Crashed{}});
    }
  }
}

std::optional<MessageId> ended_by(const trace::What& what) {
  return std::visit(Cases{[](const trace::Delivered& e) { return std::optional(e.id); },
                          [](const trace::Lost& e) { return std::optional(e.id); },
                          [](const trace::Refused& e) { return std::optional(e.id); },
                          [](const auto&) { return std::optional<MessageId>(); }},
                    what);
}

// A message is lost if its receiver went on for long and never told of it. When that happened,
// nobody knows: soon, it is said here.
void add_losses(const std::vector<Life>& lives, TraceEvents& events) {
  constexpr VirtualTime long_enough = std::chrono::seconds(1);
  constexpr VirtualTime soon = std::chrono::milliseconds(1);
  std::set<MessageId> ended;
  for (const TraceEvent& event : events) {
    if (const auto id = ended_by(event.what)) ended.insert(*id);
  }
  TraceEvents lost;
  for (const TraceEvent& event : events) {
    const auto* sent = std::get_if<trace::Sent>(&event.what);
    if (!sent || ended.contains(sent->id)) continue;
    const auto life = std::ranges::find_if(lives, [&](const Life& one) {
      return one.server == sent->message.to && one.begin <= event.at && event.at <= one.end;
    });
    if (life != lives.end() && life->end < event.at + long_enough) continue;
    const auto why =
        life == lives.end() ? trace::LossReason::receiver_down : trace::LossReason::lost;
    lost.push_back(
        {.at = event.at + soon, .server = sent->message.to, .what = trace::Lost{sent->id, why}});
  }
  std::ranges::move(lost, std::back_inserter(events));
}

// Goes through all that happened, in order, and numbers it.
class Teller {
 public:
  explicit Teller(VirtualTime begin) : begin_(begin) {}

  void hear(std::span<TraceEvent> step) {
    if (step.front().server && std::holds_alternative<trace::Joined>(step.front().what) &&
        seen_.contains(*step.front().server)) {
      return hear_restart(step);
    }
    for (TraceEvent& event : step) tell(std::move(event));
  }
  TraceEvents take() { return std::move(told_); }

 private:
  // It says how it stands, and its log is known up to what was recorded before the end.
  void hear_restart(std::span<TraceEvent> step) {
    const TraceEvent& first = step.front();
    const Log& known = replay_.of(*first.server).log;
    trace::Restarted restarted;
    std::optional<trace::Appended> rest;
    for (TraceEvent& event : step) {
      std::visit(
          Cases{[&](const trace::RoleChanged& e) { restarted.term_and_vote.current_term = e.term; },
                [&](const trace::Voted& e) { restarted.term_and_vote.voted_for = e.candidate; },
                [&](const trace::SnapshotInstalled& e) {
                  restarted.snapshot = restarted.log_start = e.snapshot.last.index;
                },
                // Of what is committed it knows no more than what its snapshot has.
                [&](const trace::Committed& e) { restarted.snapshot = e.index; },
                [&](trace::Appended& e) { rest = std::move(e); }, [](const auto&) {}},
          event.what);
    }
    const LogIndex last = rest ? rest->first.previous().after(rest->entries.size())
                               : restarted.log_start.value_or(LogIndex{});
    restarted.last_index = std::min(last, known.last_index());
    tell({.at = first.at, .server = first.server, .what = restarted});
    if (!rest || last == restarted.last_index) return;
    const LogIndex from = std::max(rest->first, restarted.last_index.next());
    rest->entries.erase(rest->entries.begin(),
                        rest->entries.begin() + static_cast<long>(from.value - rest->first.value));
    rest->first = from;
    tell({.at = first.at, .server = first.server, .what = *std::move(rest)});
  }

  void tell(TraceEvent event) {
    if (!number(event.what)) return;
    event.at -= begin_;
    event.sequence = told_.size() + 1;
    if (event.server) {
      seen_.add(*event.server);
      event.clock = clocks_[event.server->value - 1u];
    }
    replay_.step(event);
    told_.push_back(std::move(event));
  }

  // Messages are numbered in the order in which they were sent. False: nobody knows what it was.
  bool number(trace::What& what) {
    if (auto* sent = std::get_if<trace::Sent>(&what)) {
      VectorClock& clock = clocks_[sent->message.from.value - 1u];
      clock.step(sent->message.from);
      const MessageId number = flights_.size() + 1;
      flights_.emplace(std::exchange(sent->id, number), Flight{number, clock});
      return true;
    }
    const auto id = ended_by(what);
    if (!id) return true;
    const auto flight = flights_.find(*id);
    if (flight == flights_.end()) return false;
    std::visit(Cases{[&](trace::Delivered& e) { e.id = flight->second.number; },
                     [&](trace::Lost& e) { e.id = flight->second.number; },
                     [&](trace::Refused& e) { e.id = flight->second.number; }, [](auto&) {}},
               what);
    return true;
  }

  struct Flight {
    MessageId number = 0;
    VectorClock clock = {};
  };

  VirtualTime begin_;
  ServerSet seen_;
  Replay replay_;
  std::array<VectorClock, ServerId::highest> clocks_ = {};
  std::map<MessageId, Flight> flights_;
  TraceEvents told_;
};

}  // namespace

Trace merged(const std::vector<Trace>& traces) {
  Trace run{.header = {.title = "Merged member traces", .node = {.name = "raftd"}}};
  TraceEvents events;
  for (const Trace& trace : traces) {
    run.header.servers = run.header.servers | trace.header.servers;
    events.insert(events.end(), trace.events.begin(), trace.events.end());
  }
  if (traces.size() == 1) run.header = traces.front().header;
  const std::vector<Life> lives = lives_in(traces);
  add_crashes(lives, events);
  add_losses(lives, events);
  if (events.empty()) return run;
  const auto step_of = [](const TraceEvent& event) { return std::pair(event.at, event.server); };
  for (std::size_t i = 0; i < events.size(); ++i) events[i].sequence = i;
  std::ranges::sort(events, {}, [](const TraceEvent& event) {
    return std::tuple(event.at, event.server, event.sequence);
  });
  Teller teller(events.front().at);
  for (auto rest = std::span(events); !rest.empty();) {
    const auto end = std::ranges::find_if(
        rest, [&](const TraceEvent& event) { return step_of(event) != step_of(rest.front()); });
    const auto size = static_cast<std::size_t>(end - rest.begin());
    teller.hear(rest.first(size));
    rest = rest.subspan(size);
  }
  run.events = teller.take();
  return run;
}

}  // namespace raft
