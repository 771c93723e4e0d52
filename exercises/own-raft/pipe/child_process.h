#pragma once
/// @file
/// Runs a shell command with pipes for its standard streams, and leaves none of its processes
/// behind, however this program ends. On macOS, a process that leaves the command's process group
/// survives.

#include <sys/types.h>

#include <string>

#include "process_tree.h"

namespace raft {

/// The command runs under a supervisor process, which kills all its descendants as soon as this
/// object is destroyed or this program dies.
class ChildProcess {
 public:
  /// Throws std::system_error if the system has no process or pipe to spare.
  explicit ChildProcess(const std::string& command);
  ~ChildProcess();
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;

  /// This end of each pipe. None of them blocks, and a write never raises SIGPIPE.
  int input() const { return input_.write; }
  int output() const { return output_.read; }
  int errors() const { return errors_.read; }
  /// Delivers the command's wait status, an int, once it has ended.
  int status() const { return status_.read; }

  /// Of the command and its descendants.
  Usage usage() const;

 private:
  struct Pipe {
    Pipe();
    ~Pipe();
    Pipe(const Pipe&) = delete;
    Pipe& operator=(const Pipe&) = delete;
    int read = -1;
    int write = -1;
  };

  Pipe input_, output_, errors_, status_;
  Pipe lifeline_;  // the supervisor waits for its end
  pid_t supervisor_ = -1;
};

}  // namespace raft
