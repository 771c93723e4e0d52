// Any bytes as the files that members have recorded, which `raft judge` and `raft trace --merge`
// read: each is a trace or a sentence about its first mistake, and whatever they tell together, it
// can be put together, written and judged.
//
// Few inputs would get past the numbers of events and the times. So the input is read a second time
// as lines without them: an empty line ends a file, and what begins with a space happens in the
// same step as the line before.

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/invariants/judge.h"
#include "analysis/trace/json_lines.h"
#include "analysis/trace/merge.h"
#include "raft/core/ensure.h"

namespace {

using namespace raft;

void read(const std::vector<std::string>& files) {
  std::vector<Trace> traces;
  for (const std::string& file : files) {
    auto trace = from_json_lines(file);
    if (!trace) return ensure(!trace.error().text().empty(), "a sentence for a mistake");
    traces.push_back(*std::move(trace));
  }
  const Trace run = merged(traces);
  ensure(from_json_lines(to_json_lines(run)).has_value(), "a run that can be read again");
  const auto verdict = judge(run);
  ensure(verdict || !verdict.error().empty(), "a sentence for what cannot be judged");
}

std::vector<std::string> numbered(std::string_view lines) {
  const std::string header = to_json(TraceHeader{.node = {.name = "raftd"}}) + "\n";
  std::vector<std::string> files = {header};
  int number = 0;
  int time = 0;
  while (!lines.empty()) {
    const std::size_t end = std::min(lines.find('\n'), lines.size());
    const std::string_view line = lines.substr(0, end);
    lines.remove_prefix(std::min(end + 1, lines.size()));
    if (line.empty()) {
      if (files.size() == 4) break;
      files.push_back(header);
      number = time = 0;
      continue;
    }
    if (!line.starts_with(' ')) time += 1000;
    files.back() += fmt::format("{{\"seq\":{},\"t\":{},{}}}\n", ++number, time, line);
  }
  return files;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  read({std::string(input)});
  read(numbered(input));
  return 0;
}
