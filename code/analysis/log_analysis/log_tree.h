#pragma once
/// @file
/// Numbers the logs that a search considers, so that a set of logs is a set of bits.

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "analysis/log_analysis/drawing.h"

namespace raft::log_analysis {

/// A log's number in a LogTree. A more up-to-date log has a higher number, and 0 is the empty log.
using LogId = std::size_t;

/// A set of LogIds. std::bitset has no portable way to find its members.
class LogSet {
 public:
  static constexpr std::size_t capacity = 192;

  static LogSet of(LogId id) {
    LogSet set;
    set.words_[id / 64] = std::uint64_t{1} << (id % 64);
    return set;
  }

  bool contains(LogId id) const { return (words_[id / 64] >> (id % 64) & 1) != 0; }
  bool empty() const { return (words_[0] | words_[1] | words_[2]) == 0; }
  /// The lowest member that is at least `from`, or `capacity`.
  LogId next(LogId from) const {
    for (; from < capacity; from = (from / 64 + 1) * 64) {
      const std::uint64_t rest = words_[from / 64] >> (from % 64);
      if (rest != 0) return from + static_cast<LogId>(std::countr_zero(rest));
    }
    return capacity;
  }
  /// The set must not be empty.
  LogId highest() const {
    const std::size_t word = words_[2] != 0 ? 2 : words_[1] != 0 ? 1 : 0;
    return word * 64 + 63 - static_cast<LogId>(std::countl_zero(words_[word]));
  }
  const std::array<std::uint64_t, 3>& words() const { return words_; }

  LogSet operator|(const LogSet& b) const {
    return {words_[0] | b.words_[0], words_[1] | b.words_[1], words_[2] | b.words_[2]};
  }
  LogSet operator&(const LogSet& b) const {
    return {words_[0] & b.words_[0], words_[1] & b.words_[1], words_[2] & b.words_[2]};
  }
  LogSet operator-(const LogSet& b) const {
    return {words_[0] & ~b.words_[0], words_[1] & ~b.words_[1], words_[2] & ~b.words_[2]};
  }
  bool operator==(const LogSet&) const = default;

  LogSet() = default;

 private:
  LogSet(std::uint64_t a, std::uint64_t b, std::uint64_t c) : words_{a, b, c} {}

  std::array<std::uint64_t, 3> words_{};
};

static_assert(1 + max_servers * max_entries + max_last_term <= LogSet::capacity);

inline constexpr LogId no_log = LogSet::capacity;

/// Adds a value to a hash.
inline std::uint64_t mix(std::uint64_t hash, std::uint64_t value) {
  hash = (hash ^ value) * 0x9e3779b97f4a7c15;
  hash = (hash ^ hash >> 32) * 0xbf58476d1ce4e5b9;
  return hash ^ hash >> 29;
}

inline std::uint64_t mix(std::uint64_t hash, const LogSet& logs) {
  for (const std::uint64_t word : logs.words()) hash = mix(hash, word);
  return hash;
}

/// Every prefix of a drawing's logs, and for each term one more log, which ends in a *lost entry*:
/// one that its leader appended, but that no given log has kept. The search chooses what precedes
/// it.
class LogTree {
 public:
  /// What the drawing shows of a term's leader.
  struct Leader {
    bool is_drawn = false;  ///< some given log has an entry of this term
    LogId elected_with = 0;
    LogId ends_with = 0;
    LogId with_lost_entry = 0;
  };

  /// The drawing must have none of the faults that find_broken_property() reports.
  LogTree(const Drawing& drawing, Term last_term);

  const Leader& leader(Term term) const { return leaders_[term]; }
  /// Puts the lost entry of `term` after the log `parent`.
  LogId append_lost_entry(Term term, LogId parent);

  LogId id_of(const Log& drawn) const;
  Log log_of(LogId id) const;
  LogId parent(LogId id) const { return nodes_[id].parent; }
  /// This log and all its prefixes.
  const LogSet& prefixes(LogId id) const { return nodes_[id].prefixes; }
  /// The logs whose servers would vote for a candidate with this log.
  const LogSet& not_ahead_of(LogId id) const { return nodes_[id].not_ahead; }

  LogSet all_prefixes(LogSet logs) const {
    LogSet result;
    for (; !logs.empty(); logs = logs - result) result = result | prefixes(logs.highest());
    return result;
  }

  /// A follower keeps its log, or takes a prefix of the leader's that it does not have yet.
  LogSet after_replication(const LogSet& logs, LogId leader) const {
    LogSet in_all = prefixes(leader);
    for (LogId id = logs.next(0); id != no_log; id = logs.next(id + 1)) {
      in_all = in_all & prefixes(id);
      if (in_all == LogSet::of(0)) break;
    }
    return logs | (prefixes(leader) - in_all);
  }

  /// One of `candidates` that is `log`, or that a leader can turn into it.
  LogId previous_log(LogId log, const LogSet& candidates) const {
    if (candidates.contains(log)) return log;
    LogId id = candidates.next(0);
    while (prefixes(id).contains(log)) id = candidates.next(id + 1);
    return id;
  }

  /// Adds to a hash what precedes each lost entry in these logs, which their numbers do not show.
  std::uint64_t mix_lost_entries(std::uint64_t hash, const LogSet& logs) const {
    const LogSet lost = all_prefixes(logs & lost_entries_) & lost_entries_;
    for (LogId id = lost.next(0); id != no_log; id = lost.next(id + 1)) {
      hash = mix(hash, parent(id));
    }
    return hash;
  }

 private:
  struct Node {
    Term term = 0;
    LogId parent = 0;
    LogSet prefixes;
    LogSet not_ahead;
  };

  LogId add(Term term, LogId parent);

  std::vector<Node> nodes_;
  std::vector<Leader> leaders_;
  LogSet lost_entries_;
};

}  // namespace raft::log_analysis
