// Checks that the own-Raft grader accepts correct Rafts. Run it with --help.

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <map>
#include <utility>

#include "grading.h"

namespace raft::variations {
namespace {

constexpr std::string_view usage = R"(Usage: own-raft-variations [OPTION...]

Grades correct Rafts, and fails if the grader rejects one. Each stream gives the servers other
timeouts for the same seeds, and by default runs another random combination of variations.

  --streams A-B    Streams to run (default: enough for each variation to be in 50)
  --levels A-B     Levels to run (default: all)
  --percent N      Share of each level's seeds to run, rounded up (default: 100)
  --with A,B       Run this combination on every stream
  --alone          Run each variation by itself on every stream
  --scenario TEXT  Run only scenarios whose path contains TEXT, or this fuzzer seed in level 16
  --save FILE      Write the scenario of the last failure to FILE
  --list           Print the variations, and check that each one changes what a server does
)";

struct Range {
  std::uint64_t first = 1;
  std::uint64_t last = 0;
};

struct Options {
  Range streams = {1, 50 * cycle_length()};
  Range levels = {1, 24};
  Sample sample = {};
  std::optional<Combination> with = {};
  std::string save = {};
  bool alone = false;
  bool list = false;
};

bool parse_range(std::string_view text, Range& range) {
  const char* const end = text.data() + text.size();
  auto parsed = std::from_chars(text.data(), end, range.first);
  range.last = range.first;
  if (parsed.ptr != end && *parsed.ptr == '-') {
    parsed = std::from_chars(parsed.ptr + 1, end, range.last);
  }
  return parsed.ec == std::errc{} && parsed.ptr == end && range.first >= 1 &&
         range.first <= range.last;
}

bool parse_option(std::string_view name, std::string_view value, Options& options) {
  if (name == "--streams") return parse_range(value, options.streams);
  if (name == "--levels") return parse_range(value, options.levels);
  if (name == "--with") return (options.with = parse(value)).has_value();
  if (name == "--percent") {
    Range percent;
    if (!parse_range(value, percent) || percent.last > 100) return false;
    options.sample.percent = static_cast<unsigned>(percent.last);
    return true;
  }
  if (name == "--scenario") options.sample.scenario = value;
  if (name == "--save") options.save = value;
  return name == "--scenario" || name == "--save";
}

std::optional<Options> parse_options(std::span<char*> words) {
  Options options;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string_view name = words[i];
    if (name == "--alone" || name == "--list") {
      (name == "--alone" ? options.alone : options.list) = true;
      continue;
    }
    ++i;
    if (i == words.size() || !parse_option(name, words[i], options)) {
      if (name != "--help") fmt::print(stderr, "Unknown option or invalid value: {}\n", name);
      return std::nullopt;
    }
  }
  return options;
}

int list_variations(std::span<const Level> levels) {
  int without_effect = 0;
  for (const Variation& variation : all()) {
    const bool effective = has_effect(variation, levels[variation.shows_at - 1]);
    fmt::print("{:28} {:32} {} level {}\n", variation.name, variation.source,
               effective ? "changes" : "DOES NOT CHANGE", variation.shows_at);
    without_effect += effective ? 0 : 1;
  }
  return without_effect == 0 ? 0 : 1;
}

std::vector<Combination> combinations_on(std::uint64_t stream, const Options& options) {
  if (!options.alone) return {options.with.value_or(combination_for(stream))};
  std::vector<Combination> each;
  for (const Variation& variation : all()) each.push_back({&variation});
  return each;
}

void report(const Rejection& rejection, const std::string& arguments, const Options& options) {
  fmt::print("REJECTED {}\n{}\nTo repeat:\n  own-raft-variations {} --scenario {}\n\n",
             rejection.failure.run, rejection.failure.report, arguments, rejection.scenario);
  if (options.save.empty()) return;
  std::ofstream file(options.save);
  for (const std::string& line : rejection.failure.lines) file << line << '\n';
}

Graded run_level(const Level& level, const Options& options) {
  const std::clock_t start = std::clock();
  Graded total;
  std::map<const Variation*, std::uint64_t> streams_of;
  for (auto stream = options.streams.first; stream <= options.streams.last; ++stream) {
    for (const Combination& chosen : combinations_on(stream, options)) {
      for (const Variation* variation : chosen) ++streams_of[variation];
      const Combination combination = completed(chosen, level.number);
      const Graded graded = grade_combination(level, combination, stream, options.sample);
      total.runs += graded.runs;
      for (const Rejection& rejection : graded.rejections) {
        total.rejections.push_back(rejection);
        report(rejection,
               fmt::format("--levels {} --streams {} --with '{}'", level.number, stream,
                           names_of(combination)),
               options);
      }
    }
  }
  std::uint64_t fewest = streams_of.empty() ? 0 : streams_of.begin()->second;
  for (const auto& [variation, count] : streams_of) fewest = std::min(fewest, count);
  fmt::print("Level {:2}: {} runs, {} rejected; {} variations on {} or more streams; {:.1f} s\n",
             level.number, total.runs, total.rejections.size(), streams_of.size(), fewest,
             static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
  std::fflush(stdout);
  return total;
}

int run(std::span<char*> words) {
  const std::optional<Options> options = parse_options(words);
  if (!options) {
    fmt::print(stderr, "{}", usage);
    return 2;
  }
  const std::filesystem::path top = RAFT_SOURCE_DIR;
  const auto levels = read_levels(top / "exercises/own-raft/levels", top);
  if (!levels) {
    fmt::print(stderr, "{}\n", levels.error());
    return 2;
  }
  if (options->list) return list_variations(*levels);
  std::uint64_t runs = 0, rejections = 0;
  for (const Level& level : *levels) {
    if (level.number < options->levels.first || level.number > options->levels.last) continue;
    const Graded graded = run_level(level, *options);
    runs += graded.runs;
    rejections += graded.rejections.size();
  }
  if (runs == 0) fmt::print(stderr, "Nothing ran. Check --levels and --scenario.\n");
  return runs > 0 && rejections == 0 ? 0 : 1;
}

}  // namespace
}  // namespace raft::variations

int main(int count, char** words) { return raft::variations::run({words + 1, words + count}); }
