// The functions of the page's WebAssembly module. The caller writes a drawing into the memory from
// logs_input(). Each other function returns the length of its result, which is at logs_output().

#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>

#include "analysis/log_analysis/parser.h"
#include "analysis/log_analysis/practice.h"
#include "analysis/log_analysis/report.h"

#define RAFT_EXPORT(name) extern "C" __attribute__((export_name(#name))) auto name

namespace {

using namespace raft::log_analysis;

std::string input;
std::string output;

std::size_t respond(std::string text) {
  output = std::move(text);
  return output.size();
}

std::size_t reject(const std::string& error) {
  return respond(nlohmann::json{{"error", error}}.dump());
}

std::size_t answer(const Drawing& drawing, std::optional<Term> last_term) {
  const auto analysis = analyze(drawing, last_term);
  return analysis ? respond(report_json(*analysis)) : reject(analysis.error());
}

}  // namespace

RAFT_EXPORT(logs_input)(std::size_t length)->char* {
  input.resize(length);
  return input.data();
}

RAFT_EXPORT(logs_output)()->const char* { return output.data(); }

// A negative term asks for the default.
RAFT_EXPORT(logs_analyze)(std::int32_t last_term)->std::size_t {
  const auto drawing = parse_drawing(input);
  if (!drawing) return reject(drawing.error());
  return answer(*drawing, last_term < 0 ? std::nullopt : std::optional(Term(last_term)));
}

// The answer to the first drawing of the sheet with this seed.
RAFT_EXPORT(logs_practice)(std::uint32_t seed)->std::size_t {
  const Drawing drawing = practice_drawings(seed, 1).front();
  return answer(drawing, drawing.highest_term());
}
