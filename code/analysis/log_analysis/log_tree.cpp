#include "analysis/log_analysis/log_tree.h"

#include <algorithm>

namespace raft::log_analysis {

LogTree::LogTree(const Drawing& drawing, Term last_term) : leaders_(last_term + 1) {
  nodes_.push_back({.prefixes = LogSet::of(0), .not_ahead = LogSet::of(0)});
  for (Term term = 1; term <= last_term; ++term) {
    const Log whole = leader_log(drawing, term);
    const Log start = before_term(whole, term);
    Leader& leader = leaders_[term];
    leader.is_drawn = !whole.empty();
    leader.elected_with = leader.ends_with = id_of(start);
    for (std::size_t i = start.size(); i < whole.size(); ++i) {
      leader.ends_with = add(term, leader.ends_with);
    }
    leader.with_lost_entry = add(term, leader.ends_with);
    lost_entries_ = lost_entries_ | LogSet::of(leader.with_lost_entry);
  }
}

LogId LogTree::add(Term term, LogId parent) {
  const LogSet self = LogSet::of(nodes_.size());
  nodes_.push_back({term, parent, prefixes(parent) | self, nodes_.back().not_ahead | self});
  return nodes_.size() - 1;
}

LogId LogTree::append_lost_entry(Term term, LogId parent) {
  const LogId id = leaders_[term].with_lost_entry;
  nodes_[id].parent = parent;
  nodes_[id].prefixes = prefixes(parent) | LogSet::of(id);
  return id;
}

LogId LogTree::id_of(const Log& drawn) const {
  if (drawn.empty()) return 0;
  // A term's logs have consecutive numbers.
  const Term term = drawn.back();
  LogId first = 0;
  while (nodes_[first].term != term) ++first;
  return first + static_cast<LogId>(std::ranges::count(drawn, term)) - 1;
}

Log LogTree::log_of(LogId id) const {
  Log log;
  for (; id != 0; id = parent(id)) log.push_back(nodes_[id].term);
  std::ranges::reverse(log);
  return log;
}

}  // namespace raft::log_analysis
