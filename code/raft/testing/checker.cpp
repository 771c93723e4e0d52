#include "raft/testing/checker.h"

#include <algorithm>
#include <istream>
#include <ostream>
#include <type_traits>
#include <utility>

#include "raft/storage/encoding.h"

namespace raft::testing {
namespace {

constexpr int queries_per_command = 4;

std::string name_of(net::ReplicaId replica) {
  return replica == 0 ? "A machine outside the cluster" : "S" + std::to_string(replica);
}

}  // namespace

std::string with_call_number(std::uint64_t call, std::string_view command) {
  std::string bytes;
  storage::Encoder(bytes).u64(call);
  return bytes.append(command);
}

std::string_view without_call_number(std::string_view command) {
  return command.substr(sizeof(std::uint64_t));
}

// ---- A replica's machine

class Checker::CheckedMachine final : public net::StreamingStateMachine {
 public:
  CheckedMachine(Checker& checker, net::ReplicaId replica, bool upgraded)
      : checker_(checker),
        machine_(make_machine(checker.options_, upgraded)),
        replica_(replica),
        upgraded_(upgraded) {}

  std::string apply(std::string_view bytes) override {
    LoggedCommand command{context(), storage::Decoder(bytes).u64(),
                          std::string(without_call_number(bytes))};
    checker_.add_command(command);
    const std::string result =
        guarded("apply(" + quote(command.bytes) + ")", [&] { return own().apply(command.bytes); });
    applied_ = context().index;
    checker_.applied(witness(), *machine_, command, result);
    return result;
  }
  std::string query(std::string_view request) const override { return own().query(request); }

  net::SnapshotView snapshot_view() const override {
    auto view = guarded("snapshot()", [&] { return own().snapshot_view(); });
    if (!view) return view;
    return [this, view = std::move(view)](std::ostream& out) mutable {
      guarded("a snapshot's view", [&] { view(out); });
    };
  }

  bool restore_stream(std::istream& in, std::uint64_t size) override {
    restored_ = "restored the snapshot of entry " + std::to_string(context().index);
    if (applied_ != 0) restored_ += " over its state at entry " + std::to_string(applied_);
    checker_.record_(replica_, Recording::Note{name_of(replica_) + " has " + restored_ + "."});
    if (!guarded("restore()", [&] { return own().restore_stream(in, size); })) {
      checker_.misbehaved(witness(), context().index, "returned false from restore()");
      return false;
    }
    applied_ = context().index;
    checker_.inspect(witness(), *machine_);
    return true;
  }

  void leadership_changed(bool leads) override {
    has_led_ = true;
    guarded("leadership_changed()", [&] { own().leadership_changed(leads); });
  }
  std::uint32_t machine_version() const override { return machine_->machine_version(); }
  bool has_deterministic_results() const override { return machine_->has_deterministic_results(); }

 private:
  net::StateMachine& own() const {
    machine_->set_context(context());
    return *machine_;
  }

  template <class Call>
  std::invoke_result_t<Call> guarded(const std::string& name, Call call) const try {
    return call();
  } catch (...) {
    checker_.misbehaved(witness(), context().index, describe_exception() + " from " + name);
    throw;
  }

  Witness witness() const {
    std::string history = "It had " + restored_;
    if (has_led_) history += ", and had led";
    if (checker_.options_.upgraded_machine) {
      history += upgraded_ ? ". It ran the upgraded program" : ". It ran the old program";
    }
    return {replica_, upgraded_, has_deterministic_results(), history + "."};
  }

  Checker& checker_;
  std::unique_ptr<net::StateMachine> machine_;
  net::ReplicaId replica_;
  bool upgraded_;
  std::uint64_t applied_ = 0;
  std::string restored_ = "applied every entry";
  bool has_led_ = false;
};

Checker::Checker(const FuzzOptions& options, std::uint64_t seed, Record record)
    : options_(options),
      random_(seed),
      record_(std::move(record)),
      reference_(make_machine(options, static_cast<bool>(options.upgraded_machine))) {}

MachineFactory Checker::factory(net::ReplicaId replica, bool upgraded) {
  return [=, this] { return std::make_unique<CheckedMachine>(*this, replica, upgraded); };
}

// ---- Comparing

// This comes before the call, so that the commands include one that throws.
void Checker::add_command(const LoggedCommand& command) {
  if (symptom_ || (!commands_.empty() && command.context.index <= commands_.back().context.index)) {
    return;
  }
  commands_.push_back(command);
}

void Checker::applied(const Witness& witness, const net::StateMachine& machine,
                      const LoggedCommand& command, const std::string& result) {
  if (symptom_) return;
  const std::uint64_t index = command.context.index;
  record_(witness.replica, Recording::Applied{{index}, command.bytes, result});
  if (auto wrong = check_invariant(options_, machine)) return misbehaved(witness, index, *wrong);
  if (!entries_.contains(index)) add_entry(command, witness.replica);
  std::optional<Outcome>& first = entries_[index].result;
  if (!first) first = {result, witness};
  if (witness.deterministic_results && first->witness.deterministic_results) {
    compare(*first, {result, witness}, "apply(" + quote(command.bytes) + ")", index);
  }
  ask_queries(witness, machine);
}

void Checker::add_entry(const LoggedCommand& command, net::ReplicaId replica) {
  const std::uint64_t index = command.context.index;
  CheckedEntry& entry = entries_[index];
  for (int i = 0; i < queries_per_command && options_.query; ++i) {
    entry.probes.push_back({options_.query(random_)});
  }
  const bool upgraded = static_cast<bool>(options_.upgraded_machine);
  const Witness witness{0, upgraded, reference_->has_deterministic_results(),
                        std::string("It had applied each client's command once") +
                            (upgraded ? ". It ran the upgraded program." : ".")};
  reference_->set_context(command.context);
  if (const auto [first, is_new] = applied_at_.try_emplace(command.call, index); is_new) {
    try {
      entry.result = {reference_->apply(command.bytes), witness};
    } catch (...) {
      return misbehaved(witness, index,
                        describe_exception() + " from apply(" + quote(command.bytes) + ")");
    }
  } else if (options_.retry != Retry::without_request_id) {
    return fail(replica, {"The library applied a command twice",
                          index,
                          {"It was also at entry " + std::to_string(first->second) + "."}});
  }
  ask_queries(witness, *reference_);
}

void Checker::inspect(const Witness& witness, const net::StateMachine& machine) {
  if (auto wrong = check_invariant(options_, machine)) {
    return misbehaved(witness, machine.context().index, *wrong);
  }
  ask_queries(witness, machine);
}

// Each replica gets other queries, so that one which changes the state makes them differ.
void Checker::ask_queries(const Witness& witness, const net::StateMachine& machine) {
  const auto entry = entries_.find(machine.context().index);
  if (entry == entries_.end()) return;
  for (Probe& probe : entry->second.probes) {
    if (symptom_ || (witness.replica != 0 && random_.between(0, 1) == 0)) continue;
    const Outcome answer{ask(machine, probe.query), witness};
    Outcome& first = probe.answers.try_emplace(witness.upgraded, answer).first->second;
    compare(first, answer, "query(" + quote(probe.query) + ")", entry->first);
    if (symptom_) symptom_->query = probe.query;
  }
}

void Checker::compare(Outcome& first, const Outcome& next, const std::string& call,
                      std::uint64_t index) {
  if (first.bytes == next.bytes) {
    if (first.witness.replica == 0) first.witness = next.witness;  // a replay can show this one
    return;
  }
  const auto fact = [&](const Outcome& one, const Outcome& other) {
    return name_of(one.witness.replica) + " returned " + quote_difference(one.bytes, other.bytes) +
           " from " + call + " (index " + std::to_string(index) + "). " + one.witness.history;
  };
  std::string earlier = fact(first, next);
  if (first.witness.replica == next.witness.replica) earlier += " That was an earlier call.";
  fail(next.witness.replica, {"The replicas differ", index, {fact(next, first), earlier}});
}

void Checker::check_result(std::uint64_t call, const std::string& result) {
  if (symptom_ || options_.retry == Retry::without_request_id) return;
  const auto applied = applied_at_.find(call);
  if (applied == applied_at_.end()) {
    return fail(0, {"The library returned a result for a command that it has not applied"});
  }
  const Outcome& first = *entries_.at(applied->second).result;
  if (first.bytes == result || !first.witness.deterministic_results) return;
  fail(0, {"The library returned " + quote(result) + " instead of " + quote(first.bytes),
           applied->second});
}

// ---- The symptom

void Checker::misbehaved(const Witness& witness, std::uint64_t index, const std::string& what) {
  fail(witness.replica, {"The state machine failed",
                         index,
                         {name_of(witness.replica) + " " + what + " (index " +
                          std::to_string(index) + "). " + witness.history}});
}

void Checker::fail(net::ReplicaId replica, Symptom symptom) {
  if (symptom_) return;
  record_(replica, Recording::Failed{symptom.facts.empty() ? std::vector{symptom.headline + "."}
                                                           : symptom.facts});
  symptom_ = std::move(symptom);
}

std::vector<std::string> Checker::queries() const {
  constexpr std::size_t max_queries = 64;
  std::vector<std::string> queries;
  if (symptom_ && symptom_->query) queries.push_back(*symptom_->query);
  for (const auto& [index, entry] : entries_) {
    for (const Probe& probe : entry.probes) {
      const bool is_new = std::ranges::count(queries, probe.query) == 0;
      if (is_new && queries.size() < max_queries) queries.push_back(probe.query);
    }
  }
  return queries;
}

}  // namespace raft::testing
