/// @file
/// How long `./learn logs` takes to answer, without starting the program.

#include <benchmark/benchmark.h>

#include <algorithm>
#include <ctime>
#include <vector>

#include "analysis/log_analysis/parser.h"
#include "analysis/log_analysis/practice.h"
#include "analysis/log_analysis/report.h"
#include "raft/core/ensure.h"

namespace raft::bench {
namespace {

using log_analysis::Verdict;

void logs_random(benchmark::State& state, std::size_t servers, std::size_t terms) {
  std::mt19937_64 random(1);
  std::vector<double> milliseconds;
  int undecided = 0;
  while (state.KeepRunning()) {
    const auto drawing = log_analysis::random_drawing(random, servers, terms);
    const std::clock_t start = std::clock();
    const auto analysis = analyze(drawing).value();
    benchmark::DoNotOptimize(report_text(analysis));
    milliseconds.push_back(1000.0 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
    undecided += analysis.verdict == Verdict::undecided ? 1 : 0;
  }
  std::ranges::sort(milliseconds);
  state.counters["p95_ms"] = milliseconds[milliseconds.size() * 95 / 100];
  state.counters["max_ms"] = milliseconds.back();
  state.counters["undecided"] = undecided;
}

void logs_one(benchmark::State& state, const char* text, Verdict expected) {
  while (state.KeepRunning()) {
    const auto analysis = analyze(log_analysis::parse_drawing(text).value()).value();
    ensure(analysis.verdict == expected, "the expected verdict");
    benchmark::DoNotOptimize(report_text(analysis));
  }
}

BENCHMARK_CAPTURE(logs_random, five_servers_six_terms, 5, 6)
    ->Iterations(2000)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(logs_random, seven_servers_ten_terms, 7, 10)
    ->Iterations(200)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(logs_one, figure_7,
                  "1 1 1 4 4 5 5 6 6 6 / 1 1 1 4 4 5 5 6 6 / 1 1 1 4 / 1 1 1 4 4 5 5 6 6 6 6 / "
                  "1 1 1 4 4 5 5 6 6 6 7 7 / 1 1 1 4 4 4 4 / 1 1 1 2 2 2 3 3 3 3 3",
                  Verdict::possible)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(logs_one, undecided,
                  "3 5 7 7 7 13 / 1 1 / 12 12 / 1 2 2 4 4 6 10 11 / 3 5 7 7 7 13 13 13 / "
                  "3 5 7 7 7 / 1 2 2 4 4 6 10",
                  Verdict::undecided)
    ->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace raft::bench
