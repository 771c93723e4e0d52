// An entry is safe if it is in every log that can ever win. A log that cannot win now may win
// later, because overwriting can make its opponents less up-to-date.
//
// Take a candidate that cannot win now. Until it can, every leader is one of its *opponents*, the
// servers that are ahead of it. Call an opponent's longest prefix that is not ahead its *base*. A
// leader turns another opponent into a voter by overwriting that one's log with its own base.
//
// - If all possible leaders have the same base, they can convert just the opponents that lack it.
// - If two have different bases, they can convert all opponents but one. The first overwrites the
//   logs that have the second's base, and then the second converts them.

#include "analysis/log_analysis/future.h"

#include <numeric>

namespace raft::log_analysis {
namespace {

class Future {
 public:
  Future(std::vector<Log> logs, Term next_term) : logs_(std::move(logs)), term_(next_term) {}

  const std::vector<Log>& logs() const { return logs_; }
  const Run& run() const { return run_; }

  // Plays terms until `candidate` can win, without changing its log. False if no terms can do that.
  bool clear_way_for(Server candidate) {
    if (can_win(logs_, candidate)) return true;
    const std::vector<Server> opponents = opponents_of(candidate);
    for (const Server leader : opponents) {
      if (can_win(logs_, leader) && convert(leader, candidate)) return true;
    }
    const Log top_base = base(opponents.front(), candidate);
    const auto other = std::ranges::find_if(
        opponents, [&](Server one) { return base(one, candidate) != top_base; });
    if (other == opponents.end() || !clear_way_for(*other)) return false;
    if (can_win(logs_, candidate)) return true;
    const Server top = opponents_of(candidate).front();
    if (starts_with(logs_[*other], top_base)) return convert_in_two_steps(top, *other, candidate);
    return convert_in_two_steps(*other, top, candidate);
  }

  // The leader replicates its log up to `length` to these followers.
  void lead(Server leader, const std::vector<Server>& followers, std::size_t length,
            bool appends = false) {
    const std::vector<Log> before = logs_;
    if (appends) logs_[leader].push_back(term_);
    for (const Server follower : followers) logs_[follower] = first_entries(logs_[leader], length);
    run_.push_back({term_++, leader, choose_voters(before, logs_, leader), before, logs_});
  }

 private:
  // The most up-to-date one is first.
  std::vector<Server> opponents_of(Server candidate) const {
    std::vector<Server> servers;
    for (Server server = 0; server < logs_.size(); ++server) {
      if (is_ahead(logs_[server], logs_[candidate])) servers.push_back(server);
    }
    std::ranges::stable_sort(servers,
                             [&](Server a, Server b) { return is_ahead(logs_[a], logs_[b]); });
    return servers;
  }

  Log base(Server opponent, Server candidate) const {
    Log log = logs_[opponent];
    while (is_ahead(log, logs_[candidate])) log.pop_back();
    return log;
  }

  std::size_t missing_votes(Server candidate) const {
    return logs_.size() / 2 - voters_for(logs_, candidate).size();
  }

  // The opponents whose logs lack the leader's base.
  std::vector<Server> convertible(Server leader, Server candidate) const {
    std::vector<Server> servers = opponents_of(candidate);
    const Log leader_base = base(leader, candidate);
    std::erase_if(servers, [&](Server one) { return starts_with(logs_[one], leader_base); });
    return servers;
  }

  // Plays one term, if that gives the candidate enough voters.
  bool convert(Server leader, Server candidate) {
    std::vector<Server> followers = convertible(leader, candidate);
    if (followers.size() < missing_votes(candidate)) return false;
    followers.resize(missing_votes(candidate));
    lead(leader, followers, base(leader, candidate).size());
    return true;
  }

  // Both leaders can win, and `first` lacks the base of `second`.
  bool convert_in_two_steps(Server first, Server second, Server candidate) {
    const Log second_base = base(second, candidate);
    std::size_t needed = missing_votes(candidate);
    needed -= std::min(needed, convertible(second, candidate).size());
    if (needed == 0) return convert(second, candidate);
    std::vector<Server> followers;
    for (const Server one : opponents_of(candidate)) {
      const bool has_base = one != second && starts_with(logs_[one], second_base);
      if (has_base && followers.size() < needed) followers.push_back(one);
    }
    const std::size_t length = common_length(logs_[first], second_base) + 1;

    // If the first step would cost `second` its majority, a new entry puts it ahead of all.
    Future trial = *this;
    trial.lead(first, followers, length);
    if (!can_win(trial.logs_, second)) lead(second, {}, 0, /*appends=*/true);
    lead(first, followers, length);
    return can_win(logs_, candidate) || convert(second, candidate);
  }

  std::vector<Log> logs_;
  Term term_;
  Run run_;
};

std::vector<Server> holders_of(const std::vector<Log>& logs, const Log& entries) {
  std::vector<Server> servers;
  for (Server server = 0; server < logs.size(); ++server) {
    if (starts_with(logs[server], entries)) servers.push_back(server);
  }
  return servers;
}

Log longest_on_majority(const std::vector<Log>& logs) {
  Log longest;
  for (Log log : logs) {
    while (holders_of(logs, log).size() < majority_of(logs.size())) log.pop_back();
    if (log.size() > longest.size()) longest = std::move(log);
  }
  return longest;
}

std::vector<Server> most_up_to_date_first(const std::vector<Log>& logs) {
  std::vector<Server> servers(logs.size());
  std::iota(servers.begin(), servers.end(), Server{0});
  std::ranges::stable_sort(servers, [&](Server a, Server b) { return is_ahead(logs[a], logs[b]); });
  return servers;
}

}  // namespace

Safety find_safe_entries(const std::vector<Log>& logs, Term next_term) {
  Safety safety;
  safety.on_majority = longest_on_majority(logs);
  const std::vector<Server> candidates = most_up_to_date_first(logs);
  safety.safe = logs[candidates.front()];
  for (const Server candidate : candidates) {
    if (starts_with(logs[candidate], safety.safe)) continue;
    if (!Future(logs, next_term).clear_way_for(candidate)) break;
    safety.safe.resize(common_length(safety.safe, logs[candidate]));
  }
  if (!starts_with(safety.safe, safety.on_majority)) {
    const Log lost = first_entries(safety.on_majority, safety.safe.size() + 1);
    safety.loss = find_loss(logs, next_term, lost);
  }
  return safety;
}

Run find_loss(const std::vector<Log>& logs, Term next_term, const Log& lost) {
  const std::vector<Server> candidates = most_up_to_date_first(logs);
  const Server candidate =
      *std::ranges::find_if(candidates, [&](Server one) { return !starts_with(logs[one], lost); });
  Future future(logs, next_term);
  future.clear_way_for(candidate);
  const bool needs_conflict = starts_with(lost, logs[candidate]);
  future.lead(candidate, holders_of(future.logs(), lost), lost.size(), /*appends=*/needs_conflict);
  return future.run();
}

}  // namespace raft::log_analysis
