#include "sim/scenario/differences.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "analysis/rendering/words.h"

namespace raft {

std::optional<LogIndex> parting(const Log& one, const Log& other) {
  const LogIndex both = std::min(one.last_index(), other.last_index());
  for (LogIndex i = std::max(one.start(), other.start()).next(); i <= both; i = i.next()) {
    if (one[i] != other[i]) return i;
  }
  if (one.last_index() == other.last_index()) return std::nullopt;
  return both.next();
}

std::string parting_text(const Stage& stage, ServerId one, ServerId other) {
  const Log &longer = *stage.view(one).log, &log = *stage.view(other).log;
  const auto first = parting(longer, log);
  if (!first) return "";
  const auto there = [&](const Log& in) {
    if (*first <= in.start()) return std::string("a snapshot");
    return in.contains(*first) ? entries_text(in.from(*first, 1)) : std::string("nothing");
  };
  return fmt::format("at #{}, the logs of {} and {} diverge: {} has {}, {} has {}",
                     to_string(*first), to_string(other), to_string(one), to_string(other),
                     there(log), to_string(one), there(longer));
}

std::vector<std::string> pairs_in(const Stage& stage, ServerId server) {
  const std::string contents = stage.store(server).contents();
  std::vector<std::string> pairs;
  for (std::size_t begin = 1; begin + 1 < contents.size();) {
    const std::size_t end = std::min(contents.find(", ", begin), contents.size() - 1);
    pairs.push_back(contents.substr(begin, end - begin));
    begin = end + 2;
  }
  return pairs;
}

std::string difference_text(const Stage& stage, ServerId one, ServerId other) {
  auto here = pairs_in(stage, one), there = pairs_in(stage, other);
  std::ranges::sort(here);
  std::ranges::sort(there);
  std::vector<std::string> different;
  std::ranges::set_symmetric_difference(here, there, std::back_inserter(different));
  if (different.empty()) return "";
  const std::string key = different[0].substr(0, different[0].find('='));
  return fmt::format("{} is {} on {} and {} on {}", key, stage.store(one).get(key), to_string(one),
                     stage.store(other).get(key), to_string(other));
}

}  // namespace raft
