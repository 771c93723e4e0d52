#include "raft/testing/cluster.h"

#include <stdexcept>
#include <utility>

#include "raft/replica/errors.h"
#include "raft/replica/request.h"
#include "raft/testing/simulation.h"

namespace raft::testing {

using net::Request;

// ---- One replica

net::Result SimulatedReplica::propose(net::CallOptions options, std::string command) const {
  return simulation_->call(id_, net::make_proposal(std::move(options), std::move(command)));
}

void SimulatedReplica::propose(std::string command, Callback done) const {
  propose({}, std::move(command), std::move(done));
}

void SimulatedReplica::propose(net::CallOptions options, std::string command, Callback done) const {
  simulation_->process(id_).submit(net::make_proposal(std::move(options), std::move(command)),
                                   std::move(done));
}

net::Result SimulatedReplica::read(const net::CallOptions& options, std::string query) const {
  return simulation_->call(id_, net::make_read(options, std::move(query)));
}

void SimulatedReplica::read(std::string query, Callback done) const {
  read({}, std::move(query), std::move(done));
}

void SimulatedReplica::read(const net::CallOptions& options, std::string query,
                            Callback done) const {
  simulation_->process(id_).submit(net::make_read(options, std::move(query)), std::move(done));
}

std::expected<void, net::Error> SimulatedReplica::add_member(net::ReplicaId member) const {
  return net::without_value(
      simulation_->call(id_, {Request::Kind::add_member, member, address_of(member)}));
}

std::expected<void, net::Error> SimulatedReplica::remove_member(net::ReplicaId member) const {
  return net::without_value(simulation_->call(id_, {Request::Kind::remove_member, member}));
}

std::expected<void, net::Error> SimulatedReplica::transfer_leadership(
    std::optional<net::ReplicaId> target) const {
  return net::without_value(simulation_->call(id_, net::make_transfer(target)));
}

net::ReplicaStatus SimulatedReplica::status() const { return simulation_->process(id_).status(); }

void SimulatedReplica::stop() const { simulation_->stop(id_); }
void SimulatedReplica::crash() const { simulation_->crash(id_, /*loses_power=*/false); }
void SimulatedReplica::lose_power() const { simulation_->crash(id_, /*loses_power=*/true); }

void SimulatedReplica::restart(MachineFactory upgrade) const {
  stop();
  simulation_->start(id_, std::move(upgrade));
}

const net::StateMachine& SimulatedReplica::machine() const {
  return simulation_->process(id_).machine();
}

const std::vector<std::string>& SimulatedReplica::log() const {
  return simulation_->process(id_).log();
}

// ---- The cluster

Cluster::Cluster(const ClusterOptions& options)
    : simulation_(std::make_unique<Simulation>(options)) {
  for (net::ReplicaId id = 1; id <= options.replicas; ++id) simulation_->start(id);
}

Cluster::~Cluster() = default;

SimulatedReplica Cluster::replica(net::ReplicaId id) {
  return {*simulation_, simulation_->process(id).id()};
}

SimulatedReplica Cluster::leader() {
  if (run_until([this] { return simulation_->leader() != 0; }))
    return replica(simulation_->leader());
  throw std::runtime_error("the test cluster has no leader; restart or reconnect a majority");
}

SimulatedReplica Cluster::follower() {
  const SimulatedReplica current = leader();
  for (const auto& [id, address] : current.status().members) {
    if (id != current.id() && !replica(id).status().stopped) return replica(id);
  }
  throw std::logic_error("the test cluster has no follower; give it more replicas");
}

SimulatedReplica Cluster::start_new_replica(MachineFactory machine) {
  const net::ReplicaId id = simulation_->add_process();
  simulation_->start(id, std::move(machine));
  return replica(id);
}

std::chrono::milliseconds Cluster::now() const { return simulation_->now(); }

void Cluster::run_for(std::chrono::milliseconds time) {
  run_until([] { return false; }, time);
}

bool Cluster::run_until(const std::function<bool()>& condition, std::chrono::milliseconds limit) {
  return simulation_->run_until(condition, limit);
}

void Cluster::partition(const std::vector<net::ReplicaId>& group) { simulation_->partition(group); }
void Cluster::heal() { simulation_->partition({}); }
void Cluster::lose_messages(unsigned percent) { simulation_->lose_messages(percent); }

}  // namespace raft::testing
