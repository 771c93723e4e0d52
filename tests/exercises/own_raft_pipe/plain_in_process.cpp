// `plain-in-process LEVEL SEEDS [RULE]` grades the plain Raft of chapter 5, without that rule, the
// way a reader's C++ class is graded.

#include <memory>
#include <string>
#include <utility>
#include <variant>

#include "own_host.h"
#include "raft/core/ensure.h"
#include "sim/plain_host/steps.h"
#include "sim/simulation/cloned.h"
#include "submission.h"
#include "timer_elections.h"

namespace raft {
namespace {

const NodeType* plain_node = nullptr;
thread_local pipe_test::TimerElections elections;

// Presents the simulator's host of the plain Raft as a reader's class.
class PlainAsReader {
 public:
  PlainAsReader(const Setup& setup, const Saved& saved) : host_(plain_node->make(setup)) {
    Effects effects;
    Occurrences occurrences;
    ensure(host_->restore(saved, effects, occurrences), "the plain Raft accepts its saved state");
    state_.log = host_->log();
    copy_view();
    first_start_ = saved.term_and_vote.current_term == Term{};
  }

  Output step(const Figure2Input& input) {
    if (std::exchange(first_start_, false)) elections.forget(host_->view().server.value);
    Effects effects;
    Occurrences occurrences;
    host_->step(std::visit([](const auto& event) { return input_of(event); }, input), effects,
                occurrences);
    if (effects.save.log_from) state_.log = host_->log();
    copy_view();
    Output output{.save = effects.save, .apply = effects.apply};
    if (!effects.answers.empty()) output.answer = effects.answers.front().answer;
    for (const Message& message : effects.messages) {
      std::visit([&](const auto& body) { send(message, body, output); }, message.body);
    }
    return output;
  }

  const Figure2& state() const { return state_; }

 private:
  static Input input_of(const auto& event) { return event; }
  static Input input_of(const Figure2Message& given) {
    Message message{given.from, given.to, given.term};
    std::visit([&](const auto& body) { message.body = body; }, given.body);
    if (std::holds_alternative<RequestVote>(given.body) &&
        elections.by_timer(given.from.value, given.term.value)) {
      message.from_member = plain_host::timer_driven;
    }
    return message;
  }

  template <class Body>
  static void send(const Message& message, const Body& body, Output& output) {
    if constexpr (std::same_as<Body, RequestVote>) {
      elections.record(message.from.value, message.term.value,
                       message.from_member == plain_host::timer_driven);
    }
    if constexpr (std::constructible_from<Figure2Message::Body, Body>) {
      output.messages.push_back({message.from, message.to, message.term, body});
    }
  }

  void copy_view() {
    const View view = host_->view();
    state_.term_and_vote = view.term_and_vote;
    state_.commit_index = view.commit_index;
    state_.last_applied = view.last_applied;
    state_.role = view.role;
    state_.leader = view.leader;
    state_.votes = view.votes_granted;
    state_.catching_up = view.newcomers;
  }

  Cloned<Host> host_;
  Figure2 state_;
  bool first_start_ = false;
};

}  // namespace
}  // namespace raft

// NOLINTNEXTLINE(bugprone-exception-escape): an exception ends the test, as it should
int main(int argc, char** argv) {
  using namespace raft;
  if (argc < 3) return refused("expected LEVEL SEEDS [RULE]");
  plain_node = find_node_type("plain-membership", argc > 3 ? argv[3] : "").value();
  const auto set_seeds = [&](Level& level) {
    if (level.campaign > 0) level.campaign = std::stoull(argv[2]);
  };
  return grade({Task::level, argv[1]}, {.make_stranger = make_stranger<PlainAsReader>,
                                        .make_host = make_own_host<make_stranger<PlainAsReader>>,
                                        .top = RAFT_SOURCE_DIR,
                                        .before_level = set_seeds});
}
