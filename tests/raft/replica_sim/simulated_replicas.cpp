#include "raft/replica_sim/simulated_replicas.h"

#include <algorithm>
#include <ranges>
#include <utility>
#include <variant>

#include "raft/background/key_value_store.h"
#include "raft/replica/replica_membership.h"

namespace raft::replica_sim {
namespace {

std::string first_address(net::ReplicaId id) { return fmt::format("replica-{}:7000", id); }

}  // namespace

// Its snapshot has all commands, so that the check of each position covers snapshots too.
class SimulatedReplicas::Store final : public net::StateMachine {
 public:
  Store(SimulatedReplicas& cluster, Replica& replica) : cluster_(cluster), replica_(replica) {}

  std::string apply(std::string_view command) override {
    take_time();
    return execute(command);
  }
  std::string query(std::string_view key) const override {
    take_time();
    replica_.batch_time += replica_.query_time;
    return values_.get(key);
  }
  std::string snapshot() const override {
    ++replica_.snapshots;
    return commands_;
  }
  bool restore(std::string_view snapshot) override {
    if (replica_.running) ++cluster_.findings().coverage["snapshots installed"];
    ++replica_.restores;
    values_ = {};
    commands_.clear();
    applied_ = 0;
    for (const auto line : std::views::split(snapshot, '\n')) {
      if (!line.empty()) execute(std::string_view(line));
    }
    return true;
  }

 private:
  void take_time() const {
    const Millis most = replica_.max_call_time;
    if (most > Millis(0)) replica_.batch_time += cluster_.between((most + Millis(1)) / 2, most);
  }
  std::string execute(std::string_view command) {
    cluster_.check_applied(replica_.cluster, applied_++, command);
    commands_.append(command).push_back('\n');
    return values_.apply(command.substr(command.find(' ') + 1));
  }

  SimulatedReplicas& cluster_;
  Replica& replica_;
  KeyValueStore values_;
  std::string commands_;
  std::size_t applied_ = 0;
};

void SimulatedReplicas::check_applied(std::uint64_t cluster, std::size_t position,
                                      std::string_view command) {
  if (directories_swapped()) return;  // there may be two histories
  auto& [in_order, all] = applied_[cluster];
  if (position < in_order.size()) {
    if (in_order[position] == command) return;
    return findings().fail(now(), Guarantee::identical_state,
                           fmt::format("Command {} is '{}' at one replica and '{}' at another.",
                                       position + 1, in_order[position], command));
  }
  if (!all.emplace(command).second) {
    findings().fail(now(), Guarantee::exactly_once,
                    fmt::format("'{}' was applied twice.", command));
  }
  in_order.emplace_back(command);
}

SimulatedReplicas::SimulatedReplicas(const member_sim::ClusterSettings& settings,
                                     member_sim::Report& report, Millis max_call_time,
                                     net::Pacing pacing)
    : Environment(settings, report, {}), max_call_time_(max_call_time), pacing_(std::move(pacing)) {
  net::Members founders;
  for (net::ReplicaId id = 1; id <= settings.members; ++id) founders[id] = first_address(id);
  for (const auto& [id, address] : founders)
    create(id, first_cluster, net::to_configuration(founders).value());
}

Replica& SimulatedReplicas::create(net::ReplicaId id, std::uint64_t cluster,
                                   Configuration initial) {
  Replica& replica = replicas_.emplace_back();
  replica.name = fmt::format("replica {}", id);
  replica.id = id;
  replica.server = net::slot_of(id);
  replica.url = first_address(id);
  replica.cluster = cluster;
  replica.initial = std::move(initial);
  replica.max_call_time = max_call_time_;
  replica.membership_timeout = 2 * settings().member.request_timeout;
  add(replica);
  start(replica);
  return replica;
}

Replica* SimulatedReplicas::find(net::ReplicaId id) {
  const auto found = std::ranges::find(replicas_, id, &Replica::id);
  return found == replicas_.end() ? nullptr : &*found;
}

Replica* SimulatedReplicas::leader() {
  Replica* best = nullptr;
  for (Replica& replica : replicas_) {
    if (!replica.leads()) continue;
    if (best == nullptr || replica.core->status().term > best->core->status().term) best = &replica;
  }
  return best;
}

void SimulatedReplicas::submit(Replica& replica, net::Request request, Replica::Callback done) {
  replica.unsubmitted.emplace_back(std::move(request), std::move(done));
  schedule_turn(replica);
}

void SimulatedReplicas::update_stale_options() {
  const net::Members current = leader() != nullptr ? leader()->members() : net::Members{};
  for (Replica& replica : replicas_) {
    if (!authenticates || !current.contains(replica.id) || !replica.running) continue;
    if (!replica.listed.empty() || replica.core->status().leader) continue;
    const auto is_current_peer = [&](const auto& known) {
      return known.first != replica.id && current.contains(known.first);
    };
    if (std::ranges::any_of(replica.members(), is_current_peer)) continue;
    replica.listed = current;
    crash(replica, false);
    start(replica);
  }
}

bool SimulatedReplicas::boot(Machine& machine) {
  Replica& replica = replica_of(machine);
  const member::Settings& shared = settings().member;
  const std::uint64_t salt = stirred(stirred(settings().seed) + replica.id) + replica.incarnation;
  replica.state = std::make_unique<Store>(*this, replica);
  net::Pacing pacing = pacing_;
  pacing.clock = [this, &replica] { return now() + replica.batch_time; };
  replica.runner.emplace(*replica.state, replica.disk, pacing);
  auto core = net::ReplicaCore::start({.log = {.owner = {replica.cluster, replica.id},
                                               .segment_size = shared.log.segment_size,
                                               .salt = salt},
                                       .initial = replica.initial,
                                       .timing = shared.raft.timing,
                                       .request_timeout = shared.request_timeout,
                                       .membership_timeout = replica.membership_timeout,
                                       .entries_per_snapshot = shared.raft.entries_per_snapshot,
                                       .entries_kept = shared.raft.entries_kept,
                                       .pacing = std::move(pacing),
                                       .address = replica.url,
                                       .listed = replica.listed,
                                       .directory = "the directory",
                                       .admission = admission_settings(replica)},
                                      replica.disk);
  const auto snapshot = core ? core->initial_snapshot() : std::nullopt;
  const auto failure = snapshot ? replica.runner->restore(*snapshot) : std::nullopt;
  if (!core || failure) {
    findings().fail(now(), Guarantee::recovery,
                    replica.name + " cannot start: " + (failure ? *failure : core.error()));
    return false;
  }
  replica.core.emplace(*std::move(core));
  members_[replica.id] = replica.members();
  return true;
}

void SimulatedReplicas::shut_down(Machine& machine) {
  post(machine, machine.incarnation,
       [&machine] { replica_of(machine).core->shut_down("stopped"); });
}

void SimulatedReplicas::kill(Machine& machine) {
  Replica& replica = replica_of(machine);
  replica.core.reset();
  replica.work = {};
  replica.views = {};
  replica.routes.clear();
  replica.dialed.clear();
  const net::Result unknown = std::unexpected(net::Error{net::Error::Kind::unknown, "crashed"});
  for (const auto& [id, done] : std::exchange(replica.callbacks, {})) done(unknown);
  for (const auto& [request, done] : std::exchange(replica.unsubmitted, {})) done(unknown);
}

void SimulatedReplicas::tick(Machine& machine) {
  update_connections(replica_of(machine));
  replica_of(machine).core->tick();
}

void SimulatedReplicas::disk_completed(Machine& machine,
                                       const storage::DiskCompletion& completion) {
  replica_of(machine).core->completed(completion);
}

void SimulatedReplicas::take_turn(Machine& machine) {
  Replica& replica = replica_of(machine);
  net::ReplicaCore& core = *replica.core;
  for (auto& [request, done] : std::exchange(replica.unsubmitted, {})) {
    replica.callbacks.emplace(++calls_, std::move(done));
    const auto finish = [this, &replica, number = calls_](const net::Result& result) {
      finish_call(replica, number, result);
    };
    net::Call call{std::move(request), finish, replica.blocks};
    core.submit(call);
  }
  core.proceed();
  while (replica.views.poll(core, *replica.runner)) core.proceed();
  end_turn(replica, std::exchange(core.outputs(), {}));
  if (replica.core && core.take_work(replica.work)) run_work(replica);
}

void SimulatedReplicas::finish_call(Replica& replica, std::uint64_t call,
                                    const net::Result& result) {
  if (const auto done = replica.callbacks.extract(call)) return done.mapped()(result);
  findings().fail(now(), Guarantee::driver_contract, replica.name + " gave a second result.");
}

// A restore reads its file last, so that a newer snapshot has time to replace that file.
void SimulatedReplicas::run_work(Replica& replica) {
  using enum net::MachineWork::Kind;
  Millis delay = std::max(replica.slow_jobs_until - now(), Millis(0));
  if (replica.work.kind == snapshot) delay += replica.snapshot_time;
  if (replica.work.kind == restore) delay += replica.restore_time;
  wait(replica, delay, [this, &replica] {
    replica.runner->run(replica.work);
    const Millis taken = std::exchange(replica.batch_time, {});
    replica.longest_batch = std::max(replica.longest_batch, taken);
    wait(replica, taken, [this, &replica] {
      replica.core->finish_work(replica.work);
      take_turn(replica);
    });
  });
}

// Goes on after the delay, and after any pause, unless the replica has crashed by then.
void SimulatedReplicas::wait(Replica& replica, Millis delay, const std::function<void()>& then) {
  after(delay, [this, &replica, then, incarnation = replica.incarnation] {
    if (!replica.running || replica.incarnation != incarnation) return;
    if (now() < replica.paused_until) return wait(replica, replica.paused_until - now(), then);
    then();
  });
}

void SimulatedReplicas::end_turn(Replica& replica, net::ReplicaCore::Outputs out) {
  if (out.peers) {
    // The transport opens a new connection to a peer whose addresses have changed.
    for (auto& [id, incarnation] : replica.dialed) {
      const auto route = out.peers->find(id);
      if (route != out.peers->end() && route->second == replica.routes[id]) continue;
      if (std::exchange(incarnation, 0) != 0) replica.core->disconnected(id);
    }
    set_routes(replica, *out.peers);
    update_connections(replica);
  }
  if (out.announce) replica.announced.clear();
  ask_disk(replica, out.disk);
  for (const auto& [to, frame] : out.frames) send(replica, to, frame);
  for (const auto& [to, frame] : out.responses) send(replica, to, frame);
  for (const std::string& line : out.log) note("{} logs: {}", replica.name, line);
  replica.logged.insert(replica.logged.end(), out.log.begin(), out.log.end());
  for (auto& [done, result] : out.results) done(std::move(result));
  turn_ended(replica, std::exchange(members_[replica.id], replica.members()));
  const std::string stopped = replica.core ? replica.core->status().stopped.value_or("") : "";
  if (stopped.contains("has diverged") && !directories_swapped()) {
    findings().fail(now(), Guarantee::identical_state, replica.name + " has stopped: " + stopped);
  }
  if (stopped.contains("has met this replica")) stop_refused(replica, stopped);
}

// A replica notices that a peer has stopped or moved, but not that a link drops its frames.
void SimulatedReplicas::update_connections(Replica& replica) {
  for (const auto& [id, addresses] : replica.routes) {
    Replica* const peer = find(id);
    const bool up = peer != nullptr && peer->running && replica.has_route_to(*peer) &&
                    peer->cluster == replica.cluster;
    const std::uint64_t incarnation = up ? peer->incarnation : 0;
    const std::uint64_t before = std::exchange(replica.dialed[id], incarnation);
    if (before != 0 && before != incarnation) replica.core->disconnected(id);
    if (up) replica.core->connected(id, peer->version);
  }
}

coordination::Announcement SimulatedReplicas::announcement_for(Machine& from, const Machine& to) {
  return replica_of(from).core->announcement_for(to.id);
}

std::expected<void, std::string> SimulatedReplicas::check_peer(Machine& from,
                                                               const member_sim::Handshake& sent,
                                                               Machine& to) {
  if (replica_of(from).cluster != replica_of(to).cluster) return std::unexpected("another cluster");
  net::ReplicaCore::Peer peer{
      .id = from.id, .address = sent.url, .announcement = sent.announcement};
  if (authenticates) peer.certificate_names = {{sent.url.substr(0, sent.url.rfind(':'))}};
  return replica_of(to).core->admit(peer);
}

void SimulatedReplicas::rejected_by(Machine& machine, const Machine& peer,
                                    const std::string& reason) {
  replica_of(machine).core->disconnected(peer.id, reason);
}

void SimulatedReplicas::send(Replica& from, net::ReplicaId to_id, const std::string& frame) {
  Replica* const to = find(to_id);
  if (to == nullptr) return;
  if (!from.has_route_to(*to)) {
    ++findings().coverage["messages without a route"];
    return;
  }
  for (const Transit transit : draw_transits(1, frame.size())) {
    auto arrive = [this, &from, cluster = from.cluster, sent = announce(from, *to), to, frame] {
      if (to->cluster != cluster) return receive_foreign(from, *to, frame);
      if (!admit(from, sent, *to)) return;
      if (to->core->receive(from.id, frame)) return;
      findings().fail(now(), Guarantee::driver_contract, from.name + " sent a malformed frame.");
    };
    transmit(from, *to, transit, 0, std::move(arrive));
  }
}

// The handshake would reject this connection. Raft's frames must be harmless even without it.
void SimulatedReplicas::receive_foreign(const Replica& from, Replica& to,
                                        const std::string& frame) {
  if (!std::holds_alternative<net::RaftFrame>(net::decode_replica_frame(frame).value())) return;
  ++foreign_frames_;
  to.core->receive(from.id, frame);
}

}  // namespace raft::replica_sim
