// Virtual time passes: from one event to the next, with the servers' ticks in between.

#include <algorithm>
#include <utility>

#include "sim/simulation/stage.h"
#include "sim/simulation/step_scope.h"

namespace raft {

VirtualTime Stage::period(const Server& server) const {
  return server.clock_rate == 1000 ? setup_.tick : setup_.tick * 1000 / server.clock_rate;
}

// By hand, time passes without ticks; a clock's next tick is then a full period away.
void Stage::begin_running() {
  if (liveness_) liveness_->begin(*this);
  for (const ServerId id : servers_) {
    Server& server = at(id);
    if (server.next_tick <= now_) server.next_tick = now_ + period(server);
  }
}

// Of a disk, a message or a client.
VirtualTime Stage::next_event_time() {
  VirtualTime earliest = network_.next_due().value_or(VirtualTime::max());
  for (const ServerId id : servers_) {
    const Server& server = at(id);
    if (!server.running || server.paused || !server.disk_due) continue;
    earliest = std::min(earliest, *server.disk_due);
  }
  return client_events_.empty() ? earliest : std::min(earliest, client_events_.front().due);
}

// Of what is due at the same moment, disks come first, then messages, then clients, then clocks.
void Stage::run_next_event() {
  for (const ServerId id : servers_) {
    Server& server = at(id);
    if (!server.running || server.paused || !server.disk_due) continue;
    if (*server.disk_due <= now_) return disk_ended(id);
  }
  if (const auto due = network_.next_due(); due && *due <= now_) {
    return arrive(network_.take_next());
  }
  std::pop_heap(client_events_.begin(), client_events_.end());
  const ClientEvent event = std::move(client_events_.back());
  client_events_.pop_back();
  handle(event);
}

ServerSet Stage::ticking() const {
  ServerSet clocks;
  for (const ServerId id : servers_) {
    if (at(id).running && !at(id).paused && !at(id).stuck()) clocks.add(id);
  }
  return clocks;
}

// Whether anything came of it.
bool Stage::tick(ServerId id) {
  Server& server = at(id);
  server.next_tick = now_ + period(server);
  // A server that waits for its disk does not look at its clock: it misses the tick.
  if (server.busy()) return false;
  ++counts_.steps;
  const StepScope scope(trace_, id, now_, setup_.record);
  if (!server.driver->tick()) return false;
  step_ended(id);
  return true;
}

// True as soon as something comes of a tick; false if all before this moment were quiet.
bool Stage::tick_before(VirtualTime horizon) {
  const ServerSet clocks = ticking();
  while (now_ < horizon) {
    VirtualTime next = horizon;
    for (const ServerId id : clocks) {
      if (at(id).next_tick <= now_) {
        const bool eventful = tick(id);
        judge_liveness();
        if (eventful || violation_) return true;
      }
      next = std::min(next, at(id).next_tick);
    }
    if (next == horizon) break;
    now_ = next;
  }
  return false;
}

void Stage::run_for(VirtualTime time) {
  run_until([](const Stage&) { return false; }, time);
}

bool Stage::run_until(const std::function<bool(const Stage&)>& done, VirtualTime limit) {
  begin_running();
  const VirtualTime end = now_ + limit;
  while (!violation_ && !done(*this)) {
    const VirtualTime next = next_event_time();
    if (tick_before(std::min(next, end + VirtualTime{1}))) continue;
    if (next > end) {
      now_ = end;
      return done(*this);
    }
    now_ = std::max(now_, next);
    run_next_event();
    judge_liveness();
  }
  return done(*this);
}

}  // namespace raft
