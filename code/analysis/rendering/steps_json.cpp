#include "analysis/rendering/steps_json.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string_view>
#include <vector>

#include "analysis/rendering/step_summary.h"

namespace raft {
namespace {

// Every text here has passed through readable() or is a name, so it has no control characters.
std::string json_literal(std::string_view text) {
  std::string literal = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') literal += '\\';
    literal += c;
  }
  return literal += '"';
}

[[gnu::noinline]] void append_element(std::string& list, std::string_view element) {
  list.append(list.empty() ? "" : ",").append(element);
}

std::string value_json(std::string_view name, std::string_view value) {
  return fmt::format("[{},{}]", json_literal(name), json_literal(value));
}

// The timeout is a text, like every variable: a reader's program may give it another type.
std::string timer_json(const RecordedStep& step) {
  for (const auto& [name, value] : step.variables) {
    if (std::string_view(name) != "election_timeout") continue;
    return fmt::format("[{},{}]", step.ticks, json_literal(value));
  }
  return "null";
}

// The elements of a JSON array or object, without duplicates.
class UniqueElements {
 public:
  // Returns the element's position, as JSON.
  const std::string& add(const std::string& element) {
    std::string& position = positions_[element];
    if (position.empty()) {
      position = std::to_string(positions_.size() - 1);
      append_element(text_, element);
    }
    return position;
  }
  const std::string& text() const { return text_; }

 private:
  std::map<std::string, std::string> positions_;
  std::string text_;
};

class StepsWriter {
 public:
  void add_step(const Trace& trace, std::size_t position,
                const std::vector<std::uint64_t>& events) {
    std::string numbers;
    for (const std::uint64_t event : events) append_element(numbers, std::to_string(event));
    append_element(steps_, fmt::format("[[{}],{}]", numbers, add_contents(trace, position)));
    append_element(timers_, timer_json(*trace.steps[position]));
    ++step_count_;
  }

  void add_silent_step(const Trace& trace, std::size_t position) {
    const RecordedStep& step = *trace.steps[position];
    const std::string contents = add_contents(trace, position);
    append_element(silent_, fmt::format(R"([{},{},"{}",{},{}])", position, step_count_,
                                        to_string(step.server), step.at.count(), contents));
  }

  std::string text() const {
    std::string files;
    for (const SourceFile& file : files_) {
      append_element(files,
                     fmt::format(R"({{"name":{},"path":{},"lines":{{{}}}}})",
                                 json_literal(printable_code(file.name)),
                                 json_literal(printable_code(file.path)), file.lines.text()));
    }
    return fmt::format(R"({{"files":[{}],"functions":[{}],"paths":[{}],"inputs":[{}],)"
                       R"("values":[{}],"states":[{}],"steps":[{}],"timers":[{}]{}}})",
                       files, functions_.text(), paths_.text(), inputs_.text(), values_.text(),
                       states_.text(), steps_, timers_,
                       silent_.empty() ? "" : fmt::format(R"(,"silent":[{}])", silent_));
  }

 private:
  struct SourceFile {
    std::string_view name;
    std::string_view path;
    UniqueElements lines = {};
  };
  struct ListedPath {
    std::vector<bool> read;
    std::string position;
  };

  // Returns "input,state,path".
  std::string add_contents(const Trace& trace, std::size_t position) {
    const RecordedStep& step = *trace.steps[position];
    const ListedPath& path = add_path(step);
    const std::string& input = add_input(step);
    const std::string& state = add_state(shown_variables(trace, position, path.read));
    return fmt::format("{},{},{}", input, state, path.position);
  }

  const std::string& add_input(const RecordedStep& step) {
    std::string fields;
    for (const auto& [name, value] : step.fields) {
      append_element(fields, values_.add(value_json(name, value)));
    }
    return inputs_.add(fmt::format("[{},[{}]]", json_literal(step_heading(step)), fields));
  }

  const std::string& add_state(const std::vector<ShownVariable>& variables) {
    std::string state;
    for (const auto& [name, before, after] : variables) {
      std::string value = value_json(name, before);
      if (before != after) value.insert(value.size() - 1, json_literal(after).insert(0, ","));
      append_element(state, values_.add(value));
    }
    return states_.add(fmt::format("[{}]", state));
  }

  const ListedPath& add_path(const RecordedStep& step) {
    ListedPath& listed = listed_[step.path.get()];
    if (!listed.position.empty()) return listed;
    const CodeListing listing = list_code(*step.path);
    listed.read = variables_read(step, listing);
    std::string functions;
    for (const ListedFunction& one : listing) append_element(functions, add_function(one));
    listed.position = paths_.add(fmt::format("[{}]", functions));
    return listed;
  }

  const std::string& add_function(const ListedFunction& function) {
    const marks::Function& source = *function.source;
    std::size_t file = 0;
    while (file < files_.size() && files_[file].path != source.path) ++file;
    if (file == files_.size()) files_.push_back({file_name_of(source), source.path});

    std::string states;
    std::string labels;
    for (const ListedLine& line : function.lines) {
      const std::string key = fmt::format(R"("{}":)", source.line + states.size());
      states += static_cast<char>(line.state);
      if (line.state == LineState::hidden) continue;
      files_[file].lines.add(key + json_literal(printable_code(line.text)));
      if (!line.label.empty()) append_element(labels, key + json_literal(line.label));
    }
    return functions_.add(
        fmt::format(R"({{"name":{},"file":{},"line":{},"marks":"{}","labels":{{{}}}{}}})",
                    json_literal(source.name), file, source.line, states, labels,
                    function.folded ? R"(,"folded":true)" : ""));
  }

  std::vector<SourceFile> files_;
  std::map<const CodePath*, ListedPath> listed_;
  UniqueElements functions_;
  UniqueElements paths_;
  UniqueElements inputs_;
  UniqueElements values_;
  UniqueElements states_;
  std::string steps_;
  std::size_t step_count_ = 0;
  std::string timers_;
  std::string silent_;
};

}  // namespace

std::string steps_json(const Trace& trace, std::uint64_t event,
                       std::span<const std::size_t> required) {
  if (trace.steps.empty()) return "null";
  const auto events = events_by_step(trace);
  StepsWriter writer;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const bool wanted = event == 0 ? !events[i].empty() : std::ranges::count(events[i], event) > 0;
    if (wanted) writer.add_step(trace, i, events[i]);
    if (events[i].empty() && std::ranges::count(required, i) > 0) writer.add_silent_step(trace, i);
  }
  return writer.text();
}

}  // namespace raft
