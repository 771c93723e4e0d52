#pragma once
/// @file
/// Compares the state machines of one run with each other, and with a *reference*: a machine that
/// applies each client's command once, and is never restored.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/core/random.h"
#include "raft/testing/fuzz.h"
#include "raft/testing/observations.h"
#include "raft/testing/recording.h"

namespace raft::testing {

/// What went wrong in a run.
struct Symptom {
  std::string headline = {};
  std::uint64_t index = 0;
  std::vector<std::string> facts = {};    ///< sentences, each about one machine
  std::optional<std::string> query = {};  ///< that showed it
};

/// The cluster's commands start with the number of their call, which the machine does not see.
std::string with_call_number(std::uint64_t call, std::string_view command);
std::string_view without_call_number(std::string_view command);

/// Not thread-safe.
class Checker {
 public:
  /// Receives the events of a replica's state machine.
  using Record = std::function<void(net::ReplicaId, Recording::What)>;

  Checker(const FuzzOptions& options, std::uint64_t seed, Record record);

  /// Makes the user's machines, and checks their calls. This object must outlive them.
  MachineFactory factory(net::ReplicaId replica, bool upgraded);
  /// A client has got this result.
  void check_result(std::uint64_t call, const std::string& result);
  /// Keeps only the first symptom.
  void fail(net::ReplicaId replica, Symptom symptom);

  const std::optional<Symptom>& symptom() const { return symptom_; }
  /// Those that any replica has applied, in order.
  const std::vector<LoggedCommand>& commands() const { return commands_; }
  /// Those that were asked, without repeats, and with that of the symptom first.
  std::vector<std::string> queries() const;

 private:
  class CheckedMachine;
  // A machine at one moment.
  struct Witness {
    net::ReplicaId replica = 0;  // 0: the reference
    bool upgraded = false;
    bool deterministic_results = true;
    std::string history = {};
  };
  // The first outcome of a call, and a machine that had it.
  struct Outcome {
    std::string bytes;
    Witness witness;
  };
  struct Probe {
    std::string query;
    std::map<bool, Outcome> answers = {};  // by program, since an upgrade may add queries
  };
  struct CheckedEntry {
    std::optional<Outcome> result = {};
    std::vector<Probe> probes = {};
  };

  void add_command(const LoggedCommand& command);
  void applied(const Witness& witness, const net::StateMachine& machine,
               const LoggedCommand& command, const std::string& result);
  void add_entry(const LoggedCommand& command, net::ReplicaId replica);
  void inspect(const Witness& witness, const net::StateMachine& machine);
  void ask_queries(const Witness& witness, const net::StateMachine& machine);
  void compare(Outcome& first, const Outcome& next, const std::string& call, std::uint64_t index);
  void misbehaved(const Witness& witness, std::uint64_t index, const std::string& what);

  const FuzzOptions& options_;
  Random random_;
  Record record_;
  std::unique_ptr<net::StateMachine> reference_;
  std::vector<LoggedCommand> commands_;
  std::map<std::uint64_t, CheckedEntry> entries_;      // by index
  std::map<std::uint64_t, std::uint64_t> applied_at_;  // each call's first index
  std::optional<Symptom> symptom_;
};

}  // namespace raft::testing
