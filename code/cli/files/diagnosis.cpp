#include "cli/files/diagnosis.h"

#include <fmt/format.h>

#include <array>
#include <string_view>
#include <utility>

#include "text/readable.h"

namespace raft {
namespace {

std::string json_string(std::string_view text) {
  std::string literal = "\"";
  for (const char c : readable(text)) {
    if (c == '"' || c == '\\') literal += '\\';
    literal += c;
  }
  return literal += '"';
}

std::string json_array(const auto& elements, const auto& to_json) {
  std::string text = "[";
  for (const auto& element : elements) text.append(text == "[" ? "" : ",").append(to_json(element));
  return text += ']';
}

std::string changed_line_json(const ChangedLine& line) {
  return fmt::format(R"({{"path":{},"line":{},"missing":{}}})", json_string(line.path), line.number,
                     line.missing);
}

std::string run_failure_json(const RunFailure& failure) {
  constexpr std::array kinds = {"stall", "expectation", "crash"};
  return fmt::format(R"({{"kind":"{}","event":{},"label":{},"text":{},"advice":{}}})",
                     kinds.at(std::to_underlying(failure.kind)), failure.event,
                     json_string(failure.label), json_string(failure.text),
                     json_string(failure.advice));
}

std::string difference_json(const FirstDifference& difference) {
  constexpr std::array kinds = {"behavior", "timer", "input"};
  return fmt::format(
      R"({{"kind":"{}","event":{},"text":{},"yours":{},"books":{},"note":{},"lines":{}}})",
      kinds.at(std::to_underlying(difference.kind)), difference.event, json_string(difference.text),
      json_array(difference.yours, json_string), json_array(difference.books, json_string),
      json_string(difference.note), json_array(difference.lines, changed_line_json));
}

}  // namespace

std::string diagnosis_json(const Diagnosis& diagnosis) {
  const auto& [failure, difference] = diagnosis;
  if (!failure && !difference) return "null";
  return fmt::format(R"({{"failure":{},"difference":{}}})",
                     failure ? run_failure_json(*failure) : "null",
                     difference ? difference_json(*difference) : "null");
}

}  // namespace raft
