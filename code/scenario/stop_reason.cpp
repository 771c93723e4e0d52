#include "scenario/stop_reason.h"

#include <string>
#include <utility>

namespace raft {
namespace {

// Current wording, then that of release 8a6770fb. Add a row when you reword a storage error.
constexpr std::pair<std::string_view, std::string_view> released_wording[] = {
    {"checksum mismatch (the last valid batch",
     "these bytes were written otherwise (the last whole batch"},
    {"unexpected file: not part of a write-ahead log or a snapshot",
     "this file is no part of a write-ahead log, and no snapshot"},
    {"is missing, but later segments exist", "is missing, and later ones are there"},
    {"this segment has no valid batch, but a later segment exists",
     "no whole batch stands here, and a later segment is there"},
    {"a batch is incomplete, but a later segment", "a batch is not whole, and a later segment"},
    {"it is not a write-ahead log segment", "it is no segment of a write-ahead log"},
    {"knows versions up to ", "knows version "},
    {"its header is corrupt", "its header is damaged"},
    {"its state is corrupt", "its state is damaged"},
    {"it is not a snapshot", "it is no snapshot"},
    {"its index does not match its file name", "it is another snapshot"},
    {"this snapshot is intact, but this program cannot decode its state",
     "this snapshot is whole, and its state is none that this program can take up"},
    {"this log is intact, but its contents are invalid for this cluster",
     "this log is whole, and no server of this cluster can have written it"},
    {"unexpected data after the last record", "something stands behind the last record"},
    {"unknown record type ", "there is no record of kind "},
    {"an index is out of range", "an index is beyond any log"},
    {"index 0 has a nonzero term", "before the first entry there is no term"},
    {"a vote has an invalid server ID", "a vote is for no server"},
    {"the entry count exceeds the record's size", "more entries are announced than fit"},
    {"unknown entry type", "an entry is of no kind that there is"},
    {"the batch has no records", "no record stands here"},
};

std::string in_released_wording(std::string_view reason) {
  std::string text(reason);
  for (const auto& [current, released] : released_wording) {
    if (const auto at = text.find(current); at != std::string::npos) {
      text.replace(at, current.size(), released);
    }
  }
  return text;
}

}  // namespace

bool stop_reason_contains(std::string_view reason, std::string_view text) {
  return reason.contains(text) || in_released_wording(reason).contains(text);
}

}  // namespace raft
