#include "analysis/log_analysis/wording.h"

#include <fmt/format.h>

#include <map>

namespace raft::log_analysis {
namespace {

std::string spaced_terms(const Log& log) {
  std::string text;
  for (const Term term : log) {
    if (!text.empty()) text += ' ';
    text += term == hole ? "_" : std::to_string(term);
  }
  return text;
}

std::string narrate_replication(const Drawing& drawing, const Leadership& step) {
  std::map<std::size_t, std::vector<Server>, std::greater<>> by_length;
  std::size_t receivers = 0;
  std::vector<Server> overwritten;
  for (Server server = 0; server < drawing.size(); ++server) {
    if (server == step.leader || step.after[server] == step.before[server]) continue;
    ++receivers;
    by_length[step.after[server].size()].push_back(server);
    if (!starts_with(step.after[server], step.before[server])) overwritten.push_back(server);
  }
  if (by_length.empty()) return "It replicates nothing.";
  std::vector<std::string> parts;
  for (const auto& [length, servers] : by_length) {
    parts.push_back(fmt::format("up to index {} to {}", length, names_of(drawing, servers)));
  }
  std::string text = "It replicates its log " + parts.front();
  for (std::size_t i = 1; i < parts.size(); ++i) {
    text += (i + 1 == parts.size() ? ", and " : ", ") + parts[i];
  }
  if (overwritten.empty()) return text + ".";
  if (overwritten.size() == receivers) return text + ", which overwrites entries there.";
  return fmt::format("{}, which overwrites entries on {}.", text, names_of(drawing, overwritten));
}

}  // namespace

std::string listed(const std::vector<std::string>& words, const std::string& conjunction) {
  std::string text;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (i > 0) text += i + 1 == words.size() ? " " + conjunction + " " : ", ";
    text += words[i];
  }
  return text;
}

std::string names_of(const Drawing& drawing, const std::vector<Server>& servers) {
  std::vector<std::string> names;
  for (const Server server : servers) names.push_back(drawing.names[server]);
  return listed(names);
}

std::string numbered(const std::string& one, const std::string& many,
                     const std::vector<std::size_t>& numbers) {
  std::vector<std::string> parts;
  for (std::size_t first = 0; first < numbers.size();) {
    std::size_t last = first;
    while (last + 1 < numbers.size() && numbers[last + 1] == numbers[last] + 1) ++last;
    if (last - first < 2) last = first;
    parts.push_back(last == first ? std::to_string(numbers[first])
                                  : fmt::format("{} to {}", numbers[first], numbers[last]));
    first = last + 1;
  }
  return (numbers.size() == 1 ? one : many) + " " + listed(parts);
}

std::string entry_range(std::size_t first, std::size_t last) {
  if (first == last) return fmt::format("the entry at index {}", first);
  return fmt::format("the entries at indexes {} {} {}", first, last == first + 1 ? "and" : "to",
                     last);
}

std::string log_text(const Log& log) {
  return log.empty() ? "an empty log" : "[" + spaced_terms(log) + "]";
}

std::string capitalized(std::string text) {
  if (!text.empty() && text[0] >= 'a' && text[0] <= 'z')
    text[0] = static_cast<char>(text[0] - 'a' + 'A');
  return text;
}

std::string one_line(const Drawing& drawing) {
  std::string text;
  for (const auto& log : drawing.logs) {
    if (!text.empty()) text += " / ";
    if (!log) {
      text += '?';
    } else {
      text += log->empty() ? "-" : spaced_terms(*log);
    }
  }
  return text;
}

std::string narrate(const Drawing& drawing, const Leadership& step) {
  const std::size_t count = step.appended();
  const std::string appended = count == 1 ? "1 entry" : fmt::format("{} entries", count);
  return fmt::format("Term {}: {} wins with {} from {}, and appends {}. {}", step.term,
                     drawing.names[step.leader], step.voters.size() == 1 ? "a vote" : "votes",
                     names_of(drawing, step.voters), count == 0 ? "nothing" : appended,
                     narrate_replication(drawing, step));
}

}  // namespace raft::log_analysis
