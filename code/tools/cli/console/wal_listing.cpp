#include "tools/cli/console/wal_listing.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "analysis/text/counted.h"
#include "analysis/text/readable.h"
#include "raft/storage/manifest.h"
#include "raft/storage/recovery.h"
#include "raft/storage/snapshot_file.h"
#include "raft/storage/snapshot_recovery.h"
#include "raft/wire/extension.h"

namespace raft {
namespace {

using namespace storage;

std::string position_words(LogPosition position) {
  return fmt::format("index {}, term {}", position.index.value, position.term.value);
}

std::string term_and_vote_text(const TermAndVote& state) {
  return fmt::format("term {}, {}", state.current_term.value,
                     state.voted_for ? "voted for " + to_string(*state.voted_for) : "no vote");
}

std::string with_content(const std::string& name, std::string_view bytes) {
  if (bytes.empty()) return name;
  return fmt::format("{}, {}: {}", name, counted(bytes.size(), "byte"),
                     readable(bytes.substr(0, 40)));
}

std::string describe_entry(const Entry& entry) {
  static constexpr const char* kinds[] = {"command", "no-op", "configuration", "unknown extension"};
  const std::string_view bytes = entry.command.bytes();
  const auto extension =
      entry.kind == EntryKind::extension ? wire::decode_extension(bytes) : std::nullopt;
  if (!extension) return with_content(kinds[static_cast<std::size_t>(entry.kind)], bytes);
  if (const auto* const command = std::get_if<wire::IdentifiedCommand>(&*extension)) {
    return with_content("command with request ID " + readable(command->id), command->command);
  }
  return fmt::format("version {} of the state machine",
                     std::get<wire::VersionChange>(*extension).version);
}

std::string entry_line(const Entry& entry, LogIndex index) {
  return fmt::format("             {:>6}  term {}  {}\n", index.value, entry.term.value,
                     describe_entry(entry));
}

struct RecordLines {
  std::string operator()(const SegmentBegins& record) const {
    return "          start of segment; the log before it ends at " + position_words(record.last) +
           "\n";
  }
  std::string operator()(const TermAndVote& record) const {
    return "          " + term_and_vote_text(record) + "\n";
  }
  std::string operator()(const LogStart& record) const {
    return "          the log starts after " + position_words(record.position) + "\n";
  }
  std::string operator()(const EntriesAfter& record) const {
    std::string text =
        fmt::format("          after {}: {}\n", position_words(record.after),
                    record.entries.empty() ? "truncate the log"
                                           : counted(record.entries.size(), "entry", "entries"));
    LogIndex index = record.after.index;
    for (const Entry& entry : record.entries) text += entry_line(entry, index = index.next());
    return text;
  }
};

std::string owner_words(const LogOwner& owner) {
  return fmt::format("member {} of cluster {}", owner.member, owner.cluster);
}

// The numbers of the segments that were asked for.
std::expected<std::vector<std::uint64_t>, Unrecoverable> chosen_segments(const DiskReader& disk,
                                                                         const std::string& only) {
  if (const auto number = segment_number(only)) return std::vector{*number};
  const auto files = list_log_files(disk);
  if (!files) return std::unexpected(files.error());
  return files->segments;
}

std::expected<SegmentEnd, Unrecoverable> list_segment(const SegmentBytes& segment,
                                                      std::string& text) {
  text += fmt::format("{}  {}, {} bytes\n", segment.file(), owner_words(segment.header.owner),
                      with_commas(segment.header.size));
  const auto list_batch = [&](std::uint64_t offset, const WholeBatch& batch,
                              const std::vector<Record>& records) -> std::optional<std::string> {
    text += fmt::format("{:>8}  a batch of {}\n", offset,
                        counted((batch.end - offset) / sector_size, "sector"));
    for (const Record& record : records) text += std::visit(RecordLines{}, record);
    return std::nullopt;
  };
  const auto end = visit_batches(segment, list_batch);
  if (!end) return end;
  text += fmt::format(
      "{:>8}  {}\n", end->offset,
      end->torn == 0 ? "end of data" : "a torn batch: the power failed before it was synced");
  return end;
}

std::string summary(const Recovered& found, const Snapshot& snapshot, std::size_t segments) {
  const Log& log = found.saved.log;
  std::string text = fmt::format("{}; {}; ", counted(segments, "segment"),
                                 term_and_vote_text(found.saved.term_and_vote));
  text += log.empty()
              ? "no entries"
              : fmt::format("entries {} to {}", log.first_index().value, log.last_index().value);
  if (snapshot != Snapshot{}) {
    text += fmt::format("; a snapshot up to index {}", snapshot.last.index.value);
  }
  if (snapshot.extended ||
      std::ranges::count(log.entries(), EntryKind::extension, &Entry::kind) > 0) {
    text += "; request IDs or versions are in use";
  }
  if (!found.torn) return text;
  return text + fmt::format("; a torn batch at byte {} of {} will be discarded", found.torn->offset,
                            found.torn->file);
}

// The latest snapshot, which is held against its checksum; that of the empty log, if there is none.
std::expected<Snapshot, Unrecoverable> latest_snapshot(const DiskReader& disk,
                                                       const LogOwner& owner) {
  const auto found = recover_snapshot(disk, owner, [](std::string_view) {});
  if (!found) return std::unexpected(found.error());
  return found->snapshot;
}

std::string snapshot_line(const Snapshot& snapshot) {
  if (snapshot == Snapshot{}) return "";
  return fmt::format("{}  snapshot up to {}, {} bytes\n", snapshot_name(snapshot.last.index),
                     position_words(snapshot.last), with_commas(snapshot.size));
}

// A log without a segment is sound only if nothing records that it had one.
std::expected<std::string, Unrecoverable> verified_empty_wal(const DiskReader& disk) {
  const auto manifest = read_manifest(disk);
  if (!manifest) return std::unexpected(manifest.error());
  const LogOwner owner = manifest->value_or(Manifest{}).owner;
  if (const auto found = recover(disk, {.owner = owner}); !found) {
    return std::unexpected(found.error());
  }
  const auto snapshot = *manifest ? latest_snapshot(disk, owner) : Snapshot{};
  if (!snapshot) return std::unexpected(snapshot.error());
  if (*snapshot == Snapshot{}) return "no segments: a member would start with an empty log";
  return fmt::format("no segments; a snapshot up to index {}", snapshot->last.index.value);
}

}  // namespace

std::expected<void, Unrecoverable> list_wal(const DiskReader& disk, const std::string& only,
                                            std::string& text) {
  const auto numbers = chosen_segments(disk, only);
  if (!numbers) return std::unexpected(numbers.error());
  for (const std::uint64_t number : *numbers) {
    const auto segment = read_segment(disk, number);
    if (!segment) return std::unexpected(segment.error());
    if (only.empty() && number == numbers->front()) {
      const auto snapshot = latest_snapshot(disk, segment->header.owner);
      if (!snapshot) return std::unexpected(snapshot.error());
      text += snapshot_line(*snapshot);
    }
    const auto listed = list_segment(*segment, text);
    if (!listed) return std::unexpected(listed.error());
  }
  return {};
}

std::expected<std::string, Unrecoverable> verified_wal(const DiskReader& disk,
                                                       const std::string& only) {
  const auto numbers = chosen_segments(disk, only);
  if (!numbers) return std::unexpected(numbers.error());
  if (numbers->empty()) return verified_empty_wal(disk);
  const auto segment = read_segment(disk, numbers->front());
  if (!segment) return std::unexpected(segment.error());
  if (!only.empty()) {
    std::string ignored;
    const auto listed = list_segment(*segment, ignored);
    if (!listed) return std::unexpected(listed.error());
    return listed->torn == 0 ? "every batch is complete"
                             : "every batch is complete except the last, which is torn";
  }
  const auto found = recover(disk, {.owner = segment->header.owner});
  if (!found) return std::unexpected(found.error());
  const auto snapshot = latest_snapshot(disk, segment->header.owner);
  if (!snapshot) return std::unexpected(snapshot.error());
  if (const auto missing = missing_between(*snapshot, found->saved.log)) {
    return std::unexpected(*missing);
  }
  return owner_words(segment->header.owner) + ": " + summary(*found, *snapshot, numbers->size());
}

}  // namespace raft
