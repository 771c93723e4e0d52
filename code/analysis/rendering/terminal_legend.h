#pragma once
/// @file
/// The legend under a terminal table. It explains only the notation that the table used.

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "analysis/rendering/short_words.h"
#include "analysis/trace/replay.h"

namespace raft {

/// Collects notation while a table is drawn. The first use of each kind becomes its example.
class TerminalLegend {
 public:
  /// Starts an empty legend for a table of this trace.
  explicit TerminalLegend(const Trace& trace);

  /// Records the line of a server in this state, and returns the character that draws it.
  std::string add_line(const Look& server);
  /// Records the marker that points to the acting server, and returns it.
  std::string add_marker();
  /// Records the arrows, log indexes, entries and configurations in a note.
  void add_note(const Note& note);
  /// Records an entry in a server's final log.
  void add_log_entry(const Entry& entry, bool committed);
  /// Records a log whose entries up to `start` were compacted.
  void add_compacted(LogIndex start);
  /// Records a log whose first entries do not fit in the line, and returns the mark for them.
  std::string add_omitted();

  /// The legend in lines of at most `width` characters. It is empty if nothing was recorded.
  std::vector<std::string> lines(std::size_t width) const;

 private:
  // In the order of the legend.
  enum class Item : unsigned char {
    follower,
    candidate,
    leader,
    paused,
    crashed,
    marker,
    sent,
    received,
    lost,
    command,
    value,
    no_op,
    configuration,
    joint_entry,
    joint,
    learners,
    index,
    index_zero,
    committed,
    uncommitted,
    compacted,
    omitted,
  };

  void add(Item item, const std::string& text);
  void add_entry(const Entry& entry);
  void add_values(const std::string& text);

  std::set<std::string> generated_values_;
  std::map<Item, std::string> items_;
};

}  // namespace raft
