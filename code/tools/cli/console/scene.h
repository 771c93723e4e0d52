#pragma once
/// @file
/// A demo is up to five scenes. Each asks one question, answers it with a run or two, and fits a
/// screen of 80 by 40 characters. See chapters/04-safety/demo.cpp for an example.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>

#include "tools/cli/console/demo_steps.h"
#include "tools/cli/console/demo_tables.h"
#include "tools/cli/console/telling.h"
#include "tools/cli/files/diagnosis.h"

namespace raft::demo {

/// The word that starts a verdict. The first two are bad news, which the demo shows on purpose.
enum class Finding : std::uint8_t { broken, costly, safe, better, works };

/// Prints one scene, and saves the replays of its runs.
class Scene {
 public:
  /// The arguments must outlive this object. See play() for `main_run`.
  Scene(Telling& tell, std::size_t number, std::string_view title, std::string_view main_run)
      : tell_(tell), number_(number), title_(title), main_run_(main_run) {}

  Telling& telling() { return tell_; }
  /// The seed that the user chose, or else `usual`.
  std::uint64_t seed(std::uint64_t usual) const { return tell_.seed(usual); }

  /// A paragraph, wrapped.
  void say(std::string_view text) { tell_.say(text); }
  /// One line. On a terminal, the user can think about it before the answer appears.
  void ask(std::string_view question);

  /// A table, under a title if there is one.
  void show(const Table& table, std::string_view title = "");
  /// The servers' logs. With --mine, the title also says whose code ran.
  void show_logs(const Stage& stage, std::string_view title, const EntryMark& mark = {},
                 const EntryMark& second_mark = {});
  /// See message_table().
  void show_messages(const Stage& stage, std::size_t seen, std::string_view marked,
                     std::string_view note);

  /// Prints what a run has shown, and saves its replay. Unless `holds`, the demo fails instead.
  void verdict(Finding finding, const Stage& stage, bool holds, std::string_view text);
  /// The same for a run outside the simulator. An empty trace has no replay.
  void verdict(Finding finding, const Trace& trace, bool holds, std::string_view text);
  /// Prints why the demo ends here, and saves the replay of the failing run.
  void report(const StepFailed& failure);
  /// Saves the run in which the reader's code crashed. This is a CrashReplay::Handler.
  std::string save_crash(const Trace* trace);

 private:
  void print_verdict(std::string_view word, bool good, std::string_view text);
  void finish_run(const Trace& trace, const std::string& caption, bool failed,
                  const Diagnosis& diagnosis = {});
  std::string next_replay_path(bool failed);

  Telling& tell_;
  std::size_t number_;
  std::string_view title_;
  std::string_view main_run_;
  char next_run_ = 'a';
};

/// A scene's title, and the function that runs it.
struct SceneScript {
  std::string_view title;
  std::function<void(Scene&)> run;
};

/// Plays the scenes until one fails, and returns the exit code.
/// @param main_run  the run that --trace saves, such as "2a" for the first run of scene 2
int play(Telling& tell, std::string_view main_run, std::initializer_list<SceneScript> scenes);

}  // namespace raft::demo
