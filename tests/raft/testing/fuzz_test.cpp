/// @file
/// fuzz() finds each kind of mistake, names its cause, and passes correct machines. RAFT_SEEDS sets
/// the number of seeds for those, and RAFT_PRINT_REPORTS prints the reports.

#include "raft/testing/fuzz.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <thread>
#include <tuple>

#include "raft/testing/box_office.h"
#include "raft/testing/diagnosis.h"
#include "raft/testing/machines.h"

namespace cluster_tests::fuzzing {
namespace {

using raft::testing::Failure;
using raft::testing::FuzzOptions;
using raft::testing::Retry;
using Cause = Failure::Cause;

void expect_pass(FuzzOptions options) {
  const char* const seeds = std::getenv("RAFT_SEEDS");
  options.seeds = seeds != nullptr ? std::stoull(seeds) : 30;
  const auto failure = fuzz(options);
  EXPECT_FALSE(failure) << *failure;
}

void expect_failure(const FuzzOptions& options, Cause cause, const std::string& text,
                    std::size_t max_commands = 3) {
  const auto failure = fuzz(options);
  ASSERT_TRUE(failure);
  if (std::getenv("RAFT_PRINT_REPORTS") != nullptr) std::cout << *failure;
  EXPECT_EQ(failure->cause, cause) << *failure;
  EXPECT_THAT(failure->report, HasSubstr(text));
  EXPECT_GT(failure->index, 0U);
  EXPECT_LE(failure->commands.size(), max_commands) << *failure;
}

TEST(Fuzz, passes_a_correct_machine) { expect_pass(box_office_test(Mistake::none)); }
TEST(Fuzz, passes_snapshots_whose_bytes_vary) {
  expect_pass(box_office_test(Mistake::varying_snapshot));
}
TEST(Fuzz, passes_a_gated_upgrade) { expect_pass(box_office_upgrade(Mistake::none)); }

TEST(Fuzz, passes_clients_that_never_retry) {
  FuzzOptions options = box_office_test(Mistake::none);
  options.retry = Retry::never;
  expect_pass(options);
}

TEST(Fuzz, passes_plain_retries_of_idempotent_commands) {
  struct Maximum : Counter {
    Maximum() : Counter({}) {}
    std::string apply(std::string_view command) override {
      return std::to_string(count =
                                std::max<std::uint64_t>(count, std::stoull(std::string(command))));
    }
  };
  expect_pass(
      {.machine = [] { return std::make_unique<Maximum>(); },
       .command = [](raft::Random& random) { return std::to_string(random.between(0, 999)); },
       .query = [](raft::Random&) { return ""; },
       .retry = Retry::without_request_id});
}

TEST(Fuzz, passes_results_that_may_differ) {
  std::size_t starts = 0;
  expect_pass(
      {.machine =
           [&] { return counter({.deterministic = false, .suffix = std::to_string(++starts)})(); },
       .command = [](raft::Random&) { return "add"; },
       .query = [](raft::Random&) { return ""; }});
}

TEST(Fuzz, finds_a_clock_even_in_one_short_run) {
  FuzzOptions options = box_office_test(Mistake::clock);
  options.seeds = 1;
  expect_failure(options, Cause::clock, "reads a clock", 8);
}

// Each of the diagnosis's 50 repetitions pauses between its two runs.
Cause cause_on_a_slow_machine(Mistake mistake, std::chrono::milliseconds pause) {
  FuzzOptions options = box_office_test(mistake);
  int machines = 0;
  options.machine = [&] {
    ++machines;
    if (machines <= 100 && machines % 2 == 0) std::this_thread::sleep_for(pause);
    return std::make_unique<BoxOffice>(mistake);
  };
  return raft::testing::diagnose({options, {}}, {{.bytes = "book s1 n1"}}).cause;
}

TEST(Fuzz, finds_a_clock_on_a_slow_machine) {
  EXPECT_EQ(cause_on_a_slow_machine(Mistake::clock, std::chrono::milliseconds(60)), Cause::clock);
}

TEST(Fuzz, finds_a_random_number_on_a_slow_machine) {
  const char* const given = std::getenv("RAFT_PAUSE_MS");
  const std::chrono::milliseconds pause(given != nullptr ? std::stoi(given) : 60);
  EXPECT_EQ(cause_on_a_slow_machine(Mistake::random_number, pause), Cause::nondeterminism);
}

TEST(Fuzz, finds_a_random_number) {
  expect_failure(box_office_test(Mistake::random_number), Cause::nondeterminism, "random number");
}

TEST(Fuzz, finds_an_order_that_depends_on_addresses) {
  expect_failure(box_office_test(Mistake::address_order), Cause::nondeterminism, "addresses", 5);
}

TEST(Fuzz, finds_a_field_that_the_snapshot_lacks) {
  expect_failure(box_office_test(Mistake::missing_field), Cause::restore,
                 "had restored the snapshot");
}

TEST(Fuzz, finds_a_restore_that_merges) {
  expect_failure(box_office_test(Mistake::merging_restore), Cause::restore_merges,
                 "over its state");
}

TEST(Fuzz, finds_an_index_that_is_not_rebuilt) {
  expect_failure(box_office_test(Mistake::stale_index), Cause::restore, "apply(\"drop n");
}

TEST(Fuzz, finds_calls_that_change_the_state) {
  expect_failure(box_office_test(Mistake::changing_query), Cause::query,
                 "query() changes the state");
  expect_failure(box_office_test(Mistake::changing_leader), Cause::leadership,
                 "leadership_changed(true)");
  expect_failure(box_office_test(Mistake::changing_snapshot), Cause::snapshot, "Taking a snapshot");
}

TEST(Fuzz, finds_a_view_that_is_not_frozen) {
  expect_failure(box_office_test(Mistake::live_view), Cause::view, "sees later commands");
}

TEST(Fuzz, finds_a_retry_that_charges_twice) {
  FuzzOptions options = box_office_test(Mistake::none);
  options.command = [](raft::Random&) { return "pay n1"; };
  options.retry = Retry::without_request_id;
  expect_failure(options, Cause::retry, "its client has repeated it");
}

TEST(Fuzz, finds_what_an_upgrade_does_not_gate) {
  expect_failure(box_office_upgrade(Mistake::ungated_command), Cause::upgrade, "apply(\"refund n");
  expect_failure(box_office_upgrade(Mistake::ungated_snapshot), Cause::upgrade,
                 "restore() returned false");
}

TEST(Fuzz, reports_a_machine_that_throws_or_cannot_restore) {
  expect_failure(box_office_test(Mistake::throwing_apply), Cause::commands,
                 "threw \"no such verb\"");
  expect_failure(box_office_test(Mistake::throwing_snapshot), Cause::snapshot, "threw \"no room\"");
  expect_failure(box_office_test(Mistake::failing_restore), Cause::restore, "returned false");
}

TEST(Fuzz, checks_an_invariant) {
  FuzzOptions options = box_office_test(Mistake::none);
  options.invariant = [](const raft::net::StateMachine& machine) -> std::optional<std::string> {
    if (dynamic_cast<const BoxOffice&>(machine).booked() <= 2) return std::nullopt;
    return "more than two seats are booked";
  };
  expect_failure(options, Cause::commands, R"(invariant: "more than two seats)");
}

TEST(Fuzz, shows_any_bytes_as_text) {
  FuzzOptions options = box_office_test(Mistake::none);
  options.invariant = [](const raft::net::StateMachine&) { return "\"\n\x1b[2J"; };
  expect_failure(options, Cause::commands, R"("\"\n\x1b[2J")");
}

TEST(Fuzz, repeats_a_failure_from_its_seed) {
  FuzzOptions options = box_office_test(Mistake::merging_restore);
  const Failure first = fuzz(options).value();
  options.first_seed = first.seed;
  options.seeds = 1;
  EXPECT_EQ(fuzz(options).value().report, first.report);
}

TEST(Fuzz, throws_if_an_option_is_missing) {
  EXPECT_THROW(std::ignore = fuzz(FuzzOptions{.machine = counter()}), std::logic_error);
}

}  // namespace
}  // namespace cluster_tests::fuzzing
