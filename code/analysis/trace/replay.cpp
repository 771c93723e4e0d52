#include "analysis/trace/replay.h"

#include <algorithm>
#include <span>
#include <utility>

#include "analysis/trace/cases.h"

namespace raft {
namespace {

// What a trace says may not fit what it has said before. Then as much is done as can be.

// Puts `entries` at `first`; what stood there and after it is gone.
void put(Log& log, LogIndex first, std::span<const Entry> entries) {
  log.truncate_from(std::max(first, log.first_index()));
  log.append(entries);
}

// From now on the log starts after this index; what it has there, it keeps.
void begin_after(Log& log, LogIndex start) {
  if (start < log.start()) return;
  if (start <= log.last_index())
    log.compact(start);
  else
    log.reset({.index = start});
}

void change_role(Look& look, const trace::RoleChanged& change) {
  if (change.term != look.term) look.voted_for.reset();
  look.role = change.role;
  look.term = change.term;
  look.leader = change.leader;
}

void save(Look& look, const trace::Saved& saved) {
  if (saved.log_start) begin_after(look.disk, *saved.log_start);
  if (!saved.log_from) return;
  const LogIndex before = saved.log_from->previous();
  const LogIndex last = std::max(before, saved.log_to.value_or(look.log.last_index()));
  put(look.disk, *saved.log_from, look.log.from(*saved.log_from, last.value - before.value));
}

// A disk that kept a part of what a crash interrupted holds the beginning of what was written.
void restart(Look& look, const trace::Restarted& restarted) {
  const LogIndex last = restarted.last_index;
  Log disk = std::move(last == look.disk.last_index() ? look.disk : look.log);
  put(disk, last.next(), {});
  if (restarted.log_start) begin_after(disk, *restarted.log_start);
  const Standing standing{.term = restarted.term_and_vote.current_term,
                          .voted_for = restarted.term_and_vote.voted_for,
                          .commit_index = restarted.snapshot.value_or(LogIndex{})};
  look = {standing, disk, disk};
}

}  // namespace

void Replay::step(const TraceEvent& event) {
  if (!event.server) return;
  Look& look = looks_[event.server->value - 1u];
  std::visit(Cases{[&](const trace::RoleChanged& e) { change_role(look, e); },
                   [&](const trace::Voted& e) {
                     look.term = std::max(look.term, e.term);
                     look.voted_for = e.candidate;
                   },
                   [&](const trace::Appended& e) { put(look.log, e.first, e.entries); },
                   [&](const trace::Truncated& e) { put(look.log, e.first, {}); },
                   [&](const trace::Committed& e) { look.commit_index = e.index; },
                   [&](const trace::SnapshotTaken& e) { begin_after(look.log, e.log_start); },
                   [&](const trace::SnapshotInstalled& e) {
                     look.log.reset(e.snapshot.last);
                     look.commit_index = e.snapshot.last.index;
                   },
                   [&](const trace::Saved& e) { save(look, e); },
                   [&](const trace::Crashed&) {
                     look.up = false;
                     look.paused = false;
                   },
                   [&](const trace::Stopped&) { look.up = false; },
                   [&](const trace::Joined&) { look = {}; },  // perhaps where another was
                   [&](const trace::Restarted& e) { restart(look, e); },
                   [&](const trace::Paused&) { look.paused = true; },
                   [&](const trace::Resumed&) { look.paused = false; }, [](const auto&) {}},
             event.what);
}

ServerSet everyone_in(const Trace& trace) {
  ServerSet everyone = trace.header.servers;
  for (const TraceEvent& event : trace.events) {
    if (event.server) everyone.add(*event.server);
    if (const auto* sent = std::get_if<trace::Sent>(&event.what)) {
      everyone.add(sent->message.from);
      everyone.add(sent->message.to);
    }
  }
  return everyone;
}

}  // namespace raft
