// A variable counts only while the server's role uses it, so a reader may reset it elsewhere.

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "analysis/rendering/words.h"
#include "tools/cli/mine/variable_comparer.h"

namespace raft::mine {
namespace {

using enum Concern;
using State = ServerState;

std::string entry_text(const State& state, std::size_t index) {
  const Entry* entry = state.entry(index);
  if (entry == nullptr) return "no entry";
  std::string text = fmt::format("term {}", entry->term.value);
  if (index == state.log_start || entry->kind == EntryKind::no_op) return text;
  if (entry->kind == EntryKind::command) return fmt::format("{}, {}", text, entry->command.bytes());
  return text + ", " + members_text(decode_configuration(entry->command).value_or(Configuration{}));
}

// Whether the paper's commit rule allows this commit index on a leader.
bool may_commit(const State& state, std::size_t index) {
  const Entry* entry = state.entry(index);
  if (entry == nullptr || entry->term.value != state.current_term) return false;
  const auto has_majority = [&](ServerSet voters) {
    std::size_t count = 0;
    for (const ServerId voter : voters) {
      count += voter.value == state.id || index_for(state.match_index, voter.value) >= index;
    }
    return 2 * count > voters.size();
  };
  const Configuration members = state.configuration();
  return has_majority(members.voters) &&
         (members.outgoing.empty() || has_majority(members.outgoing));
}

class VariableComparison : VariableComparer {
 public:
  using VariableComparer::VariableComparer;

  std::vector<Difference> result() && {
    compare_term_and_role();
    compare_vote();
    compare_log_start();
    compare_log();
    compare_commit_index();
    if (yours_.role != books_.role || yours_.current_term != books_.current_term) {
      return std::move(differences_);
    }
    compare("leader", &State::leader, progress);
    if (yours_.role != RoleName::leader) compare_election();
    std::ranges::move(compare_leader_variables(step_), std::back_inserter(differences_));
    compare_timer();
    return std::move(differences_);
  }

 private:
  bool grants_vote() const {
    return std::ranges::any_of(step_.yours.output.messages, [](const Message& message) {
      const auto* reply = std::get_if<RequestVoteReply>(&message.body);
      return reply != nullptr && reply->vote_granted;
    });
  }
  bool stays_with_leader() const {
    const auto* request = step_.received<RequestVote>();
    const bool is_asked = (request && !request->transfer) || step_.received<RequestPreVote>();
    return is_asked && before_.leader && yours_.leader == before_.leader && !grants_vote();
  }

  // ---- Elections

  void compare_term_and_role() {
    const Message* message = input_as<Message>(step_.input);
    const bool keeps_old_term = yours_.current_term < books_.current_term &&
                                (is_start(step_.input) || yours_.role == RoleName::candidate ||
                                 (message != nullptr && message->term.value > yours_.current_term));
    Concern concern = keeps_old_term ? safety : progress;
    if (stays_with_leader() || (yours_.poll && message == nullptr)) concern = design;
    if (compare("current_term", &State::current_term, concern) != nullptr) {
      compare("role", &State::role, concern);
      return;
    }
    const bool has_new_term = yours_.current_term != before_.current_term;
    // If the book's candidate is now a follower, it has won too, and then left the cluster.
    const bool wins = yours_.role == RoleName::leader && before_.role != RoleName::leader &&
                      (books_.role == RoleName::candidate || before_.role == RoleName::follower);
    concern = wins || (has_new_term && books_.role == RoleName::follower) ? safety : progress;
    if (yours_.role == RoleName::follower && books_.transfer_ticks_left > 0) concern = design;
    Difference* role = compare("role", &State::role, concern);
    if (yours_.role != RoleName::leader) return;
    allow_delay(role, [](const Outcome& later) { return later.state.role != RoleName::leader; });
  }

  void compare_vote() {
    if (yours_.current_term != books_.current_term) return;
    const bool same_term = yours_.current_term == before_.current_term;
    const bool changes_vote =
        same_term && before_.voted_for && yours_.voted_for != before_.voted_for;
    Concern concern = progress;
    if (stays_with_leader() || (yours_.voted_for && yours_.voted_for == yours_.leader)) {
      concern = design;
    }
    if (changes_vote || grants_vote() || is_start(step_.input) || books_.voted_for == yours_.id) {
      concern = safety;
    }
    // In a new term, the book's server clears its vote, and then decides whether to cast it.
    if (Difference* vote = compare("voted_for", &State::voted_for, concern))
      vote->is_decision = true;
  }

  void compare_election() {
    const auto poll = [](const State& state) { return state.poll ? "a number" : "none"; };
    compare("poll", "poll", poll, progress);
    const bool is_candidate = yours_.role == RoleName::candidate;
    if (!is_candidate && !(yours_.poll && books_.poll)) return;
    if (has_extra_server(yours_.votes, books_.votes, yours_.id)) {
      compare("votes", &State::votes, is_candidate ? safety : progress);
    } else {
      compare("votes", &State::votes, books_.votes.size() > 1 ? progress : timer);
    }
  }

  void compare_timer() {
    const bool is_tick = input_as<Tick>(step_.input) != nullptr;
    Concern concern = progress;
    if (yours_.ticks < books_.ticks && yours_.current_term != before_.current_term) concern = timer;
    if (yours_.role == RoleName::leader) {
      if (step_.yours.output.idle != step_.books.output.idle) return;  // the messages show it
      const bool sends_again = is_tick && !step_.yours.output.idle && yours_.ticks > books_.ticks;
      concern = sends_again ? progress : timing;  // it may have another timer for heartbeats
    } else if (before_.role == RoleName::leader || stays_with_leader()) {
      concern = timer;
    }
    compare("ticks", &State::ticks, concern);

    // The timeout is random, so it can only be outside its range, or never drawn again.
    const unsigned timeout = yours_.election_timeout;
    const Timing& limits = step_.timing;
    if (timeout < limits.election_timeout_min || timeout > limits.election_timeout_max) {
      // A design may back off while elections fail, but not this far.
      const bool is_off = timeout / 100 > limits.election_timeout_max;
      if (!is_tick || timeout != before_.election_timeout) {
        compare("election_timeout", &State::election_timeout, is_off ? progress : timer);
      }
    } else if (is_tick && yours_.ticks == 0 && timeout == before_.election_timeout) {
      Difference* kept = compare("election_timeout", &State::election_timeout, progress);
      allow_delay(kept,
                  [=](const Outcome& later) { return later.state.election_timeout != timeout; });
      if (kept == nullptr) return;
      kept->deadline = 3 * limits.election_timeout_max;
      kept->may_be_chance = true;
    }
  }

  // ---- The log

  Concern leaders_log_concern(std::size_t index) const {
    const Entry* yours = yours_.entry(index);
    const Entry* books = books_.entry(index);
    if (before_.entry(index) != nullptr) return safety;
    if (yours == nullptr) return progress;
    if (yours->term.value != yours_.current_term) return safety;
    if (yours->kind != EntryKind::configuration) {
      if (books != nullptr) return safety;
      return yours->kind == EntryKind::no_op ? design : progress;
    }
    const Configuration next = yours_.configuration();
    if (books != nullptr) {
      const bool is_joint = next.outgoing == before_.configuration().voters;
      return is_joint && next.voters == books_.configuration().voters ? design : safety;
    }
    if (books_.pending_change) return progress;  // it does not wait for new servers
    const Configuration last = before_.configuration();
    const bool leaves_joint = !last.outgoing.empty() && next.voters == last.voters;
    return leaves_joint && before_.configuration_index() <= yours_.commit_index ? timing : safety;
  }

  Concern followers_log_concern(std::size_t index) const {
    if (yours_.entry(index) != nullptr) {
      // It may accept more of a request than the book does, but must not store anything else.
      const Entry* books = books_.entry(index);
      const Entry* old = before_.entry(index);
      const bool book_stored = books != nullptr && (old == nullptr || *old != *books);
      return !book_stored && index <= step_.known_match() ? design : safety;
    }
    if (is_start(step_.input)) return safety;
    if (before_.entry(index) == nullptr || books_.entry(index) == nullptr ||
        *before_.entry(index) != *books_.entry(index)) {
      return progress;
    }
    // The paper's follower may drop a conflicting entry as soon as it rejects the request.
    const auto* request = step_.received<AppendEntries>();
    const bool conflicts = request != nullptr && request->prev_log.index.value == index &&
                           request->prev_log.term != before_.entry(index)->term;
    return conflicts ? design : safety;
  }

  void compare_log_start() {
    const bool both_compact = std::min(yours_.log_start, books_.log_start) > before_.log_start;
    const bool is_mislabeled = both_compact && yours_.snapshot == books_.snapshot &&
                               yours_.last_applied == books_.last_applied;
    const bool is_unsafe = is_mislabeled || yours_.log_start < before_.log_start ||
                           yours_.log_start > books_.commit_index;
    const auto text = [](const State& state) { return value_text(state.log_start); };
    compare("start", "log.start", text, is_unsafe ? safety : design);
  }

  void compare_log() {
    const std::size_t end = std::max(yours_.last_index(), books_.last_index());
    std::size_t index = std::max(yours_.log_start, books_.log_start);
    const auto is_same = [&](const Entry* yours, const Entry* books) {
      if (yours == nullptr || books == nullptr) return false;
      const bool is_placeholder = index == yours_.log_start || index == books_.log_start;
      return is_placeholder ? yours->term == books->term : *yours == *books;
    };
    while (index <= end && is_same(yours_.entry(index), books_.entry(index))) ++index;
    if (index > end) return compare_configuration();

    Concern concern = safety;
    if (input_as<Message>(step_.input) || yours_.role == RoleName::leader) {
      const bool leads = yours_.role == RoleName::leader || books_.role == RoleName::leader;
      concern = leads ? leaders_log_concern(index) : followers_log_concern(index);
    }
    if (index == yours_.log_start && books_.entry(index) != nullptr) concern = safety;
    const auto text = [index](const State& state) { return entry_text(state, index); };
    Difference* log = compare("log", fmt::format("log[{}]", index), text, concern);
    if (yours_.entry(index) != nullptr) return;
    // A client's command is no substitute for a configuration.
    const bool is_change = books_.configuration_index() >= index;
    allow_delay(log, [=](const Outcome& later) {
      return (is_change ? later.state.configuration_index() : later.state.last_index()) >= index;
    });
  }

  void compare_configuration() {
    const auto in_log = [](const State& state) { return members_text(state.configuration()); };
    if (yours_.log_start > 0 && compare("log", "the log's configuration", in_log, safety)) return;
    if (yours_.log_start > 0 && yours_.log_start == books_.log_start) {
      const auto in_snapshot = [](const State& state) {
        const Entry* last = state.entry(state.log_start);
        const bool has_one = last != nullptr && last->kind == EntryKind::configuration;
        const auto members = has_one ? decode_configuration(last->command) : std::nullopt;
        return members_text(members.value_or(Configuration{}));
      };
      if (compare("log", "the snapshot's configuration", in_snapshot, safety)) return;
    }
    const std::string yours = members_text(step_.yours.output.configuration);
    const std::string books = members_text(step_.books.output.configuration);
    if (yours == books) return;
    // etcd's servers use a configuration only once it is committed.
    const bool waits_for_commit =
        yours_.configuration_index() > yours_.commit_index && !is_start(step_.input);
    differences_.push_back({.concern = waits_for_commit ? progress : safety,
                            .name = "configuration",
                            .yours = "configuration() = " + yours,
                            .books = "configuration() = " + books,
                            .is_written = [now = in_log(yours_), in_log](const State& state) {
                              return in_log(state) == now;
                            }});
  }

  bool has_reason_to_commit() const {
    if (yours_.role == RoleName::leader || before_.role == RoleName::leader) {
      return may_commit(yours_, yours_.commit_index);
    }
    const auto* request = step_.received<AppendEntries>();
    return request != nullptr && yours_.commit_index <= request->leader_commit.value &&
           yours_.commit_index <= step_.known_match();
  }

  bool has_other_match_index() const {
    const Message* reply = input_as<Message>(step_.input);
    return reply != nullptr && index_for(yours_.match_index, reply->from.value) !=
                                   index_for(books_.match_index, reply->from.value);
  }

  void compare_commit_index() {
    const std::size_t commit = books_.commit_index;
    if (yours_.commit_index == commit) {
      const bool applies_more = yours_.last_applied > books_.last_applied;
      if (yours_.last_applied <= yours_.log_start && books_.last_applied <= books_.log_start)
        return;
      compare("last_applied", &State::last_applied, applies_more ? safety : progress);
    } else if (yours_.commit_index > commit) {
      const bool has_reason = has_reason_to_commit();
      if (has_reason && has_other_match_index()) return;
      Difference* higher =
          compare("commit_index", &State::commit_index, has_reason ? timing : safety);
      if (higher != nullptr) higher->is_decision = true;
    } else {
      const bool decreases = yours_.commit_index < std::max(before_.commit_index, yours_.log_start);
      allow_delay(compare("commit_index", &State::commit_index, decreases ? safety : progress),
                  [commit](const Outcome& later) { return later.state.commit_index >= commit; });
    }
  }
};

}  // namespace

std::vector<Difference> compare_variables(const ComparedStep& step) {
  return VariableComparison(step).result();
}

}  // namespace raft::mine
