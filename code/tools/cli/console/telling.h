#pragma once
/// @file
/// Prints a demo's prose, tables and timelines. The chapters' demos arrange these in scenes
/// (scene.h). A demo without scenes checks its run with claim(), and returns end().

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/trace/event.h"
#include "sim/simulation/stage.h"
#include "tools/cli/console/run_table.h"
#include "tools/cli/console/screen.h"

namespace raft {

class Telling;

/// How a demo is wanted.
struct DemoOptions {
  Screen screen = {};
  std::optional<std::uint64_t> seed = {};  ///< none: the demo's own
  std::string trace_file = {};             ///< where end() writes the trace
  bool trace_all = false;                  ///< scenes save their other runs beside that file
  bool wait = false;                       ///< scenes wait for Enter, if a person can press it
  int (*demo)(Telling&) = nullptr;         ///< to repeat it, if the reader's code fails
};

/// The voice of a demo. Everything goes to standard output, in lines that fit the screen.
class Telling {
 public:
  explicit Telling(DemoOptions options) : options_(std::move(options)) {}

  /// The seed that was asked for, or else `usual`.
  std::uint64_t seed(std::uint64_t usual) const { return options_.seed.value_or(usual); }
  const Screen& screen() const { return options_.screen; }
  const DemoOptions& options() const { return options_; }

  /// The title of what follows.
  void heading(std::string_view text);
  /// A paragraph, wrapped.
  void say(std::string_view text);
  /// Lines that stay as they are, indented: a table, a drawing.
  void picture(std::string_view lines);
  /// Cells in aligned columns. The first row is the header.
  void table(const std::vector<std::vector<std::string>>& rows);
  /// One line of a timeline: the simulated time, and what happened then.
  void event(VirtualTime at, std::string_view text);

  /// What is said and claimed from here on is also a caption in the trace of this stage, so the
  /// trace tells the story by itself. The stage must outlive the telling.
  void about(const Stage& stage) { stage_ = &stage; }

  /// What happened on the stage since the last show() or skip(), as a table with a column for each
  /// server. A run with fewer events than were seen before is taken for a new one. A legend
  /// follows, with the notation that no earlier legend has explained.
  void show(const Stage& stage, Detail detail = Detail::everything);
  /// The same of a run that was no stage's, from its beginning.
  void show(const Trace& run, Detail detail);
  /// What happened until now need not be shown.
  void skip(const Stage& stage) { seen_ = stage.trace().events.size(); }
  /// Each server's role, term, commit index and whole log, with one column per log index.
  void show_logs(const Stage& stage);

  /// Something that the demo promises, with a mark that says whether it is so. If it is not, the
  /// demo fails.
  void claim(bool holds, std::string_view text);
  /// Facts in two columns, e.g. {"messages", "120"}.
  void facts(const std::vector<std::pair<std::string, std::string>>& facts);

  /// Ends the demo: writes the trace where the reader wants it, says where, and returns the
  /// program's exit code: 0, or 1 if a claim did not hold or an invariant broke that the demo did
  /// not expect. To show a violation on purpose, say so with `expected_violation`.
  int end(const Stage& stage, std::string_view expected_violation = "");
  /// The same where the run that the reader may want was no stage's.
  int end(const Trace& run);

 private:
  // Puts a line between things of different kinds, and between paragraphs.
  enum class Block : std::uint8_t { none, heading, prose, table, claims, events };
  void begin(Block block);
  void show_legend(const Trace& trace, Detail detail);

  // Words that stand in the trace after so many of its events.
  struct Caption {
    std::size_t after = 0;
    std::string text = {};
    bool claim = false;
  };
  void caption(std::string text, bool claim);
  Trace with_captions(const Trace& trace) const;

  DemoOptions options_;
  Block last_ = Block::none;
  std::size_t seen_ = 0;
  const Stage* stage_ = nullptr;
  std::string title_ = {};  // the heading that no caption has yet
  std::vector<Caption> captions_ = {};
  std::set<std::string> explained_ = {};  // the legend items that have been printed
  bool failed_ = false;
};

/// The server's role, or "crashed".
std::string role_or_crashed(const Stage& stage, ServerId server);

}  // namespace raft
