#include "tools/cli/mine/step_comparison.h"

#include <algorithm>
#include <iterator>
#include <string>

namespace raft::mine {
namespace {

// If only one server's election timer expires, everything else differs too.
std::vector<Difference> compare_expiry(const ComparedStep& step) {
  constexpr unsigned max_ticks_late = 10;  // `>` in place of `>=` is one tick late
  const std::string acts = "acts on its election timeout";
  const std::string waits =
      "keeps waiting, with ticks = " + std::to_string(step.before.ticks + 1) +
      " and election_timeout = " + std::to_string(step.before.election_timeout);
  if (step.books.output.idle) {
    return {{.concern = Concern::timer,
             .name = "ticks",
             .yours = acts,
             .books = waits,
             .is_written = [](const ServerState& state) { return state.ticks == 0; },
             .is_decision = true}};
  }
  const auto is_reset = [ticks = step.before.ticks](const Outcome& later) {
    return later.state.ticks <= ticks;
  };
  return {{.concern = Concern::progress,
           .name = step.books.state.poll ? "poll" : "current_term",
           .yours = waits,
           .books = acts,
           .catches_up = is_reset,
           .deadline = max_ticks_late}};
}

std::vector<Difference> compare_result(const ComparedStep& step) {
  const std::string& yours = step.yours.output.result;
  const std::string& books = step.books.output.result;
  if (yours == books) return {};
  const TestedFunction function = std::get<TestCall>(step.input).function;
  Concern concern = yours == "false" || yours == "nothing" ? Concern::progress : Concern::safety;
  if (function == TestedFunction::change_voters) concern = Concern::design;  // only the reason
  return {{.concern = concern,
           .name = std::string(function_name(function)),
           .yours = "returns " + yours,
           .books = "returns " + books,
           .is_result = true}};
}

}  // namespace

bool book_can_take(const ServerState& state) {
  if (state.entry(state.commit_index) == nullptr) return false;
  if (state.last_applied > state.last_index()) return false;
  return state.role != RoleName::leader ||
         std::ranges::none_of(state.match_index, [&](const auto& match) {
           return match.second > state.last_index() && state.followers().contains(match.first);
         });
}

// By Log Matching, an entry of the leader's own term vouches for all entries before it.
std::size_t ComparedStep::known_match() const {
  const ServerState& state = yours.state;
  const Message* message = input_as<Message>(input);
  if (message == nullptr || state.log.empty()) return 0;
  if (state.log.back().term == message->term) return state.last_index();
  std::size_t match = std::max(before.commit_index, books.state.commit_index);
  for (const Message& sent : books.output.messages) {
    const auto* reply = std::get_if<AppendEntriesReply>(&sent.body);
    if (reply != nullptr) match = std::max(match, plain_host::to_size(reply->match_index.value));
  }
  // The book ignores a request that begins inside the snapshot, but its later entries are good.
  const auto* request = received<AppendEntries>();
  if (request == nullptr || request->prev_log.index.value >= before.log_start) return match;
  std::size_t index = plain_host::to_size(request->prev_log.index.value);
  for (const Entry& entry : request->entries) {
    const Entry* stored = state.entry(++index);
    if (stored != nullptr && stored->term == entry.term) match = std::max(match, index);
  }
  return match;
}

std::vector<Difference> compare_step(const ComparedStep& step) {
  if (step.yours.output.refusal || step.books.output.refusal) return compare_database(step);
  if (step.yours.output.idle != step.books.output.idle && step.before.role != RoleName::leader) {
    // A server that has been removed only resets its timer, but it does not keep waiting.
    const Outcome& idle = step.yours.output.idle ? step.yours : step.books;
    if (idle.state.ticks >= step.before.ticks) return compare_expiry(step);
  }
  std::vector<Difference> all;
  for (const auto compare : {compare_variables, compare_messages, compare_database}) {
    std::ranges::move(compare(step), std::back_inserter(all));
  }
  if (all.empty()) return compare_result(step);
  // A server in another term or role does everything else differently, too.
  const auto cause = std::ranges::find_if(all, [](const Difference& difference) {
    return difference.name == "current_term" || difference.name == "role";
  });
  if (cause == all.end()) return all;
  for (Difference& difference : all) {
    if (&difference == &*cause || difference.concern == Concern::safety) continue;
    difference.concern = std::max(difference.concern, cause->concern);
    if (!cause->catches_up) continue;
    difference.catches_up = cause->catches_up;
    difference.deadline = cause->deadline;
  }
  return all;
}

}  // namespace raft::mine
