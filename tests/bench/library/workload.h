#pragma once
/// @file
/// The interface between compare.py and the replica programs that it measures.
///
/// A replica starts as `PROGRAM ID DIRECTORY ADDRESS ADDRESS ADDRESS`, and exits at the end of its
/// input. Each input line, `IN_FLIGHT SECONDS`, starts a Run.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <iostream>
#include <optional>

namespace library_bench {

inline constexpr int argument_count = 6;
inline constexpr std::size_t command_bytes = 256;
inline constexpr unsigned entries_per_snapshot = 100'000;

/// A period in which the leader replaces each command that completes with a new one.
class Run {
 public:
  /// Blocks until the next run starts. Returns nothing at the end of the input.
  static std::optional<Run> read() {
    Run run;
    if (!(std::cin >> run.in_flight_ >> run.seconds_)) return std::nullopt;
    run.start_ = Clock::now();
    return run;
  }

  std::uint32_t in_flight() const { return in_flight_; }
  bool expired() const { return elapsed_seconds() > seconds_; }

  /// Prints commands per second. Pass 0 if this replica is not the leader, or a command failed.
  void report(std::uint64_t completed) const {
    std::cout << static_cast<double>(completed) / elapsed_seconds() << '\n' << std::flush;
  }

 private:
  using Clock = std::chrono::steady_clock;

  double elapsed_seconds() const {
    return std::chrono::duration<double>(Clock::now() - start_).count();
  }

  std::uint32_t in_flight_ = 0;
  double seconds_ = 0;
  Clock::time_point start_;
};

}  // namespace library_bench
