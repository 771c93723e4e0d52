#pragma once
/// @file
/// A simulated cluster whose operator can exchange directories while a client writes, and the
/// checks of such a run. It runs the library's replicas or raftd's members.

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/member_sim/environment.h"
#include "sim/member_sim/plan.h"

namespace raft::replica_sim {

using member_sim::Directory;
using member_sim::Machine;
using member_sim::Millis;

/// What the simulated machines run.
enum class Program : std::uint8_t { replica, member };

/// The founders have just started when it is constructed.
class DirectoryRun {
 public:
  DirectoryRun(Program program, const member_sim::Plan& plan, member_sim::Report& report);

  member_sim::Environment& cluster() { return *cluster_; }
  const std::vector<Machine*>& machines() const { return cluster_->machines(); }

  /// Restarts the machine with `directory`, and keeps the one that it had.
  void start_with(Machine& machine, Directory directory);
  /// Restarts it with the directory that it had before the first of those calls.
  void start_with_own_directory(Machine& machine);
  /// Stops all machines, and gives them empty directories for good. Returns their old ones.
  std::vector<Directory> wipe_cluster();

  /// Lets a client write at random machines. Returns how many writes were acknowledged meanwhile.
  std::size_t write_for(Millis duration);
  /// Fails the run unless the machine soon acknowledges a write.
  void expect_write_at(Machine& machine);
  void fail(member_sim::Guarantee guarantee, const std::string& detail);

  /// Stops all machines. Checks that each acknowledged write is in a majority's directories, and
  /// that no directory has parts of two histories. Returns whether there is only one history.
  bool check_directories();

 private:
  struct Write {
    std::string marker;
    Millis sent_at;
    std::optional<Millis> acknowledged_at = {};
  };
  using Contents = std::set<const Write*>;  // the acknowledged writes in one directory

  void run_replicas(const member_sim::Plan& plan);
  void run_members(const member_sim::Plan& plan);
  const Write& write_at(Machine& machine);
  Contents contents_of(const storage::SimulatedDisk& disk, Machine& owner);
  void check_write(const Write& write, const std::vector<Contents>& directories);

  member_sim::Report& report_;
  Dice dice_;
  std::deque<Write> writes_;
  std::size_t first_write_ = 0;  // in the cluster that was founded last
  std::size_t acknowledged_ = 0;
  std::unique_ptr<member_sim::Environment> cluster_;
  // Writes a command that contains the marker, and calls the function if that succeeds.
  std::function<void(Machine&, const std::string& marker, std::function<void()>)> submit_;
  std::function<storage::LogOwner(Machine&)> owner_of_;
  std::map<const Machine*, Directory> own_directories_;  // while they are not in use
  std::multimap<const Machine*, Directory> wrong_directories_;
};

}  // namespace raft::replica_sim
