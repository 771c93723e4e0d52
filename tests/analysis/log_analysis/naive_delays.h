#pragma once
// Every run of Raft, one event at a time, in which any request or vote may take any time to arrive.
// Unlike the checker, it never reorders a run and knows nothing about lagging servers or rivals.

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <unordered_map>
#include <vector>

#include "analysis/log_analysis/loss_replay.h"
#include "analysis/log_analysis/naive.h"

namespace raft::log_analysis::naive {

class DelayedRuns {
 public:
  // No server goes beyond `last_term` until all requests of those terms have arrived or are lost.
  // That omits nothing, because no later term can influence an earlier one.
  DelayedRuns(std::size_t servers, Term last_term, std::size_t max_length)
      : last_term_(last_term), max_length_(max_length) {
    visit({std::vector<Node>(servers), std::vector<std::optional<Log>>(last_term + 1)});
  }

  // For all logs that a run passes through: the entries that no leader after the last term lacks.
  const std::map<State, Log>& safe() const { return safe_; }

 private:
  struct Node {
    Log log;
    Term term = 0;
    std::size_t votes = 0;  // granted to it as a candidate, and perhaps still in flight
    bool leads = false;

    auto operator<=>(const Node&) const = default;
  };

  struct World {
    std::vector<Node> nodes;
    // By term: its leader's log. Any prefix may be in flight to any server, for ever.
    std::vector<std::optional<Log>> sent;
  };

  static std::string key_of(const World& world) {
    std::string key;
    const auto add = [&](const Log& log, std::size_t other) {
      for (const Term term : log) key += static_cast<char>(term);
      key += static_cast<char>(16 + other);
    };
    for (const Node& node : world.nodes)
      add(node.log, node.term * 16 + node.votes * 2 + node.leads);
    for (const auto& log : world.sent) add(log.value_or(Log()), log.has_value());
    return key;
  }

  // Every world after one more event at this server.
  std::vector<World> after_event(const World& world, Server server) const {
    std::vector<World> worlds;
    const auto change = [&](Node node) -> World& {
      worlds.push_back(world);
      worlds.back().nodes[server] = std::move(node);
      return worlds.back();
    };
    const Node& node = world.nodes[server];
    for (Term term = node.term + 1; term <= last_term_; ++term) {  // it times out
      // A second candidate of one term could only make servers reject more.
      const auto has_term = [&](const Node& other) { return other.term == term; };
      if (std::ranges::none_of(world.nodes, has_term)) change({node.log, term, 1});
    }
    for (Server other = 0; other < world.nodes.size(); ++other) {  // it grants a vote
      const Node& candidate = world.nodes[other];
      if (candidate.votes == 0 || candidate.term <= node.term) continue;
      if (grants(node.log, candidate.log)) change({node.log, candidate.term}).nodes[other].votes++;
    }
    if (2 * node.votes > world.nodes.size()) {  // its votes arrive
      change({node.log, node.term, 0, true}).sent[node.term] = node.log;
    }
    if (node.leads && node.log.size() < max_length_) {  // it appends
      Log log = node.log;
      log.push_back(node.term);
      change({log, node.term, 0, true}).sent[node.term] = log;
    }
    for (Term term = node.term; term <= last_term_; ++term) {  // it accepts a request
      if (!world.sent[term]) continue;
      for (const Log& log : after_accepting(node.log, *world.sent[term])) {
        if (log != node.log) change({log, term});
      }
    }
    return worlds;
  }

  static void keep_common(Log& log, const Log& other) {
    log.erase(std::ranges::mismatch(log, other).in1, log.end());
  }

  // For five servers the enumeration of later terms is too slow. Other tests compare the two.
  Log safe_in_later_terms(const State& logs) const {
    if (logs.size() > 4) return find_safe_entries(logs, last_term_ + 1).safe;
    const Log& winner = *std::ranges::find_if(logs, [&](auto& log) { return wins(logs, log); });
    return first_entries(winner, safe_entries_forever(logs, last_term_ + 1));
  }

  // The entries that are safe in this world. No event can be undone, so the recursion ends.
  const Log& visit(World world) {
    std::ranges::sort(world.nodes);
    std::string key = key_of(world);
    if (const auto known = worlds_.find(key); known != worlds_.end()) return known->second;
    State logs;
    for (const Node& node : world.nodes) logs.push_back(node.log);
    const auto [in_any_world, is_new] = safe_.try_emplace(logs);
    if (is_new) in_any_world->second = without_delays_[logs] = safe_in_later_terms(logs);
    Log safe = without_delays_[logs];
    for (Server server = 0; server < logs.size(); ++server) {
      if (server > 0 && world.nodes[server] == world.nodes[server - 1]) continue;
      for (World& next : after_event(world, server)) keep_common(safe, visit(std::move(next)));
    }
    keep_common(in_any_world->second, safe);
    return worlds_[std::move(key)] = std::move(safe);
  }

  Term last_term_;
  std::size_t max_length_;
  std::unordered_map<std::string, Log> worlds_;
  std::map<State, Log> without_delays_;
  std::map<State, Log> safe_;
};

// Compares `safe` for every possible drawing, and replays every loss. Returns the number of
// drawings for which a delay changes the answer.
inline std::size_t check_delays(std::size_t servers, Term last_term, std::size_t max_length) {
  std::size_t differing = 0;
  const DelayedRuns runs(servers, last_term, max_length);
  for (const auto& [logs, safe] : runs.safe()) {
    SCOPED_TRACE(one_line(drawing_of(logs)) + " by term " + std::to_string(last_term));
    const Analysis analysis = *analyze(drawing_of(logs), last_term);
    EXPECT_EQ(analysis.verdict, Verdict::possible);
    if (testing::Test::HasFailure()) break;
    const auto& [claimed, loss] = *analysis.safety;
    // A loss may need a longer log than the enumeration has. The replay checks that one.
    EXPECT_TRUE(starts_with(safe, claimed));
    if (std::ranges::max(logs, {}, &Log::size).size() < max_length) {
      EXPECT_EQ(claimed, safe);
    }
    EXPECT_EQ(claimed.size(), loss ? loss->lost.size() - 1 : analysis.textbook->safe.size());
    check_losses(analysis);
    differing += loss ? 1U : 0U;
  }
  return differing;
}

}  // namespace raft::log_analysis::naive
