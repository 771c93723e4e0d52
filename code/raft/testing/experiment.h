#pragma once
/// @file
/// Repeats part of a replica's history without a cluster. An experiment has failed if its machine
/// behaves differently from one that only applies the commands.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/random.h"
#include "raft/testing/fuzz.h"
#include "raft/testing/observations.h"

namespace raft::testing {

struct Step {
  enum class Kind : std::uint8_t {
    apply,
    query,
    lead,           ///< leadership_changed(true)
    follow,         ///< leadership_changed(false)
    snapshot,       ///< takes one, and drops it
    fall_behind,    ///< the next restore replaces the state of this moment
    take_view,      ///< the next restore uses the view of this moment, and applies the rest again
    restore,        ///< goes on with another machine, which restores this one's snapshot
    change_program  ///< the same, and that machine is of the other program
  };

  Kind kind = Kind::apply;
  LoggedCommand command = {};  ///< or the query, in `bytes`
};

struct Experiment {
  std::vector<Step> steps = {};
  bool starts_old = false;     ///< with `machine`, although there is an `upgraded_machine`
  bool shuffles_heap = false;  ///< between the steps, so that addresses vary
};

/// What a machine has returned.
struct Transcript {
  struct Line {
    std::string call;
    std::string result;
    std::size_t steps = 0;  ///< how many had been taken
  };

  std::vector<Line> results = {};    ///< of each client's command
  std::vector<Line> answers = {};    ///< to the queries after the last step
  std::optional<Line> failure = {};  ///< an exception, or the like, which ended it
};

/// Where an experiment has failed.
struct Difference {
  std::size_t steps = 0;  ///< how many had been taken
  std::string text = {};

  friend bool operator==(const Difference&, const Difference&) = default;
};

/// Not thread-safe.
class Laboratory {
 public:
  /// @param queries  asked after the last step of each experiment
  Laboratory(const FuzzOptions& options, std::vector<std::string> queries)
      : options_(options), queries_(std::move(queries)) {}

  const FuzzOptions& options() const { return options_; }
  const std::vector<std::string>& queries() const { return queries_; }

  Transcript run(const Experiment& experiment);
  /// Runs the experiment, and compares it with its commands alone.
  std::optional<Difference> find_difference(const Experiment& experiment);

 private:
  const FuzzOptions& options_;
  std::vector<std::string> queries_;
  Random random_;
};

/// Each client's command once, and no other step.
Experiment commands_alone(const Experiment& experiment);
std::optional<Difference> compare(const Transcript& actual, const Transcript& expected);

}  // namespace raft::testing
