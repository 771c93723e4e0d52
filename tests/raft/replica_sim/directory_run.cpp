#include "raft/replica_sim/directory_run.h"

#include <algorithm>
#include <cstddef>
#include <ranges>
#include <utility>

#include "raft/replica_sim/simulated_replicas.h"
#include "raft/storage/saved_state.h"
#include "sim/member_sim/simulated_cluster.h"

namespace raft::replica_sim {

DirectoryRun::DirectoryRun(Program program, const member_sim::Plan& plan,
                           member_sim::Report& report)
    : report_(report), dice_(plan.seed) {
  if (program == Program::replica) {
    run_replicas(plan);
  } else {
    run_members(plan);
  }
}

void DirectoryRun::run_replicas(const member_sim::Plan& plan) {
  auto created = std::make_unique<SimulatedReplicas>(plan.cluster, report_);
  SimulatedReplicas& cluster = *created;
  cluster_ = std::move(created);
  cluster.turn_ended = [](const Replica&, const net::Members&) {};
  submit_ = [&cluster](Machine& at, const std::string& marker, const auto& acknowledged) {
    cluster.submit(*cluster.find(at.id), {.bytes = marker + " k0=0"},
                   [acknowledged](const net::Result& result) {
                     if (result) acknowledged();
                   });
  };
  owner_of_ = [](Machine& machine) { return storage::LogOwner{first_cluster, machine.id}; };
}

void DirectoryRun::run_members(const member_sim::Plan& plan) {
  auto created = std::make_unique<member_sim::SimulatedCluster>(plan.cluster, report_);
  member_sim::SimulatedCluster& cluster = *created;
  cluster_ = std::move(created);
  submit_ = [&cluster](Machine& at, const std::string& marker, const auto& acknowledged) {
    cluster.input(*cluster.find(at.id), [marker, acknowledged](member::Member& member) {
      member.submit(member::WriteRequest{store::Put{.key = marker, .value = marker}}, {},
                    [acknowledged](const member::Response& response) {
                      if (response.result) acknowledged();
                    });
    });
  };
  owner_of_ = [&cluster](Machine& machine) {
    return storage::LogOwner{cluster.find(machine.id)->settings.book.cluster(), machine.id};
  };
}

// ---- the operator

void DirectoryRun::start_with(Machine& machine, Directory directory) {
  cluster_->swap_directory(machine, directory);
  if (own_directories_.contains(&machine)) {
    wrong_directories_.emplace(&machine, std::move(directory));
  } else {
    own_directories_.emplace(&machine, std::move(directory));
  }
  cluster_->start(machine);
}

void DirectoryRun::start_with_own_directory(Machine& machine) {
  if (auto own = own_directories_.extract(&machine)) {
    cluster_->note("restart {} with its own directory", machine.name);
    cluster_->swap_directory(machine, own.mapped());
    wrong_directories_.emplace(&machine, std::move(own.mapped()));
  }
  cluster_->start(machine);
}

std::vector<Directory> DirectoryRun::wipe_cluster() {
  std::vector<Directory> old;
  for (Machine* const machine : machines()) cluster_->swap_directory(*machine, old.emplace_back());
  first_write_ = writes_.size();
  return old;
}

// ---- the client

const DirectoryRun::Write& DirectoryRun::write_at(Machine& machine) {
  Write& write = writes_.emplace_back(fmt::format("<{}>", writes_.size()), cluster_->now());
  if (!machine.running) return write;
  submit_(machine, write.marker, [this, &write] {
    write.acknowledged_at = cluster_->now();
    ++acknowledged_;
  });
  return write;
}

std::size_t DirectoryRun::write_for(Millis duration) {
  const std::size_t before = acknowledged_;
  for (const Millis end = cluster_->now() + duration; cluster_->now() < end && !report_.failure;) {
    write_at(cluster_->any_machine(dice_));
    cluster_->run_to(std::min(end, cluster_->now() + member_sim::any_millis(dice_, 50, 300)));
  }
  return acknowledged_ - before;
}

void DirectoryRun::expect_write_at(Machine& machine) {
  for (int attempt = 0; attempt < 100 && !report_.failure; ++attempt) {
    const Write& write = write_at(machine);
    cluster_->run_to(cluster_->now() + Millis(200));
    if (write.acknowledged_at) return;
  }
  fail(Guarantee::recovery, machine.name + " acknowledges no write.");
}

// ---- the checks

void DirectoryRun::fail(Guarantee guarantee, const std::string& detail) {
  report_.fail(cluster_->now(), guarantee, detail);
}

DirectoryRun::Contents DirectoryRun::contents_of(const storage::SimulatedDisk& disk,
                                                 Machine& owner) {
  std::string bytes;
  const Saved saved = storage::read_saved_state(disk, owner_of_(owner), [&](auto piece) {
                        bytes += piece;
                      }).value();
  for (const Entry& entry : saved.log.entries()) bytes += entry.command.bytes();
  Contents contents;
  for (const Write& write : writes_ | std::views::drop(first_write_)) {
    if (write.acknowledged_at && bytes.contains(write.marker)) contents.insert(&write);
  }
  return contents;
}

bool DirectoryRun::check_directories() {
  std::vector<Contents> directories;
  for (Machine* const machine : machines()) {
    cluster_->crash(*machine, /*power_failure=*/false);
    directories.push_back(contents_of(machine->disk, *machine));
    const auto add = [&](const auto& unused) {
      const auto [first, last] = unused.equal_range(machine);
      for (const auto& [owner, directory] : std::ranges::subrange(first, last)) {
        directories.push_back(contents_of(directory.disk, *machine));
      }
    };
    add(own_directories_);
    add(wrong_directories_);
  }
  std::size_t acknowledged = 0;
  for (const Write& write : writes_ | std::views::drop(first_write_)) {
    if (!write.acknowledged_at) continue;
    ++acknowledged;
    check_write(write, directories);
  }
  return std::ranges::max(directories, {}, &Contents::size).size() == acknowledged;
}

// All directories that have a write must agree on the writes that preceded it.
void DirectoryRun::check_write(const Write& write, const std::vector<Contents>& directories) {
  const auto precedes = [&](const Write* other) { return other->acknowledged_at < write.sent_at; };
  std::set<Contents> pasts;
  std::size_t copies = 0;
  for (const Contents& directory : directories) {
    if (!directory.contains(&write)) continue;
    ++copies;
    auto past = directory | std::views::filter(precedes);
    pasts.emplace(past.begin(), past.end());
  }
  if (2 * copies <= machines().size()) {
    fail(Guarantee::exactly_once,
         fmt::format("The acknowledged write {} has {} copies.", write.marker, copies));
  } else if (pasts.size() > 1) {
    fail(Guarantee::identical_state,
         fmt::format("The write {} is in two histories.", write.marker));
  }
}

}  // namespace raft::replica_sim
