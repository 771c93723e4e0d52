#include "scenario/stop_reason.h"

#include <string>
#include <utility>

namespace raft {
namespace {

// Current wording, then that of release 8a6770fb. Add a row when you reword a storage error.
constexpr std::pair<std::string_view, std::string_view> released_wording[] = {
    {"checksum mismatch (the last valid batch",
     "these bytes were written otherwise (the last whole batch"},
    {"may have lost votes or acknowledged entries, so it must not rejoin as it is. Remove it from "
     "the cluster and add it as a new member with an empty directory, or restore an intact copy of "
     "this directory made after the member last ran",
     "may have forgotten what it promised, and must not vote again: remove it from the cluster and "
     "add it anew with an empty directory, or put back a copy of this directory that was made "
     "since the member stopped"},
    {"Fix the disk or the file permissions, and restart",
     "Mend the disk or the rights to it, and start again"},
    {"Start each member with its own data directory",
     "Give each member the directory that is its own"},
    {"with a release that supports that version", "with a program of that version"},
    {"unexpected file: not part of a write-ahead log or a snapshot",
     "this file is no part of a write-ahead log, and no snapshot"},
    {"Check that this is the right directory. If it is, move the file elsewhere and restart",
     "Is this the right directory? If it is, move the file out of it and start again"},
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
    {"Use the release that wrote it, or a newer one",
     "Start the program that has made it, or a later one"},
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
