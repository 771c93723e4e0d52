#include "raft/testing/experiment.h"

#include <algorithm>
#include <locale>
#include <memory>
#include <set>
#include <sstream>

namespace raft::testing {
namespace {

// A fresh heap hands out addresses in the same order each time, which a replica's does not.
class HeapShuffler {
 public:
  void shuffle(Random& random) {
    for (std::size_t size = 16; size <= 256; size += 16) {
      for (int i = 0; i < 4; ++i) blocks_.emplace_back(size);
    }
    while (blocks_.size() > 256 || (!blocks_.empty() && random.between(0, 63) != 0)) {
      std::swap(blocks_[random.between(0, blocks_.size() - 1)], blocks_.back());
      blocks_.pop_back();
    }
  }

 private:
  std::vector<std::vector<char>> blocks_;
};

// The machine of an experiment, and the machines that replace it.
class Subject {
 public:
  Subject(const FuzzOptions& options, bool upgraded)
      : options_(options), upgraded_(upgraded), machine_(make_machine(options, upgraded)) {}

  const net::StateMachine& machine() const { return *machine_; }
  bool is_upgraded() const { return upgraded_; }
  /// The call that the last step has reached.
  const std::string& call() const { return call_; }
  /// False if a restore has returned false.
  bool take(const Step& step, std::string& result);

 private:
  std::string write(net::SnapshotView view);
  bool restore();
  void replay(net::StateMachine& machine, std::size_t first, std::size_t last);

  const FuzzOptions& options_;
  bool upgraded_;
  std::unique_ptr<net::StateMachine> machine_;
  std::vector<LoggedCommand> applied_;
  std::size_t fell_behind_at_ = 0;  // a number of commands
  net::SnapshotView view_;
  std::size_t view_taken_at_ = 0;  // likewise
  std::string call_;
};

bool Subject::take(const Step& step, std::string& result) {
  using enum Step::Kind;
  call_ = step.kind == lead || step.kind == follow ? "leadership_changed()" : "snapshot()";
  switch (step.kind) {
    case apply:
      call_ = "apply(" + quote(step.command.bytes) + ")";
      applied_.push_back(step.command);
      machine_->set_context(step.command.context);
      result = machine_->apply(step.command.bytes);
      break;
    case query:
      ask(*machine_, step.command.bytes);
      break;
    case lead:
    case follow:
      machine_->leadership_changed(step.kind == lead);
      break;
    case snapshot:
      write(machine_->snapshot_view());
      break;
    case fall_behind:
      fell_behind_at_ = applied_.size();
      break;
    case take_view:
      view_ = machine_->snapshot_view();
      view_taken_at_ = applied_.size();
      break;
    case change_program:
      upgraded_ = !upgraded_;
      return this->restore();
    case Step::Kind::restore:
      return this->restore();
  }
  return true;
}

std::string Subject::write(net::SnapshotView view) {
  std::ostringstream out;
  out.imbue(std::locale::classic());
  if (view) view(out);
  return std::move(out).str();
}

bool Subject::restore() {
  const std::size_t covered = view_ ? view_taken_at_ : applied_.size();
  const std::string bytes =
      write(view_ ? std::exchange(view_, nullptr) : machine_->snapshot_view());
  call_ = "restore()";
  machine_ = make_machine(options_, upgraded_);
  replay(*machine_, 0, std::exchange(fell_behind_at_, 0));
  if (covered > 0) machine_->set_context(applied_[covered - 1].context);
  std::istringstream in(bytes);
  in.imbue(std::locale::classic());
  if (!machine_->restore_stream(in, bytes.size())) return false;
  replay(*machine_, covered, applied_.size());
  return true;
}

void Subject::replay(net::StateMachine& machine, std::size_t first, std::size_t last) {
  for (std::size_t i = first; i < last; ++i) {
    machine.set_context(applied_[i].context);
    machine.apply(applied_[i].bytes);
  }
}

std::optional<Difference> compare_lines(const std::vector<Transcript::Line>& actual,
                                        const std::vector<Transcript::Line>& expected) {
  for (std::size_t i = 0; i < std::min(actual.size(), expected.size()); ++i) {
    const std::string& own = actual[i].result;
    const std::string& other = expected[i].result;
    if (own == other) continue;
    return Difference{actual[i].steps, actual[i].call + " returned " +
                                           quote_difference(own, other) + " instead of " +
                                           quote_difference(other, own)};
  }
  return std::nullopt;
}

}  // namespace

Transcript Laboratory::run(const Experiment& experiment) {
  const bool has_upgrade = static_cast<bool>(options_.upgraded_machine);
  HeapShuffler heap;
  Subject subject(options_, has_upgrade && !experiment.starts_old);
  Transcript transcript;
  std::set<std::uint64_t> calls;
  std::size_t taken = 0;
  for (const Step& step : experiment.steps) {
    if (experiment.shuffles_heap) heap.shuffle(random_);
    std::string result;
    std::optional<std::string> failure;
    try {
      if (!subject.take(step, result)) failure = "returned false";
    } catch (...) {
      failure = describe_exception();
    }
    ++taken;
    if (!failure) failure = check_invariant(options_, subject.machine());
    if (failure) {
      transcript.failure = {subject.call(), *failure, taken};
      return transcript;
    }
    if (step.kind != Step::Kind::apply || !calls.insert(step.command.call).second) continue;
    if (!subject.machine().has_deterministic_results()) continue;
    transcript.results.push_back({subject.call(), std::move(result), taken});
  }
  // An upgrade may add queries, so only those of one program are compared.
  if (has_upgrade && !subject.is_upgraded()) return transcript;
  for (const std::string& query : queries_) {
    transcript.answers.push_back(
        {"query(" + quote(query) + ")", ask(subject.machine(), query), taken});
  }
  return transcript;
}

std::optional<Difference> Laboratory::find_difference(const Experiment& experiment) {
  return compare(run(experiment), run(commands_alone(experiment)));
}

Experiment commands_alone(const Experiment& experiment) {
  Experiment alone;
  std::set<std::uint64_t> calls;
  for (const Step& step : experiment.steps) {
    if (step.kind != Step::Kind::apply) continue;
    if (calls.insert(step.command.call).second) alone.steps.push_back(step);
  }
  return alone;
}

std::optional<Difference> compare(const Transcript& actual, const Transcript& expected) {
  if (auto difference = compare_lines(actual.results, expected.results)) return difference;
  if (const auto& failure = actual.failure) {
    return Difference{failure->steps, failure->call + " " + failure->result};
  }
  return compare_lines(actual.answers, expected.answers);
}

}  // namespace raft::testing
