// Separate from trace_file.cpp, so that raft-demo can write traces without compiling their parser.

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/trace/json_lines.h"
#include "analysis/trace/merge.h"
#include "tools/cli/files/trace_file.h"
#include "tools/cli/files/whole_file.h"

namespace raft {

static std::expected<Trace, std::string> trace_in(std::string_view bytes, const std::string& path) {
  auto trace = from_json_lines(bytes);
  if (trace) return *std::move(trace);
  trace.error().file = path;
  return std::unexpected(trace.error().text());
}

std::expected<Trace, std::string> read_trace_file(const std::string& path) {
  const auto bytes = read_file(path, trace_limit);
  if (!bytes) return std::unexpected("raft: " + bytes.error());
  return trace_in(*bytes, path);
}

std::expected<Trace, std::string> read_merged(const std::vector<std::string>& paths) {
  std::vector<Trace> traces;
  for (const std::string& path : paths) {
    const auto bytes = read_file(path, trace_limit);
    if (!bytes) return std::unexpected("raft: " + bytes.error());
    auto trace = trace_in(std::string_view(*bytes).substr(0, bytes->rfind('\n') + 1), path);
    if (!trace) return std::unexpected(trace.error());
    traces.push_back(*std::move(trace));
  }
  return merged(traces);
}

}  // namespace raft
