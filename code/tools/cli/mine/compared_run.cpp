#include "tools/cli/mine/compared_run.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "tools/cli/mine/book_state.h"

namespace raft::mine {
namespace {

using plain_host::Database;

// Each compared step copies the whole log, so a long run can take minutes. The cause of a stall is
// in its first steps as a rule, or else it repeats until the end.
constexpr std::size_t max_entries_copied_from_start = 2'000'000;
constexpr std::size_t last_steps_compared = 1'000;

struct ActiveComparison {
  const FailedRun& run;
  StateAccess readers;
  StateAccess books;
  bool may_skip;
  bool has_skipped = false;
  std::size_t entries_copied = 0;
  RunDifferences found = {};
  std::size_t position = 0;  // the most steps that any repeated run has had
};
thread_local ActiveComparison* active_comparison = nullptr;

// Ends the repeated run before the reader's code crashes again.
struct ReachedCrash {};

// The steps that are taken during its lifetime belong to no run.
class OutsideTheRun {
 public:
  OutsideTheRun() = default;
  OutsideTheRun(const OutsideTheRun&) = delete;
  OutsideTheRun& operator=(const OutsideTheRun&) = delete;
  ~OutsideTheRun() { StepScope::current = context; }

  const StepScope::Context context = std::exchange(StepScope::current, {});
};

// A demo has several runs, and only the failed one is compared.
bool follows_failed_run(const StepScope::Context& now) {
  const Trace& failed = active_comparison->run.trace;
  const Trace& trace = *now.trace;
  const std::size_t count = trace.steps.size();
  if (trace.header.seed != failed.header.seed || trace.header.node != failed.header.node ||
      count > failed.steps.size()) {
    return false;
  }
  if (count < failed.steps.size() && now.now > failed.steps[count]->at) return false;
  if (count == 0) return true;
  const RecordedStep& step = *trace.steps.back();
  const RecordedStep& expected = *failed.steps[count - 1];
  return step.server == expected.server && step.at == expected.at &&
         expected.input.starts_with(step.input) &&
         std::ranges::equal(step.fields, expected.fields, {}, &NamedValue::value,
                            &NamedValue::value);
}

bool is_about_to_crash(const StepScope::Context& now) {
  const FailedRun& run = active_comparison->run;
  return run.failure == FailedRun::Failure::crash && now.server == run.trace.events.back().server &&
         now.now == run.trace.events.back().at &&
         now.trace->steps.size() + 1 >= run.trace.steps.size();
}

bool is_in_skipped_middle(const StepScope::Context& now) {
  const ActiveComparison& comparison = *active_comparison;
  return comparison.may_skip && comparison.entries_copied > max_entries_copied_from_start &&
         now.trace->steps.size() + last_steps_compared < comparison.run.trace.steps.size();
}

// A step's position, which is the server's last for a save or an apply.
std::size_t position_in(const Trace& trace, ServerId server) {
  std::size_t count = trace.steps.size();
  while (count > 1 && trace.steps[count - 1]->server != server) --count;
  return count - 1;
}

std::string cause_of(const ServerInput& input, const RecordedStep& step) {
  if (std::holds_alternative<SaveCall>(input)) return "saves";
  if (std::holds_alternative<ApplyCall>(input)) return "applies";
  if (input_as<Tick>(input) != nullptr) return "ticks";
  return step.input.substr(0, step.input.find(" from "));
}

// Follows one server from its start until it stops.
class ServerComparison {
 public:
  ServerComparison(ServerCopy books, const Timing& timing)
      : books_(std::move(books)), timing_(timing) {}

  // `run` makes the real call into `server`. The comparison uses copies.
  template <class Server>
  void call(const ServerInput& input, const Server& server, const std::function<void()>& run) {
    if (!plain_host::is_recording()) return run();  // the simulator is only looking ahead
    follows_ = follows_ && follows_failed_run(StepScope::current);
    if (!follows_) return run();
    if (is_about_to_crash(StepScope::current)) throw ReachedCrash{};
    if (is_in_skipped_middle(StepScope::current)) {
      skip(StepScope::current.server);
      return run();
    }
    // The book's storage must see every save to keep up.
    if (has_skipped_ && std::holds_alternative<SaveCall>(input)) return run();

    const bool is_tick = input_as<Tick>(input) != nullptr;
    std::optional<ServerCopy> before;
    if (!is_tick || !quiet_since_) before.emplace(server, active_comparison->readers);
    const std::size_t steps = StepScope::current.trace->steps.size();
    run();
    follows_ = follows_failed_run(StepScope::current);
    if (!follows_) return;

    const OutsideTheRun outside;
    const bool is_idle = is_tick && outside.context.trace->steps.size() == steps;
    if (is_tick && is_new(outside.context))
      active_comparison->found.groups.tick(outside.context.server.value);
    if (!before) {
      // Most steps are idle ticks, which need no new copy of the state.
      if (is_idle && books_.run(input).idle) return static_cast<void>(++quiet_ticks_);
      before = std::move(quiet_since_);
      for (; quiet_ticks_ > 0; --quiet_ticks_) before->run(input);
    }
    compare(input, *before, is_idle, outside.context);
  }

 private:
  // Two of a demo's runs can begin with the same steps.
  static bool is_new(const StepScope::Context& now) {
    std::size_t& position = active_comparison->position;
    position = std::max(position, now.trace->steps.size());
    return now.trace->steps.size() == position;
  }

  void skip(ServerId server) {
    has_skipped_ = active_comparison->has_skipped = true;
    quiet_since_.reset();
    active_comparison->found.groups.discard(server.value);  // it may catch up unseen
  }

  static Outcome outcome_of(ServerCopy& server, const ServerInput& input) {
    ServerOutput output = server.run(input);
    return {server.state(), std::move(output)};
  }

  void compare(const ServerInput& input, const ServerCopy& before, bool is_idle,
               const StepScope::Context& now) {
    quiet_since_.reset();
    quiet_ticks_ = 0;
    const ServerState state = before.state();
    active_comparison->entries_copied += state.log.size();
    if (!book_can_take(state)) return;
    if (!is_start(input)) books_.set_state(state);
    ServerCopy books_before = books_;
    ServerCopy after = before;
    const Outcome yours = outcome_of(after, input);
    const Outcome books = outcome_of(books_, input);
    if (is_idle && books.output.idle) quiet_since_ = std::move(after);
    if (!is_new(now)) return;

    RunDifferences& found = active_comparison->found;
    for (const std::string_view name : books.state.variables) {
      if (is_start(input) && !yours.state.has(name)) found.not_copied.emplace(name);
    }
    found.groups.observe(now.server.value, yours, is_start(input));
    const ComparedStep compared{input, timing_, state, yours, books};
    auto differences = compare_step(compared);
    found.agreeing.add(compared, differences, before, books_before);
    if (differences.empty()) return;
    const Trace& trace = *now.trace;
    const std::size_t last = position_in(trace, now.server);
    const auto step = std::make_shared<DifferingStep>(
        DifferingStep{now.server, now.now, is_idle ? trace.steps.size() : last, trace.events.size(),
                      is_idle, cause_of(input, *trace.steps[last]), input, before,
                      std::move(books_before), std::move(differences), timing_});
    if (const auto* proposal = input_as<Propose>(input)) {
      step->commands.assign(proposal->commands.begin(), proposal->commands.end());
      step->input = Input{Propose{step->commands, proposal->ticket}};
    }
    found.groups.add(step, yours.state);
  }

  ServerCopy books_;
  Timing timing_;
  bool follows_ = true;
  bool has_skipped_ = false;
  std::optional<ServerCopy> quiet_since_;  // the reader's server before its latest idle ticks
  unsigned quiet_ticks_ = 0;
};

class ComparedHost final : public Host {
 public:
  ComparedHost(std::unique_ptr<Host> host, ServerComparison comparison)
      : host_(std::move(host)), comparison_(std::move(comparison)) {}

  void step(const Input& input, Effects& effects, Occurrences& occurrences) override {
    comparison_.call(plain_host::DatabaseInput{input}, *host_,
                     [&] { host_->step(input, effects, occurrences); });
  }
  bool restore(const Saved& saved, Effects& effects, Occurrences& occurrences) override {
    bool restored = false;
    comparison_.call(RestoreCall{saved}, *host_,
                     [&] { restored = host_->restore(saved, effects, occurrences); });
    return restored;
  }

  std::unique_ptr<Host> clone() const override { return std::make_unique<ComparedHost>(*this); }
  View view() const override { return host_->view(); }
  const Log& log() const override { return host_->log(); }
  std::uint64_t digest() const override { return host_->digest(); }
  std::uint64_t digest(const Relabelling& names) const override { return host_->digest(names); }
  bool treats_all_alike() const override { return host_->treats_all_alike(); }

 private:
  Cloned<Host> host_;
  ServerComparison comparison_;
};

class ComparedDatabase final : public Database {
 public:
  ComparedDatabase(std::unique_ptr<Database> database, ServerComparison comparison)
      : database_(std::move(database)), comparison_(std::move(comparison)) {}

  std::optional<std::string> load(plain_host::DatabaseDisk& disk,
                                  std::span<const Snapshot> snapshots) override {
    std::optional<std::string> error;
    comparison_.call(LoadCall{disk, {snapshots.begin(), snapshots.end()}}, *database_,
                     [&] { error = database_->load(disk, snapshots); });
    return error;
  }
  bool step(const plain_host::DatabaseInput& input, Effects& effects,
            Occurrences& occurrences) override {
    bool has_effect = false;
    comparison_.call(input, *database_,
                     [&] { has_effect = database_->step(input, effects, occurrences); });
    return has_effect;
  }
  void save(plain_host::DatabaseDisk& disk) override {
    comparison_.call(SaveCall{disk}, *database_, [&] { database_->save(disk); });
  }
  void apply(Deeds& deeds) override {
    comparison_.call(ApplyCall{}, *database_, [&] { database_->apply(deeds); });
  }

  std::unique_ptr<Database> clone() const override {
    return std::make_unique<ComparedDatabase>(*this);
  }
  bool took_snapshot() const override { return database_->took_snapshot(); }
  bool counts_pre_vote(const Message& reply) const override {
    return database_->counts_pre_vote(reply);
  }
  View view() const override { return database_->view(); }
  KeyValueStore store() const override { return database_->store(); }
  LogIndex applied() const override { return database_->applied(); }
  std::unique_ptr<Host> host() const override { return database_->host(); }
  void add_to(RelabelledDigest& digest) const override { database_->add_to(digest); }

 private:
  Cloned<Database> database_;
  ServerComparison comparison_;
};

void repeat_run(ActiveComparison& comparison) {
  active_comparison = &comparison;
  try {
    comparison.run.repeat();
  } catch (const ReachedCrash&) {  // NOLINT(bugprone-empty-catch): every earlier step is compared
  }
  active_comparison = nullptr;
}

bool has_found_harm(const ActiveComparison& comparison) {
  const std::vector<DifferenceGroup> groups = comparison.found.groups.ranked(comparison.run);
  return !groups.empty() && groups.front().concern <= Concern::progress;
}

}  // namespace

RunDifferences compare_each_step(const FailedRun& run, unsigned chapter, StateAccess readers) {
  const bool may_skip =
      run.failure == FailedRun::Failure::stall || run.failure == FailedRun::Failure::expectation;
  ActiveComparison first{run, readers, book_state_access(chapter), may_skip};
  repeat_run(first);
  if (!first.has_skipped || has_found_harm(first)) return std::move(first.found);
  ActiveComparison whole{run, readers, first.books, /*may_skip=*/false};
  repeat_run(whole);
  return std::move(whole.found);
}

std::unique_ptr<Host> compared(std::unique_ptr<Host> host, const Setup& setup) {
  if (active_comparison == nullptr) return host;
  const OutsideTheRun outside;
  const ServerCopy books(*active_comparison->run.books.make(setup), active_comparison->books);
  return std::make_unique<ComparedHost>(std::move(host), ServerComparison(books, setup.timing));
}

std::unique_ptr<Database> compared(std::unique_ptr<Database> database, const Setup& setup) {
  if (active_comparison == nullptr || !active_comparison->run.books.make_whole) return database;
  const OutsideTheRun outside;
  const auto driver = active_comparison->run.books.make_driver();
  const ServerCopy books(*plain_host::new_database(*driver, setup), active_comparison->books);
  return std::make_unique<ComparedDatabase>(std::move(database),
                                            ServerComparison(books, setup.timing));
}

}  // namespace raft::mine
