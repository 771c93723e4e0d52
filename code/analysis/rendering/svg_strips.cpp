/// @file
/// The end of a log, drawn on its server's line (rendering/svg_layout.h).

#include <algorithm>

#include "analysis/rendering/svg_layout.h"
#include "analysis/rendering/text_width.h"
#include "analysis/rendering/words.h"
#include "analysis/text/readable.h"

namespace raft {
namespace {

constexpr int hint_width = 30;

Picture::Cell cell_of(const Look& look, LogIndex i, int y, int most) {
  const std::string text = shortened(entry_text(look.log[i]), 12);
  const bool executed = look.log[i].term == Term{};  // at once, by a server of chapter 1
  const bool committed = i <= look.commit_index || executed;
  return {.box = {0, y, std::min(std::max(text_width(text, 11) + 8, 26), most), pill_height},
          .term = look.log[i].term,
          .committed = committed,
          .text = text,
          .title = place(i) + " " + entry_text(look.log[i]) +
                   (executed    ? ", applied"
                    : committed ? ", committed"
                                : ", not known to be committed")};
}

// All that was given up, in one piece.
Picture::Cell given_up(LogIndex last, int y) {
  const std::string text = up_to(last);
  return {.box = {0, y, std::max(text_width(text, 11) + 8, hint_width), pill_height},
          .text = text,
          .title = "the log up to " + place(last) + " was compacted into a snapshot",
          .given_up = true};
}

}  // namespace

std::vector<Picture::Cell> strip_of(const Look& look, Spot spot) {
  std::vector<Picture::Cell> cells;  // the last entry first
  int used = 0;
  for (LogIndex i = look.log.last_index(); look.log.contains(i); i = i.previous()) {
    const int hint = i.value > 1 ? hint_width : 0;
    Picture::Cell cell = cell_of(look, i, spot.y, spot.most - hint);
    if (used + cell.box.width + hint > spot.most && !cells.empty()) {
      cells.push_back({.box = {0, spot.y, hint_width, pill_height}, .text = place(i.next())});
      used += hint_width;
      break;
    }
    used += cell.box.width;
    cells.push_back(std::move(cell));
  }
  const bool whole = cells.empty() || cells.back().term;
  if (whole && look.log.start() > LogIndex{}) {
    cells.push_back(given_up(look.log.start(), spot.y));
    used += cells.back().box.width;
  }
  if (cells.empty()) {
    used = std::min(60, spot.most);
    cells.push_back({.box = {0, spot.y, used, pill_height}, .text = "log empty"});
  }
  std::reverse(cells.begin(), cells.end());
  int left = spot.x - used / 2;
  for (Picture::Cell& cell : cells) {
    cell.box.x = left;
    left += cell.box.width;
  }
  return cells;
}

}  // namespace raft
