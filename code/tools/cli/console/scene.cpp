#include "tools/cli/console/scene.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "tools/cli/console/crash_replay.h"
#include "tools/cli/console/diagnosis_text.h"
#include "tools/cli/console/enter_key.h"
#include "tools/cli/console/exit_code.h"
#include "tools/cli/console/reader_program.h"
#include "tools/cli/console/refuse.h"
#include "tools/cli/console/server_table.h"
#include "tools/cli/files/trace_file.h"

namespace raft::demo {
namespace {

constexpr std::array<std::string_view, 5> finding_words = {"BROKEN", "COSTLY", "SAFE", "BETTER",
                                                           "WORKS"};
constexpr std::size_t verdict_indent = 8;

struct ReplayNotSaved {
  std::string error;
};

bool waits(const Telling& tell) { return tell.options().wait && can_wait_for_enter(); }

// A scene looks the same on a wider terminal.
Screen scene_screen(const Telling& tell) {
  Screen screen = tell.screen();
  screen.width = std::min(screen.width, 80U);
  return screen;
}

std::string_view whose_code(const Trace& trace) {
  return runs_reader_program(trace.header.node) ? "your code" : "the book's code";
}

Trace replay_of(Trace trace, std::string_view title, const std::string& last_caption) {
  if (trace.header.title.empty()) trace.header.title = title;
  trace.events.push_back({.sequence = trace.events.size() + 1,
                          .at = trace.events.back().at,
                          .what = trace::Caption{last_caption}});
  return trace;
}

std::string replay_path(std::string path, const std::string& run) {
  return path.insert(std::min(path.rfind('.'), path.size()), "-" + run);
}

// The reader's code may end the demo early, and then the later runs replace no files.
void remove_old_replays(const Telling& tell, std::size_t scenes) {
  const std::string& path = tell.options().trace_file;
  remove_old_replay(path);
  if (!tell.options().trace_all) return;
  for (std::size_t scene = 1; scene <= scenes; ++scene) {
    for (char run = 'a'; run <= 'z'; ++run) {
      remove_old_replay(replay_path(path, std::to_string(scene) + run));
    }
  }
}

// A demo is a program and not a scenario, so this plays all of it again.
std::optional<FirstDifference> difference_in_demo(const DemoOptions& options, const Trace& trace,
                                                  FailedRun::Failure failure) {
  if (options.demo == nullptr) return std::nullopt;
  return difference_from_book(trace, failure, [&] {
    Telling again({.seed = options.seed});
    options.demo(again);
  });
}

bool run_scene(const SceneScript& script, Scene scene) {
  const CrashReplay on_crash([&](const Trace* trace) { return scene.save_crash(trace); });
  try {
    script.run(scene);
    return true;
  } catch (const StepFailed& failure) {
    scene.report(failure);
    return false;
  }
}

}  // namespace

void Scene::ask(std::string_view question) {
  std::string lines = fitted(tell_.screen(), question);
  lines.pop_back();
  fmt::print("\n{}", bold(tell_.screen(), lines));
  if (waits(tell_)) {
    wait_for_enter(dim(tell_.screen(), "  [Enter]"));
  } else {
    fmt::print("\n");
  }
}

void Scene::show(const Table& table, std::string_view title) {
  fmt::print("\n");
  if (!title.empty()) fmt::print("{}", fitted(scene_screen(tell_), std::string(title) + ":"));
  fmt::print("{}", table.text(tell_.screen()));
}

void Scene::show_logs(const Stage& stage, std::string_view title, const EntryMark& mark,
                      const EntryMark& second_mark) {
  const std::string owner = reader_program() ? fmt::format(" ({})", whose_code(stage.trace())) : "";
  show(log_grid(stage, {mark, second_mark}), std::string(title) + owner);
}

void Scene::show_messages(const Stage& stage, std::size_t seen, std::string_view marked,
                          std::string_view note) {
  fmt::print("\n{}", message_table(stage.trace(), seen, scene_screen(tell_), marked, note));
}

void Scene::verdict(Finding finding, const Stage& stage, bool holds, std::string_view text) {
  require(stage, holds, text);
  verdict(finding, stage.trace(), holds, text);
}

void Scene::verdict(Finding finding, const Trace& trace, bool holds, std::string_view text) {
  if (!holds) throw StepFailed{std::string(text)};
  const std::string_view word = finding_words.at(std::to_underlying(finding));
  print_verdict(word, finding >= Finding::safe, text);
  finish_run(trace, fmt::format("{}: {}.", word, text), /*failed=*/false);
}

void Scene::report(const StepFailed& failure) {
  std::string text = "expected, but not true of this run: " + failure.expected;
  if (!failure.stage) return print_verdict("FAILED", /*good=*/false, text);

  const Stage& stage = *failure.stage;
  using enum FailedRun::Failure;
  Diagnosis diagnosis{.difference =
                          difference_in_demo(tell_.options(), stage.trace(),
                                             stage.violation() ? violation : expectation)};
  if (const auto& violated = stage.violation()) {
    text = violated->invariant + " is violated.";
    for (const std::string& fact : violated->facts) text += " " + fact;
  } else {
    diagnosis.failure = RunFailure{.event = stage.trace().events.size(),
                                   .label = "Expectation not met",
                                   .text = "The demo expected: " + failure.expected + "."};
  }
  fmt::print("\nThe run of {} ends here:\n{}", whose_code(stage.trace()),
             server_table(stage, scene_screen(tell_)));
  print_verdict("FAILED", /*good=*/false, text);
  finish_run(stage.trace(), "FAILED: " + text, /*failed=*/true, diagnosis);
  if (diagnosis.difference) {
    fmt::print("\n{}", difference_text(*diagnosis.difference, scene_screen(tell_)));
  } else if (can_compare(stage.trace().header.node) && !stage.trace().steps.empty()) {
    fmt::print("\n{}", no_difference_text(scene_screen(tell_)));
  }
}

std::string Scene::save_crash(const Trace* trace) {
  if (tell_.options().trace_file.empty()) return "For a replay, add --trace crash.html\n";
  if (trace == nullptr) return "";
  const std::string path = next_replay_path(/*failed=*/true);
  const std::string replay = save_crash_replay(path, trace);
  const auto difference = difference_in_demo(tell_.options(), *trace, FailedRun::Failure::crash);
  return replay + report_difference_before_crash(path, *trace, difference);
}

void Scene::print_verdict(std::string_view word, bool good, std::string_view text) {
  const Screen screen = scene_screen(tell_);
  const std::string front = fmt::format("{:<{}}", std::string(word) + ":", verdict_indent);
  fmt::print("{}", hanging(good ? green(screen, front) : red(screen, front), verdict_indent, text,
                           screen.width));
}

void Scene::finish_run(const Trace& trace, const std::string& caption, bool failed,
                       const Diagnosis& diagnosis) {
  std::string line;
  const std::string path = trace.events.empty() ? "" : next_replay_path(failed);
  if (!path.empty()) {
    const auto left_out = write_trace_file(path, replay_of(trace, title_, caption), diagnosis);
    if (!left_out) throw ReplayNotSaved{left_out.error()};
    line = reader_program() ? fmt::format("Replay of {}: ", whose_code(trace)) : "Replay: ";
    line += path + (left_out->empty() ? "" : " (milestones only)");
  } else if (reader_program()) {
    line = fmt::format("This was {}.", whose_code(trace));
  }
  if (!line.empty()) fmt::print("{:{}}{}\n", "", verdict_indent, dim(tell_.screen(), line));
}

// Empty if the user does not want this run.
std::string Scene::next_replay_path(bool failed) {
  const std::string run = std::to_string(number_) + next_run_++;
  std::string path = tell_.options().trace_file;
  if (path.empty() || run == main_run_) return path;
  if (!tell_.options().trace_all) return failed ? path : "";
  return replay_path(path, run);
}

int play(Telling& tell, std::string_view main_run, std::initializer_list<SceneScript> scenes) {
  remove_old_replays(tell, scenes.size());
  std::size_t number = 0;
  for (const SceneScript& script : scenes) {
    if (++number > 1 && waits(tell)) {
      wait_for_enter("\n" + dim(tell.screen(), fmt::format("[Enter] Next: {}", script.title)));
    }
    tell.heading(fmt::format("Scene {} of {}: {}", number, scenes.size(), script.title));
    try {
      if (!run_scene(script, Scene(tell, number, script.title, main_run))) return exit_failed;
    } catch (const ReplayNotSaved& failure) {
      return refuse(failure.error);
    }
  }
  return exit_good;
}

}  // namespace raft::demo
