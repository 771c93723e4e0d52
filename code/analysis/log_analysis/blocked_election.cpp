#include "analysis/log_analysis/blocked_election.h"

#include <fmt/format.h>

#include <map>

namespace raft::log_analysis {
namespace {

using HiddenLeaders = BlockedElection::HiddenLeaders;

// For each later term, the logs whose prefixes its leader may have delivered.
using Deliveries = std::map<Term, std::vector<Log>>;

constexpr std::size_t max_combinations = 400;  // of hidden leaders' logs

Log elected_with(const Drawing& drawing, Term term) {
  return before_term(leader_log(drawing, term), term);
}

// One election, and the later terms that could change who was able to vote in it.
class Election {
 public:
  Election(const Drawing& drawing, Term term, Term last_term)
      : drawing_(drawing), term_(term), last_term_(last_term), start_(elected_with(drawing, term)) {
    find_branches();
    for (Server server = 0; server < drawing.size(); ++server) {
      if (drawing.logs[server])
        need({Blocker::Kind::drawn_log, *drawing.logs[server], server, last_term + 1});
    }
    for (Term later = term + 1; later <= last_term; ++later) {
      const Log log = leader_log(drawing, later);
      if (log.empty()) {
        hidden_terms_.push_back(later);
      } else {
        drawn_deliveries_[later] = {log};
        need({Blocker::Kind::later_leader, before_term(log, later), 0, later});
      }
    }
  }

  const std::vector<Term>& hidden_terms() const { return hidden_terms_; }

  // A hidden leader of the last term still has the log that it won with.
  bool leader_is_drawn(Term hidden) const { return hidden == last_term_ && drawing_.is_complete(); }

  std::vector<Server> winners() const {
    std::vector<Server> servers;
    for (Server server = 0; server < drawing_.size(); ++server) {
      if (can_win(drawing_.given(), server)) servers.push_back(server);
    }
    return servers;
  }

  std::optional<BlockedElection> judge() const {
    Deliveries anything = drawn_deliveries_;
    for (const Term hidden : hidden_terms_) anything[hidden] = drawing_.given();
    if (auto found = blockers(anything); is_blocked(found.size())) {
      return BlockedElection{term_, std::move(found), HiddenLeaders::are_irrelevant};
    }
    auto found = blockers(drawn_deliveries_);
    if (!is_blocked(found.size())) return std::nullopt;
    std::size_t combinations = 0;
    const std::size_t fewest = fewest_blockers(drawn_deliveries_, 0, combinations);
    if (!is_blocked(fewest)) return BlockedElection{term_, found, HiddenLeaders::may_help};
    return BlockedElection{term_, found, HiddenLeaders::free_too_few, found.size() - fewest};
  }

 private:
  bool is_older_and_ahead(const Log& log) const {
    return last_term_of(log) < term_ && is_ahead(log, start_);
  }

  // Some server must have exactly `blocker.log` before `blocker.term` begins.
  void need(Blocker blocker) {
    if (is_older_and_ahead(blocker.log)) needs_.push_back(std::move(blocker));
  }

  // The longest older logs that are ahead. No server can have two of them at once.
  void find_branches() {
    for (Server server = 0; server < drawing_.size(); ++server) {
      if (!drawing_.logs[server]) continue;
      const Log older = before_term(*drawing_.logs[server], term_);
      const auto contains_it = [&](const Blocker& other) { return starts_with(other.log, older); };
      if (!is_older_and_ahead(older) || std::ranges::any_of(branches_, contains_it)) continue;
      std::erase_if(branches_, [&](const Blocker& other) { return starts_with(older, other.log); });
      branches_.push_back({Blocker::Kind::keeper, older, server, 0});
    }
  }

  std::vector<Blocker> blockers(const Deliveries& deliveries) const {
    std::vector<Blocker> found;
    for (const Blocker& needed : needs_) {
      const auto contains_it = [&](const Log& log) { return starts_with(log, needed.log); };
      const bool is_delivered = std::ranges::any_of(deliveries, [&](const auto& delivery) {
        return delivery.first < needed.term && std::ranges::any_of(delivery.second, contains_it);
      });
      if (!is_delivered) found.push_back(needed);
    }
    for (const Blocker& branch : branches_) {
      if (std::ranges::count(found, branch.log, &Blocker::log) == 0) found.push_back(branch);
    }
    return found;
  }

  bool is_blocked(std::size_t denied) const {
    return denied + majority_of(drawing_.size()) > drawing_.size();
  }

  // Tries every log for the hidden leaders from the `next` one on. Gives 0 if there are too many.
  std::size_t fewest_blockers(Deliveries deliveries, std::size_t next,
                              std::size_t& combinations) const {
    if (next == hidden_terms_.size()) {
      return ++combinations <= max_combinations ? blockers(deliveries).size() : 0;
    }
    const Term hidden = hidden_terms_[next];
    std::vector<Log> logs;
    if (leader_is_drawn(hidden)) {
      for (const Server winner : winners()) logs.push_back(*drawing_.logs[winner]);
    } else {
      for (const Blocker& branch : branches_) logs.push_back(branch.log);
    }
    std::size_t fewest = drawing_.size() + needs_.size();
    for (std::size_t i = 0; i < logs.size() && is_blocked(fewest); ++i) {
      deliveries[hidden] = {logs[i]};
      fewest = std::min(fewest, fewest_blockers(deliveries, next + 1, combinations));
    }
    return fewest;
  }

  const Drawing& drawing_;
  Term term_;
  Term last_term_;
  Log start_;
  std::vector<Blocker> branches_;
  std::vector<Blocker> needs_;
  std::vector<Term> hidden_terms_;
  Deliveries drawn_deliveries_;
};

// ---- The explanation

Server first_with_term(const Drawing& drawing, Term term) {
  Server server = 0;
  while (!drawing.logs[server] || std::ranges::count(*drawing.logs[server], term) == 0) ++server;
  return server;
}

std::string describe_keeper(const Drawing& drawing, const BlockedElection& election,
                            const Blocker& keeper) {
  std::string text = fmt::format("Some server was storing {} then, or {} could not have it now.",
                                 log_text(keeper.log), drawing.names[keeper.server]);
  const bool extends_another = std::ranges::any_of(election.blockers, [&](const Blocker& other) {
    return other.log != keeper.log && starts_with(keeper.log, other.log);
  });
  if (extends_another) text += " That is a further server, because a log never simply shrinks.";
  return text;
}

std::vector<std::string> list_blockers(const Drawing& drawing, const BlockedElection& election) {
  std::vector<std::string> items;
  for (const Blocker& blocker : election.blockers) {
    const std::string log = log_text(blocker.log);
    if (blocker.kind == Blocker::Kind::later_leader) {
      items.push_back(
          fmt::format("The later leader of term {} was elected with {}.", blocker.term, log));
    } else if (blocker.kind == Blocker::Kind::keeper) {
      items.push_back(describe_keeper(drawing, election, blocker));
    } else {
      std::vector<Server> same;
      for (const Blocker& other : election.blockers) {
        const bool is_named = other.kind == Blocker::Kind::drawn_log;
        if (is_named && other.log == blocker.log) same.push_back(other.server);
      }
      if (same.front() != blocker.server) continue;
      items.push_back(fmt::format("{} {} {}.", names_of(drawing, same),
                                  same.size() == 1 ? "has" : "have", log));
    }
  }
  return items;
}

// Answers the objection that a blocker may have received its log after the election. Empty if the
// objection cannot arise.
std::string about_late_delivery(const Drawing& drawing, const BlockedElection& election) {
  std::vector<std::string> subjects;
  bool has_leader = false;
  for (const Blocker& blocker : election.blockers) {
    if (blocker.kind == Blocker::Kind::drawn_log) subjects.push_back(drawing.names[blocker.server]);
    if (blocker.kind != Blocker::Kind::later_leader) continue;
    subjects.push_back(fmt::format("the leader of term {}", blocker.term));
    has_leader = true;
  }
  if (subjects.empty()) return "";
  const bool is_final = election.hidden_leaders == HiddenLeaders::are_irrelevant;
  return fmt::format(
      "Could {0} have voted first, and received those entries afterwards? A server that has voted "
      "in term {1} rejects older leaders, so the entries would have to come from a leader of term "
      "{1} or later. No such leader{2} had them{3}.",
      listed(subjects, "or"), election.term, is_final ? "" : " that the drawing shows",
      has_leader ? " to send in time, since a candidate needs its log before it wins" : "");
}

std::string about_hidden_leaders(const Drawing& drawing, Term last_term,
                                 const BlockedElection& blocked) {
  const Election election(drawing, blocked.term, last_term);
  const std::vector<Term>& terms = election.hidden_terms();
  std::string text = fmt::format(
      "{} may also have had {} that left no entries, but sent old ones. ",
      capitalized(numbered("term", "terms", terms)), terms.size() == 1 ? "a leader" : "leaders");
  if (blocked.hidden_leaders == HiddenLeaders::may_help) {
    return text + "The search tried every such leader, and none leads to these logs.";
  }
  if (election.leader_is_drawn(terms.back())) {
    std::vector<std::string> winners;
    for (const Server server : election.winners()) winners.push_back(drawing.names[server]);
    text += fmt::format(
        "The leader of term {} would be {}, because the other drawn logs are not "
        "up-to-date enough for a majority. ",
        last_term, listed(winners, "or"));
  }
  text += "A leader can send only its own log, so ";
  if (blocked.max_freed == 0) return text + "that helps none of the servers in the way.";
  const std::size_t votes = drawing.size() - blocked.blockers.size() + blocked.max_freed;
  return text + fmt::format(
                    "at most {} of the servers in the way could have voted first. That "
                    "gives the leader of term {} at most {} of the {} votes that it needed.",
                    blocked.max_freed, blocked.term, votes, majority_of(drawing.size()));
}

std::vector<Mark> marks_of(const Drawing& drawing, const BlockedElection& election) {
  const Log start = elected_with(drawing, election.term);
  std::vector<Mark> marks = {{first_with_term(drawing, election.term), start.size() + 1}};
  for (const Blocker& blocker : election.blockers) {
    const bool is_leader = blocker.kind == Blocker::Kind::later_leader;
    marks.push_back(
        {is_leader ? first_with_term(drawing, blocker.term) : blocker.server, blocker.log.size()});
  }
  return marks;
}

}  // namespace

std::vector<BlockedElection> find_blocked_elections(const Drawing& drawing, Term last_term) {
  std::vector<BlockedElection> found;
  for (Term term = 1; term <= last_term; ++term) {
    if (leader_log(drawing, term).empty()) continue;
    if (auto blocked = Election(drawing, term, last_term).judge()) found.push_back(*blocked);
  }
  std::ranges::stable_sort(found, {}, &BlockedElection::hidden_leaders);
  return found;
}

Reason explain(const Drawing& drawing, Term last_term, const BlockedElection& election) {
  const Term term = election.term;
  const Log start = elected_with(drawing, term);
  const std::size_t denied = election.blockers.size();
  const bool is_final = election.hidden_leaders == HiddenLeaders::are_irrelevant;

  Reason reason{fmt::format("no server could have won term {}", term)};
  reason.marks = marks_of(drawing, election);
  reason.paragraphs.push_back({fmt::format(
      "{}'s entries of term {} start at index {}. A leader only appends, so the leader of term {} "
      "was elected with {}.",
      drawing.names[first_with_term(drawing, term)], term, start.size() + 1, term,
      start.empty() ? "an empty log" : "just " + log_text(start))});
  reason.paragraphs.push_back(
      {fmt::format("It needed {} of the {} votes, and a server denies its vote if its own log is "
                   "more up-to-date. But {} {} in the way, with such a log from before term {}:",
                   majority_of(drawing.size()), drawing.size(), denied,
                   denied == 1 ? "server stands" : "servers stand", term),
       list_blockers(drawing, election)});
  if (std::string text = about_late_delivery(drawing, election); !text.empty()) {
    reason.paragraphs.push_back({std::move(text)});
  }
  if (!is_final) reason.paragraphs.push_back({about_hidden_leaders(drawing, last_term, election)});
  return reason;
}

}  // namespace raft::log_analysis
