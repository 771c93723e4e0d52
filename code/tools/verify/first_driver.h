#pragma once
// Runs main.cpp, the driver of chapters 2 to 5. It has the reader's own settings and seeds.

#include "programs.h"
#include "servers.h"

#if CHAPTER <= 5
namespace chapter_tests {

#ifndef OWN_DRIVER
using Driver = ::Cluster;  // the one in main.cpp

inline Settings settings_of(const Driver& driver) { return driver.machines.at(1).raft.settings; }

// Runs until every server has had time to learn what the leader knows. Returns the milliseconds.
inline unsigned run_heartbeats(Driver& driver, void (*check)(const Driver&) = nullptr) {
  const unsigned steps = 4 * settings_of(driver).heartbeat_interval + 100;
  for (unsigned i = 0; i < steps; ++i) {
    driver.run(1);
    if (check != nullptr) check(driver);
  }
  return steps;
}

// Runs until there is a new leader, however many elections that takes. Returns the milliseconds.
inline unsigned run_election(Driver& driver, void (*check)(const Driver&) = nullptr) {
  const unsigned limit = 30 * settings_of(driver).election_timeout_max;
  const ServerId old_leader = driver.leader;
  const auto has_new_leader = [&] { return driver.leader != old_leader && driver.leader != 0; };
  unsigned steps = 0;
  for (; steps < limit && !has_new_leader(); ++steps) {
    driver.run(1);
    if (check != nullptr) check(driver);
  }
  expect("whether the driver knows of a new leader", has_new_leader(), true);
  return steps + run_heartbeats(driver, check);
}
#endif

// The book's main waits 500 ms for each election, and 100 ms for each repair.
inline bool needs_longer_waits() {
#ifdef OWN_DRIVER
  const Settings settings;
#else
  Driver driver;
  const Settings settings = settings_of(driver);
  driver.run(500);
  const ServerId first = driver.leader;
  if (first == 0) return true;
#if CHAPTER >= 3
  driver.propose("book 7A Ada");
  driver.run(100);
#endif
  driver.crash(first);
  driver.run(500);
  if (driver.leader == first || driver.leader == 0) return true;
#endif
#if CHAPTER >= 4
  if (retry_delay() > 0) return true;
#endif
  return settings.election_timeout_max > 300 || settings.heartbeat_interval > 50;
}

// Returns the program's output.
inline std::string run_main() {
  if (needs_longer_waits()) {
    inconclusive_note =
        "main.cpp does not get through the book's run. With your timeouts and random numbers,\n"
        "the servers may need longer than it waits. Try larger numbers in its calls of run.";
  }
  Process program({"../main"});
  program.expect_success();
  book_choice = "main.cpp runs the book's events, and prints them in the book's words.";
  return program.output();
}

}  // namespace chapter_tests
#endif
