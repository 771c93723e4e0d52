// The variables that only a leader uses.

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "tools/cli/mine/variable_comparer.h"

namespace raft::mine {
namespace {

class LeaderComparison : VariableComparer {
 public:
  using VariableComparer::VariableComparer;

  std::vector<Difference> result() && {
    if (yours_.role == RoleName::leader) {
      compare_followers();
      compare_leader();
    } else {
      compare_former_leader();
    }
    return std::move(differences_);
  }

 private:
  using enum Concern;

  void compare_next_index(unsigned follower) {
    const std::size_t next = index_for(yours_.next_index, follower);
    if (!yours_.next_index.contains(follower)) return;  // it may be filled in on first use
    const std::size_t old = index_for(before_.next_index, follower);
    const std::size_t books = index_for(books_.next_index, follower);
    const bool is_unusable = next == 0 || next > yours_.last_index() + 1;
    if (is_unusable && next == old && before_.role == RoleName::leader) return;
    const bool is_reply = step_.received<AppendEntriesReply>() != nullptr;
    const bool repeats = is_reply && next <= index_for(yours_.match_index, follower);
    if (is_unusable || (repeats && books > next)) {
      compare("next_index", &State::next_index, follower, progress);
      return;
    }
    // A leader that pipelines has already advanced it again, past what it has just sent.
    const auto goes_back = [=,
                            match = index_for(yours_.match_index, follower)](const Outcome& now) {
      const auto is_earlier = [&](const Message& message) {
        const auto* request = std::get_if<AppendEntries>(&message.body);
        return message.to.value == follower &&
               (request == nullptr || request->prev_log.index.value + 1 < old);
      };
      return index_for(now.state.next_index, follower) < old ||
             index_for(now.state.match_index, follower) > match ||
             std::ranges::any_of(now.output.messages, is_earlier);
    };
    const bool is_stuck = is_reply && books < old && !goes_back(step_.yours);
    allow_delay(compare("next_index", &State::next_index, follower, is_stuck ? progress : design),
                goes_back);
  }

  void compare_followers() {
    const State::Servers books = books_.followers();
    for (const unsigned id : yours_.followers()) {
      if (!books.contains(id)) continue;
      for (const auto& [name, map] : {std::pair("match_index", &State::match_index),
                                      std::pair("confirmed_round", &State::confirmed_round)}) {
        const bool claims_more = index_for(yours_.*map, id) > index_for(books_.*map, id);
        compare(name, map, id, claims_more ? safety : progress);
      }
      compare_next_index(id);
      compare_contact(id);
    }
  }

  void compare_contact(unsigned follower) {
    const auto text = [follower](const State& state) {
      const auto found = state.ticks_since_contact.find(follower);
      return found == state.ticks_since_contact.end() ? "none" : value_text(found->second);
    };
    // A design may count more kinds of message as a contact.
    const bool counts_more = input_as<Message>(step_.input) != nullptr && text(yours_) == "0";
    compare("ticks_since_contact", fmt::format("ticks_since_contact[S{}]", follower), text,
            counts_more ? design : timer);
  }

  static std::string change_text(const State& state) {
    return state.pending_change ? value_text(state.pending_change->voters) : "none";
  }

  // The book's leader clears these as it steps down. The reader's has until it leads again.
  void compare_former_leader() {
    if (before_.role != RoleName::leader) return;
    const auto compare_leftover = [&](const char* name, const Text& text) {
      Difference* left = compare(name, name, text, progress);
      if (left == nullptr) return;
      left->catches_up = [=, cleared = text(books_)](const Outcome& later) {
        return text(later.state) == cleared;
      };
      left->is_due = [](const Outcome& later) { return later.state.role == RoleName::leader; };
    };
    compare_leftover("pending_change", change_text);
    compare_leftover("transfer_ticks_left",
                     [](const State& state) { return value_text(state.transfer_ticks_left); });
  }

  void compare_leader() {
    const bool is_tick = input_as<Tick>(step_.input) != nullptr;
    compare("round", &State::round, yours_.round < books_.round ? safety : design);
    compare("snapshot_sent", &State::snapshot_sent, design);
    compare("lost_entries", &State::lost_entries, design);
    if (has_extra_server(yours_.responded, books_.responded, yours_.id)) {
      compare("responded", &State::responded, is_tick ? timer : design);
    } else if (has_extra_server(books_.responded, yours_.responded, yours_.id)) {
      compare("responded", &State::responded, progress);
    }
    compare("ticks_since_check", &State::ticks_since_check, timer);
    const bool same_transfer = (yours_.transfer_ticks_left > 0) == (books_.transfer_ticks_left > 0);
    compare("transfer_ticks_left", &State::transfer_ticks_left, same_transfer ? timer : progress);
    if (same_transfer && yours_.transfer_ticks_left > 0) {
      const auto text = [](const State& state) {
        return fmt::format("S{}", state.transfer_target);
      };
      compare("transfer_target", "transfer_target", text, progress);
    }
    if (yours_.last_index() != books_.last_index()) return;
    const bool starts_change = yours_.pending_change && !before_.pending_change;
    if (compare("pending_change", "pending_change", change_text, starts_change ? safety : progress))
      return;
    const auto target = [](const State& state) {
      return state.pending_change ? value_text(state.pending_change->target) : "none";
    };
    const bool is_beyond_log =
        yours_.pending_change && yours_.pending_change->target > yours_.last_index();
    compare("pending_change", "pending_change->target", target, is_beyond_log ? progress : design);
    if (!yours_.pending_change || yours_.pending_change->ticks_left == ~0U) return;  // not copied
    const auto ticks_left = [](const State& state) {
      return state.pending_change ? value_text(state.pending_change->ticks_left) : "none";
    };
    compare("ticks_left", "pending_change->ticks_left", ticks_left, starts_change ? design : timer);
  }
};

}  // namespace

std::vector<Difference> compare_leader_variables(const ComparedStep& step) {
  return LeaderComparison(step).result();
}

}  // namespace raft::mine
