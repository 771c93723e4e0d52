#pragma once
/// @file
/// The tables of a demo, with notes that point at what matters. A note needs no color.

#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "sim/simulation/stage.h"
#include "tools/cli/console/screen.h"

namespace raft::demo {

/// Cells in aligned columns, under a header.
class Table {
 public:
  using Row = std::vector<std::string>;

  Table() = default;
  Table(std::initializer_list<std::string_view> header) { add(header); }

  void add(std::initializer_list<std::string_view> cells);
  void add_row(Row cells);
  /// Writes "<- note" after the last row so far.
  void mark_row(std::string_view note);
  /// Writes "^^^ note" under a cell of the last row so far.
  void mark_cell(std::size_t column, std::string_view note);

  std::string text(const Screen& screen) const;

 private:
  struct Line {
    Row cells;
    std::string row_note = {};
    std::string cell_note = {};
    std::size_t marked_column = 0;
  };
  std::vector<Line> lines_;
};

/// A note on one server's log entry, or on the place where the entry is missing.
struct EntryMark {
  ServerId server = {};
  LogIndex index = {};
  std::string_view note = {};
};

/// Each server's role, term, commit index and log, with one column per index. For short logs.
/// A server can have one mark. A grid that is too wide leaves out index 1, unless that is marked.
Table log_grid(const Stage& stage, std::initializer_list<EntryMark> marks = {});

/// The run after its first `seen` events, with one column per server. Only the end of a long run
/// is shown. `note` points at the first place that says `marked`.
std::string message_table(const Trace& trace, std::size_t seen, const Screen& screen,
                          std::string_view marked, std::string_view note);

}  // namespace raft::demo
