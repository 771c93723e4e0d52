#pragma once
/// @file
/// Lets a command save its run if the reader's code crashes or hangs (cli/mine/crash_report.h).

#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "analysis/trace/event.h"
#include "tools/cli/files/diagnosis.h"

namespace raft {

/// Registers a handler for its lifetime. Only the main thread may make one.
class CrashReplay {
 public:
  /// Runs in the crashing thread, and returns lines that tell the reader how to see the run. The
  /// trace is null if the crash was outside a step, and has no events if the run is not recorded.
  using Handler = std::function<std::string(const Trace* trace)>;
  static inline const Handler* current = nullptr;

  explicit CrashReplay(Handler handler) : handler_(std::move(handler)) { current = &handler_; }
  CrashReplay(const CrashReplay&) = delete;
  CrashReplay& operator=(const CrashReplay&) = delete;
  ~CrashReplay() { current = outer_; }

 private:
  Handler handler_;
  const Handler* outer_ = current;
};

/// Writes a crashed run, and returns a line that names the file or the error. Returns "" if there
/// is no path or no recorded run.
std::string save_crash_replay(const std::string& path, const Trace* trace);

/// Returns the difference as text, and adds it to the replay at `path`, if there is one. Save the
/// replay before comparing, since the comparison can fail on a corrupt heap.
std::string report_difference_before_crash(const std::string& path, const Trace& trace,
                                           const std::optional<FirstDifference>& difference);

/// With --mine, removes the file that a run is about to replace, so that it cannot pass for the
/// replay of a run that crashed.
void remove_old_replay(const std::string& path);

}  // namespace raft
