// What can happen to the stage's servers and links: crashes, restarts, pauses, clocks, disks, cuts.

#include <algorithm>

#include "sim/simulation/stage.h"
#include "sim/simulation/step_scope.h"

namespace raft {

std::expected<void, std::string> Stage::start(ServerId id) {
  Server& server = at(id);
  server.setup.seed = random_.split();
  server.next_tick = now_ + period(server);
  const StepScope scope(trace_, id, now_, setup_.record);
  auto started = server.driver->start(server.setup);
  server.members = server.driver->view().members;
  server.running = started.has_value();
  server.why_stopped.clear();
  return started;
}

void Stage::stop(ServerId id) {
  Server& server = at(id);
  server.running = false;
  server.paused = false;
  server.inbox.clear();
  server.look_at_disk();
}

void Stage::has_stopped(ServerId id, const std::string& why, bool at_start) {
  at(id).why_stopped = why;
  record(id, trace::Stopped{why, at_start});
}

void Stage::crash(ServerId id) {
  by_hand();
  ++counts_.crashes;
  at(id).driver->crash(random_);
  stop(id);
  record(id, trace::Crashed{});
}

void Stage::restart(ServerId id) {
  by_hand();
  if (const auto started = start(id); !started) {
    has_stopped(id, started.error(), true);
    return judge_start(id);
  }
  const View view = at(id).driver->view();
  at(id).new_state.reset();
  trace::Restarted restarted{view.term_and_vote, view.log->last_index()};
  if (view.snapshot && *view.snapshot != Snapshot{}) {
    restarted.snapshot = view.snapshot->last.index;
    restarted.log_start = view.log->start();
    at(id).new_state = restarted.snapshot;
  }
  record(id, restarted);
  report_occurrences(id);
  judge_start(id);
  // Of a whole server that is judged when it is durable.
  if (setup_.check_invariants && !at(id).driver->waits_for_disk()) {
    note(id, invariants_.check_restart(view));
  }
  if (!violation_) work(id);
}

void Stage::pause(ServerId id) {
  by_hand();
  at(id).paused = true;
  record(id, trace::Paused{});
}

void Stage::resume(ServerId id) {
  by_hand();
  Server& server = at(id);
  server.paused = false;
  server.next_tick = std::max(server.next_tick, now_ + period(server));
  record(id, trace::Resumed{});
  empty_inbox(id);
}

void Stage::set_clock_rate(ServerId id, std::uint32_t permille) {
  by_hand();
  at(id).clock_rate = std::max<std::uint32_t>(permille, 1);
  at(id).next_tick = now_ + period(at(id));
  record(id, trace::ClockRate{permille});
}

void Stage::set_disk(ServerId id, const DiskModel& model, const std::string& how) {
  by_hand();
  Server& server = at(id);
  const bool stood_still = server.driver->disk_model().stands_still();
  server.driver->set_disk(model, now_);
  server.look_at_disk();
  record(id, trace::DiskChanged{how});
  if (stood_still && !model.stands_still() && server.running) disk_ended(id);
}

bool Stage::rot_disk(ServerId id) {
  const auto rotten = at(id).driver->rot(random_);
  if (!rotten) return false;
  by_hand();
  record(id, trace::DiskChanged{"rots: " + *rotten});
  return true;
}

bool Stage::rot_snapshot(ServerId id) {
  const auto flipped = at(id).driver->rot_snapshot(random_);
  if (!flipped) return false;
  by_hand();
  record(id, trace::DiskChanged{"rots: " + *flipped});
  return true;
}

void Stage::back_up_disk(ServerId id) {
  by_hand();
  at(id).driver->back_up();
  record(id, trace::DiskChanged{"backup"});
}

std::expected<void, std::string> Stage::damage_files(ServerId id, const FileFault& fault,
                                                     const std::string& how) {
  const auto names = at(id).driver->damage_files(fault);
  if (!names) return std::unexpected(names.error());
  by_hand();
  record(id, trace::DiskChanged{how + ": " + *names});
  return {};
}

void Stage::cut(ServerId from, ServerId to) {
  by_hand();
  network_.cut(from, to);
  record(std::nullopt, trace::LinkCut{from, to});
}

void Stage::mend(ServerId from, ServerId to) {
  if (network_.connected(from, to)) return;
  by_hand();
  network_.mend(from, to);
  record(std::nullopt, trace::LinkMended{from, to});
}

void Stage::partition(const std::vector<ServerSet>& groups) {
  by_hand();
  network_.partition(groups, servers_);
  record(std::nullopt, trace::Partitioned{groups});
}

void Stage::heal() {
  by_hand();
  network_.heal();
  record(std::nullopt, trace::Healed{});
}

}  // namespace raft
