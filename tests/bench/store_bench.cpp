/// @file
/// The store at 100,000 and 1,000,000 keys, side by side, and its memory use with large values.

#include <benchmark/benchmark.h>
#include <malloc.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <ctime>
#include <map>
#include <string>
#include <vector>

#include "bench/stopwatch.h"
#include "bench/store_workloads.h"
#include "raft/core/ensure.h"
#include "raftd/store/store.h"

namespace raft::bench {
namespace {

constexpr std::array<std::size_t, 2> store_sizes = {100'000, 1'000'000};
constexpr int store_rounds = 3;

double thread_cpu_ms() {
  timespec now{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
  return static_cast<double>(now.tv_sec) * 1e3 + static_cast<double>(now.tv_nsec) / 1e6;
}

// One element for each round, in milliseconds.
struct PhaseTimes {
  std::vector<double> total = {};
  std::vector<double> longest_step = {};
};
using TimesByPhase = std::map<std::string, std::map<std::size_t, PhaseTimes>>;

void time_workload(const StoreWorkload& workload, std::size_t size, TimesByPhase& times) {
  ::malloc_trim(0);  // or the smaller store would reuse the larger one's pages
  workload.run(size, [&](const std::string& phase, const std::function<bool()>& step) {
    double& total = times[phase][size].total.emplace_back();
    double& longest = times[phase][size].longest_step.emplace_back();
    for (bool more = true; more;) {
      const double start = thread_cpu_ms();
      more = step();
      const double time = thread_cpu_ms() - start;
      total += time;
      longest = std::max(longest, time);
    }
  });
}

// A workload's phases share a store, so the first one that is selected measures them all.
void report_phase(benchmark::State& state, const StoreWorkload* workload,
                  const std::string& phase) {
  static TimesByPhase times;
  while (times[phase][store_sizes[1]].total.size() < store_rounds) {
    for (const std::size_t size : store_sizes) time_workload(*workload, size, times);
  }
  PhaseTimes& small = times[phase][store_sizes[0]];
  PhaseTimes& large = times[phase][store_sizes[1]];
  while (state.KeepRunning()) state.SetIterationTime(median(large.total) / 1e3);
  state.counters["100k ms"] = median(small.total);
  state.counters["1M ms"] = median(large.total);
  state.counters["ratio"] = median(large.total) / median(small.total);
  state.counters["step at 100k ms"] = median(small.longest_step);
  state.counters["step at 1M ms"] = median(large.longest_step);
}

[[maybe_unused]] const bool store_phases_registered = [] {
  for (const StoreWorkload& workload : store_workloads()) {
    for (const std::string& phase : workload.phases) {
      // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): the library owns the benchmark.
      benchmark::RegisterBenchmark(("store/" + phase).c_str(), report_phase, &workload, phase)
          ->Unit(benchmark::kMillisecond)
          ->UseManualTime()
          ->Iterations(1);
    }
  }
  return true;
}();

double heap_mib() {
  const struct mallinfo2 heap = ::mallinfo2();
  return static_cast<double>(heap.uordblks + heap.hblkhd) / (1 << 20);
}

// Overwrites one 1 MB key 10,000 times, and compacts after every 100 writes.
void store_memory(benchmark::State& state) {
  const store::Request put = store::Put{.key = "large", .value = std::string(1'000'000, 'v')};
  const double before = heap_mib();
  while (state.KeepRunning()) {
    store::Store store;
    double peak = 0;
    for (int i = 1; i <= 10'000; ++i) {
      ensure(store.execute(put).has_value(), "a put that succeeds");
      if (i % 100 != 0) continue;
      peak = std::max(peak, heap_mib() - before);
      ensure(store.execute(store::Compact{.revision = store.revision()}).has_value(),
             "a compaction that succeeds");
    }
    state.counters["peak MiB"] = peak;
    state.counters["final MiB"] = heap_mib() - before;
  }
}

BENCHMARK(store_memory)->Name("store/memory")->Unit(benchmark::kMillisecond)->Iterations(1);

}  // namespace
}  // namespace raft::bench
