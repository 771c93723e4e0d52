#pragma once
/// @file
/// A member that can be reached: its thread, and the ports at which clients and other members call.

#include <expected>
#include <functional>
#include <memory>
#include <string>

#include "raftd/app/options.h"
#include "raftd/base/tasks.h"

namespace raft::service {

class Runtime;

/// Why a member has stopped.
struct Stopped {
  std::string why;
  bool for_good = false;  ///< a restart will not help
};

class Process {
 public:
  /// @param failed  is called, on any thread, when the member cannot go on. The process is still to
  ///                be stopped
  /// @return or why it cannot run, and what to do about it
  static std::expected<std::unique_ptr<Process>, std::string> start(
      const Options& options, std::function<void(const Stopped&)> failed);
  /// Stops in order: hands over the office, answers whoever waits, and closes the ports.
  ~Process();

 private:
  class Ports;

  Process();
  void hand_over();

  std::unique_ptr<Runtime> runtime_;
  std::unique_ptr<Ports> ports_;
  Clock::duration hand_over_within_ = {};
};

}  // namespace raft::service
