#include "sim/tutor/event_condition.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "analysis/rendering/words.h"
#include "analysis/text/counted.h"
#include "analysis/trace/json_lines.h"

namespace raft::tutor {
namespace {

using Json = nlohmann::ordered_json;

bool value_matches(const Json& value, const Json& wanted) {
  if (wanted.is_array() && value.is_array()) {
    return std::all_of(wanted.begin(), wanted.end(), [&](const Json& one) {
      return std::any_of(value.begin(), value.end(),
                         [&](const Json& element) { return value_matches(element, one); });
    });
  }
  if (wanted.is_array()) return std::find(wanted.begin(), wanted.end(), value) != wanted.end();
  if (!wanted.is_object()) return value == wanted;
  if (value.is_number()) {
    return !(wanted.contains("min") && value < wanted["min"]) &&
           !(wanted.contains("max") && wanted["max"] < value);
  }
  for (auto field = wanted.begin(); field != wanted.end(); ++field) {
    if (!value.contains(field.key()) || !value_matches(value[field.key()], *field)) return false;
  }
  return true;
}

// An empty pattern matches no event.
bool is_like(const TraceEvent& event, const EventPattern& pattern) {
  if (pattern.empty()) return false;
  for (const auto& [name, value] : pattern) {  // rules out most events without serializing them
    if (name == "kind" && !value.contains(kind_name(event.what))) return false;
  }
  const Json line = Json::parse(to_json(event));
  return std::ranges::all_of(pattern, [&](const auto& field) {
    return line.contains(field.first) &&
           value_matches(line[field.first], Json::parse(field.second));
  });
}

struct EventMatches {
  std::size_t count = 0;
  ServerSet servers = {};
  const TraceEvent* first = nullptr;
  const TraceEvent* uncounted = nullptr;  // a match before `after`, or after `until`
};

EventMatches find_matches(const Trace& trace, const Condition& condition) {
  EventMatches matches;
  bool counting = condition.after.empty();
  for (const TraceEvent& event : trace.events) {
    const bool is_match = is_like(event, condition.fields) && !is_like(event, condition.except);
    if (is_match && counting) {
      ++matches.count;
      if (!matches.first) matches.first = &event;
      if (event.server) matches.servers.add(*event.server);
    } else if (is_match) {
      matches.uncounted = &event;
    }
    counting = counting ? !is_like(event, condition.until) : is_like(event, condition.after);
  }
  return matches;
}

bool meets_condition(const EventMatches& matches, const Condition& condition) {
  const bool enough_servers = matches.servers.size() >= condition.on;
  if (condition.times > 0) return matches.count >= condition.times && enough_servers;
  return condition.on == 0 ? matches.count == 0 : !enough_servers;
}

std::string describe_event(const Trace& trace, const TraceEvent& event) {
  return fmt::format("at {} ms, {}", milliseconds(event.at),
                     sentence(event, trace::Flights(trace)));
}

// The servers on which the event happens, if the condition names another one.
ServerSet other_matching_servers(const Trace& trace, Condition condition) {
  std::erase_if(condition.fields, [](const auto& field) { return field.first == "server"; });
  return find_matches(trace, condition).servers;
}

}  // namespace

std::optional<std::string> event_mismatch(const Trace& trace, const Condition& condition) {
  const EventMatches matches = find_matches(trace, condition);
  if (meets_condition(matches, condition)) return std::nullopt;
  const std::string servers = to_string(matches.servers);
  if (matches.first && condition.times == 0) {
    std::string first = describe_event(trace, *matches.first);
    if (condition.on == 0) return first;
    return fmt::format("{} ({}); for example, {}", counted(matches.servers.size(), "server"),
                       servers, first);
  }
  if (matches.first && matches.count >= condition.times) return "this happens only on " + servers;
  if (matches.first) {
    return fmt::format("this happens only {}, on {}", counted(matches.count, "time"), servers);
  }
  if (matches.uncounted) {
    return "this happens too early or too late: " + describe_event(trace, *matches.uncounted);
  }
  const ServerSet others = other_matching_servers(trace, condition);
  return others.empty() ? "this never happens" : "this happens only on " + to_string(others);
}

}  // namespace raft::tutor
