/// @file
/// Three servers on real files, killed again and again, and what their clients were told.
///
///     killed [--kills N] [--seed N] [--unsynced system|process|drawn] [--no-sync]
///
/// A process with three servers dies at a drawn moment (process.h), and the next one starts on the
/// same directories. Whatever a client was told must be true in it; what a client was not told must
/// have happened once or never; the three stores must be equal; and every recovery must succeed.
///
/// `--unsynced system` lets each process die by `_exit` and nothing else. What it wrote is still in
/// the system's page cache, so this cannot show whether it was synced (mortal_disk.h). `process`
/// takes what was not synced with it, as a power failure does; `drawn`, which is the default, draws
/// one of the two for each process. `--no-sync` leaves the syncs of all batches out: that must be
/// seen with `process`, and cannot be with `system`.
///
/// One thing no setting shows: that what a killed process had not synced goes with a power failure
/// later on. To the next process all that it finds in the files is durable. The simulated disk
/// keeps the two apart (tests/raft/storage/crash_test.cpp).
///
/// Returns 0 if nothing is lost, 1 if something is, 2 if it was called wrongly.

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>

#include "raft/server/killed/process.h"
#include "raft/storage/temporary_directory.h"

namespace raft::killed {
namespace {

struct Options {
  std::uint64_t kills = 50;
  std::uint64_t seed = 1;
  std::optional<Unsynced> unsynced = {};  // none: drawn
  bool syncs = true;
};

// How the process of this life ended. Ctrl-C ends it, and then this one, which cleans up.
int ending_of(const Life& life, WhatClientsKnow& known) {
  const pid_t child = ::fork();
  if (child == 0) {
    std::signal(SIGINT, SIG_DFL);
    Process(life, known).live();
    ::_exit(0);
  }
  int status = 0;
  if (::waitpid(child, &status, 0) != child || !WIFEXITED(status)) return 1;
  return WEXITSTATUS(status);
}

// Some lives end while the servers start, most after they have served for a while.
Life drawn_life(const Options& options, const std::string& directory, Random& random) {
  const std::uint64_t longest[] = {10, 100, 1000, 1000};
  return {.directory = directory,
          .seed = random.next(),
          .events = random.between(0, longest[random.between(0, 3)]),
          .unsynced = options.unsynced.value_or(
              random.between(0, 1) == 0 ? Unsynced::in_the_system : Unsynced::in_this_process),
          .syncs = options.syncs};
}

int run(const Options& options) {
  std::signal(SIGINT, SIG_IGN);
  const storage::TemporaryDirectory directory;
  WhatClientsKnow& known = shared_by_processes();
  Random random(options.seed);
  const auto number = [](std::uint64_t n) { return static_cast<unsigned long long>(n); };
  std::uint64_t power_failures = 0;
  for (std::uint64_t kill = 1; kill <= options.kills; ++kill) {
    const Life life = drawn_life(options, directory.path(), random);
    if (life.unsynced == Unsynced::in_this_process) ++power_failures;
    if (ending_of(life, known) == exit_killed) continue;
    std::printf("seed %llu: wrong in process %llu\n", number(options.seed), number(kill));
    return 1;
  }
  Life last = drawn_life(options, directory.path(), random);
  last.events.reset();
  if (ending_of(last, known) != 0) {
    std::printf("seed %llu: wrong in the last process\n", number(options.seed));
    return 1;
  }
  std::printf(
      "killed %llu times, %llu of them with what was not synced; one server alone %llu times\n"
      "%llu disk operations, %llu commands, %llu answers: nothing is lost, nothing was done "
      "twice,\n"
      "and the three servers were equal in %llu comparisons; %llu snapshots were made, and %llu "
      "given\n",
      number(options.kills), number(power_failures), number(known.failures_of_one),
      number(known.disk_operations), number(known.commands), number(known.answered),
      number(known.comparisons), number(known.snapshots_made), number(known.snapshots_given));
  return 0;
}

int usage() {
  std::fputs("usage: killed [--kills N] [--seed N] [--unsynced system|process|drawn] [--no-sync]\n",
             stderr);
  return 2;
}

std::optional<Options> parse(int count, char** words) {
  Options options;
  for (int i = 1; i < count; ++i) {
    const std::string_view word = words[i];
    if (word == "--no-sync") {
      options.syncs = false;
      continue;
    }
    const std::string_view value = i + 1 < count ? words[++i] : "";
    if (word == "--kills" && !value.empty()) {
      options.kills = std::strtoull(value.data(), nullptr, 10);
    } else if (word == "--seed" && !value.empty()) {
      options.seed = std::strtoull(value.data(), nullptr, 10);
    } else if (word == "--unsynced" && value == "system") {
      options.unsynced = Unsynced::in_the_system;
    } else if (word == "--unsynced" && value == "process") {
      options.unsynced = Unsynced::in_this_process;
    } else if (word != "--unsynced" || value != "drawn") {
      return std::nullopt;
    }
  }
  return options;
}

}  // namespace
}  // namespace raft::killed

int main(int count, char** words) {
  const auto options = raft::killed::parse(count, words);
  return options ? raft::killed::run(*options) : raft::killed::usage();
}
