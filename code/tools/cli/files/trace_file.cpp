#include "tools/cli/files/trace_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/rendering/detail.h"
#include "analysis/rendering/svg.h"
#include "analysis/rendering/transcript.h"
#include "analysis/trace/json_lines.h"
#include "sim/simulation/step_scope.h"
#include "tools/cli/console/reader_program.h"
#include "tools/cli/files/whole_file.h"
#include "web/player/player_page.h"

namespace raft {

std::expected<void, std::string> check_trace_file(const std::string& path) {
  if (path.ends_with(".html") && player_template().empty()) {
    return std::unexpected(player_page({}).error());
  }
  for (const char* suffix : {".html", ".svg", ".jsonl", ".txt"}) {
    if (path.ends_with(suffix) && path != suffix) return {};
  }
  return std::unexpected(fmt::format(
      "unknown trace format for '{}'; end the name with .html, .svg, .jsonl or .txt", path));
}

std::expected<void, std::string> prepare_trace_file(const std::string& path) {
  if (path.ends_with(".html")) record_steps = true;
  return check_trace_file(path);
}

namespace {

std::vector<std::size_t> differing_steps(const Diagnosis& diagnosis) {
  if (!diagnosis.difference) return {};
  std::vector<std::size_t> steps = {diagnosis.difference->step};
  for (const FirstDifference& other : diagnosis.difference->others) steps.push_back(other.step);
  return steps;
}

std::expected<std::string, std::string> write_in_format(const std::string& path, const Trace& trace,
                                                        const Diagnosis& diagnosis) {
  constexpr std::size_t most_drawn = 1000;
  if (const auto checked = check_trace_file(path); !checked) {
    return std::unexpected(checked.error());
  }
  std::string left_out;
  std::expected<void, std::string> written;
  if (path.ends_with(".jsonl")) {
    written = write_file(path, to_json_lines(trace));
  } else if (path.ends_with(".html")) {
    const auto page = player_page(trace, diagnosis_json(diagnosis), differing_steps(diagnosis));
    written = page ? write_file(path, *page) : std::unexpected(page.error());
  } else if (path.ends_with(".txt")) {
    written = write_file(path, transcript(trace));
  } else if (trace.events.size() <= most_drawn) {
    written = write_file(path, svg(trace));
  } else {
    written = write_file(path, svg(trace, {.detail = Detail::milestones}));
    left_out = fmt::format(" (milestones only; .html has all {} events)", trace.events.size());
  }
  if (!written) return std::unexpected(written.error());
  return left_out;
}

}  // namespace

std::expected<std::string, std::string> write_trace_file(const std::string& path,
                                                         const Trace& trace,
                                                         const Diagnosis& diagnosis) {
  if (!runs_reader_program(trace.header.node)) return write_in_format(path, trace, diagnosis);
  Trace labeled = trace;
  labeled.header.title += trace.header.title.empty() ? "Your code" : " (your code)";
  Diagnosis shown = diagnosis;
  if (shown.difference) add_idle_ticks(labeled, *shown.difference);
  return write_in_format(path, labeled, shown);
}

}  // namespace raft
