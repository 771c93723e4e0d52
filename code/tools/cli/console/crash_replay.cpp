#include "tools/cli/console/crash_replay.h"

#include <sys/stat.h>
#include <unistd.h>

#include "tools/cli/console/diagnosis_text.h"
#include "tools/cli/console/reader_program.h"
#include "tools/cli/files/trace_file.h"

namespace raft {
namespace {

// code/tools/learn/mine_reports.sh replaces the text once it has examined the stack.
RunFailure crash_at_end(const Trace& run) {
  const auto* stop = std::get_if<trace::Stopped>(&run.events.back().what);
  const bool loops = stop != nullptr && stop->why.ends_with("loop");
  return {.kind = RunFailure::Kind::crash,
          .event = run.events.size(),
          .label = loops ? "Endless loop" : "Your code crashed",
          .text = "Your code stopped here."};
}

}  // namespace

std::string save_crash_replay(const std::string& path, const Trace* trace) {
  if (path.empty() || trace == nullptr || trace->events.empty()) return "";
  const auto written = write_trace_file(path, *trace, {crash_at_end(*trace)});
  if (!written) return "There is no replay: " + written.error() + "\n";
  return "Replay up to that step: " + path + *written + "\n";
}

std::string report_difference_before_crash(const std::string& path, const Trace& trace,
                                           const std::optional<FirstDifference>& difference) {
  if (!difference) return "";
  std::string text = "\n" + difference_text(*difference, standard_output(ColourChoice::never));
  if (!path.ends_with(".html")) return text;
  const auto written = write_trace_file(path, trace, {crash_at_end(trace), difference});
  return written ? text : text + "The replay does not show this: " + written.error() + "\n";
}

void remove_old_replay(const std::string& path) {
  struct stat file = {};
  if (!reader_program() || ::lstat(path.c_str(), &file) != 0) return;
  if (S_ISREG(file.st_mode)) ::unlink(path.c_str());
}

}  // namespace raft
