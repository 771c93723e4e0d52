#include "tools/cli/mine/compare/watched_call.h"

#include <algorithm>
#include <utility>

#include "analysis/trace/message_kind.h"
#include "tools/cli/mine/compare/book_program.h"
#include "tools/cli/mine/compare/test_run.h"

namespace raft::mine {

TestRun TestRun::current;

namespace {

// A stalled cluster runs for a long time. Its cause is in the first steps of its case, or else it
// repeats until the end.
constexpr std::size_t max_comparisons_from_start = 8'000;
constexpr std::size_t last_calls_compared = 8'000;

bool is_in_failing_case(std::size_t call) {
  return call > TestRun::current.failure->calls_before_case;
}

bool is_worth_comparing(std::size_t call) {
  const TestRun& run = TestRun::current;
  if (!run.failure) return false;
  return call + last_calls_compared > run.failure->finished_calls ||
         (is_in_failing_case(call) && run.comparisons < max_comparisons_from_start);
}

RunDifferences& differences_at(std::size_t call) {
  TestRun& run = TestRun::current;
  return is_in_failing_case(call) ? run.in_failing_case : run.in_earlier_cases;
}

const ServerInput& tick_input() {
  static const ServerInput input = TestCall{.input = Tick{}};
  return input;
}

// These leave the timers alone, and give Replica::apply nothing new to do.
bool only_follows_up(TestedFunction function) {
  using enum TestedFunction;
  return function == next_to_apply || function == persistent_state || function == can_read ||
         function == apply || function == save;
}

Outcome outcome_of_call(ServerCopy& server, const ServerInput& input) {
  ServerOutput output = server.run(input);
  return {server.state(), std::move(output)};
}

std::string cause_of_call(const ServerInput& input) {
  if (const Message* message = input_as<Message>(input)) {
    return std::string(name_of(kind_of(*message)));
  }
  const auto* call = std::get_if<TestCall>(&input);
  return std::string(call != nullptr ? function_name(call->function) : "a step");
}

}  // namespace

ServerWatch::ServerWatch(ServerState::Servers first_voters)
    : first_voters_(std::move(first_voters)) {
  TestRun& run = TestRun::current;
  if (run.servers++ == 0 && run.progress != nullptr) run.progress->calls_before_case = run.calls;
}

ServerWatch::ServerWatch(const ServerWatch& other) : ServerWatch(other.first_voters_) {}

ServerWatch& ServerWatch::operator=(const ServerWatch& other) {
  if (this == &other) return *this;
  discard();
  first_voters_ = other.first_voters_;
  idle_.reset();
  may_apply_ = true;
  return *this;
}

ServerWatch::~ServerWatch() {
  discard();
  --TestRun::current.servers;
}

void ServerWatch::discard() {
  if (instance_ != 0) differences_at(instance_).groups.discard(instance_);
  instance_ = 0;
}

WatchedCall::WatchedCall(TestedFunction function, ServerWatch& watch, StorageWatch* storage)
    : function_(function), watch_(watch), storage_(storage) {
  TestRun& run = TestRun::current;
  if (run.runs_copy || run.progress == nullptr) return;
  number_ = ++run.calls;
  ++run.open_calls;
  run.progress->is_in_call = true;
  will_not_return_ =
      run.failure && run.failure->is_in_call && number_ > run.failure->finished_calls;
  harmful_before_ = run.harmful_steps;
  if (run.skips_calls) return;
  is_compared_ = is_worth_comparing(number_);
  if (!is_compared_) {
    watch_.idle_.reset();
    if (storage_ != nullptr) storage_->has_missed_save = true;
  } else if (storage_ != nullptr) {
    is_compared_ = !storage_->has_missed_save;
  } else if (function == TestedFunction::apply && !std::exchange(watch_.may_apply_, false)) {
    is_compared_ = false;
    skips_inner_calls_ = run.skips_calls = true;
  }
}

bool WatchedCall::needs_copy() const {
  if (will_not_return_) return true;
  return is_compared_ && (function_ != TestedFunction::tick || !watch_.idle_);
}

void WatchedCall::prepare(std::unique_ptr<TestedProgram> copy, TestCall arguments) {
  if (watch_.instance_ == 0) watch_.instance_ = number_;
  watch_.settings_ = copy->settings();
  before_.emplace(std::move(copy));
  arguments.function = function_;
  input_ = std::move(arguments);
  if (will_not_return_) end_before_call();
}

void WatchedCall::end_before_call() {
  TestRun& run = TestRun::current;
  run.runs_copy = true;
  const ServerState state = before_->state();
  if (book_can_take(state) && (storage_ == nullptr || !storage_->has_missed_save)) {
    run.unfinished.emplace(*input_, watch_.settings_.timing, *before_, books_in(state));
  }
  run.on_failure();
}

ServerCopy WatchedCall::books_in(const ServerState& state) const {
  const auto seed = static_cast<unsigned>(stirred(number_));
  ServerCopy books =
      storage_ != nullptr && storage_->books
          ? *storage_->books
          : books_program(TestRun::current.chapter, watch_.first_voters_, seed, watch_.settings_);
  books.set_state(state);
  return books;
}

WatchedCall::~WatchedCall() {
  if (number_ == 0) return;
  TestRun& run = TestRun::current;
  if (skips_inner_calls_) run.skips_calls = false;
  run.runs_copy = true;
  if (is_compared_ && function_ == TestedFunction::tick) {
    compare_tick();
  } else if (is_compared_) {
    compare(*before_, *input_);
  }
  if (--run.open_calls == 0) {
    const bool is_last =
        run.failure && !run.failure->is_in_call && run.calls >= run.failure->finished_calls;
    if (is_last) run.on_failure();
    run.progress->finished_calls = run.calls;
    run.progress->is_in_call = false;
  }
  run.runs_copy = false;
}

void WatchedCall::compare_tick() {
  differences_at(number_).groups.tick(watch_.instance_);
  if (!before_) {
    ServerWatch::IdleTicks& idle = *watch_.idle_;
    if (is_idle && idle.books.run(tick_input()).idle) return static_cast<void>(++idle.count);
    before_ = std::move(idle.yours);
    for (; idle.count > 0; --idle.count) before_->run(tick_input());
  }
  compare(*before_, tick_input());
}

void WatchedCall::compare(const ServerCopy& before, const ServerInput& input) {
  TestRun& run = TestRun::current;
  if (is_in_failing_case(number_)) ++run.comparisons;
  if (!only_follows_up(function_)) watch_.idle_.reset();
  if (!only_follows_up(function_) && !is_idle) watch_.may_apply_ = true;
  const ServerState state = before.state();
  if (!book_can_take(state)) {
    if (storage_ != nullptr) storage_->has_missed_save = true;
    return;
  }

  ServerCopy books_before = books_in(state);
  ServerCopy yours_after = before;
  ServerCopy books_after = books_before;
  const Outcome yours = outcome_of_call(yours_after, input);
  const Outcome books = outcome_of_call(books_after, input);
  if (storage_ != nullptr) {
    storage_->books = std::move(books_after);
  } else if (yours.output.idle && books.output.idle) {
    watch_.idle_ =
        std::make_unique<ServerWatch::IdleTicks>(std::move(yours_after), std::move(books_after));
  }

  RunDifferences& found = differences_at(number_);
  for (const std::string_view name : books.state.variables) {
    if (!yours.state.has(name)) run.in_failing_case.not_copied.emplace(name);
  }
  found.groups.observe(watch_.instance_, yours, is_start(input));
  // A difference in a call that this one made is the more precise.
  if (run.harmful_steps != harmful_before_) return;
  const ComparedStep compared{input, watch_.settings_.timing, state, yours, books};
  auto differences = compare_step(compared);
  run.in_failing_case.agreeing.add(compared, differences, before, books_before);
  if (differences.empty()) return;
  if (std::ranges::min(differences, {}, &Difference::concern).concern <= Concern::progress) {
    ++run.harmful_steps;
  }
  // A test has no clock, so a step's time is the number of its call.
  const auto step = std::make_shared<DifferingStep>(
      DifferingStep{plain_host::to_server(state.id), VirtualTime(number_), number_, 0,
                    yours.output.idle, cause_of_call(input), input, before, std::move(books_before),
                    std::move(differences), watch_.settings_.timing});
  step->instance = watch_.instance_;
  found.groups.add(step, yours.state);
}

}  // namespace raft::mine
