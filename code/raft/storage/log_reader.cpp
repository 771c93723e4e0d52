#include "raft/storage/log_reader.h"

#include <algorithm>
#include <utility>

#include "raft/storage/manifest.h"
#include "raft/storage/snapshot_file.h"

namespace raft::storage {

std::string to_string(const Unrecoverable& found) {
  std::string text;
  if (!found.file.empty()) text = found.file + ": ";
  if (found.offset) text += "at byte " + std::to_string(*found.offset) + ": ";
  return text + found.wrong + "\n" + found.remedy;
}

std::string remedy_of_damage() {
  return "Nothing was changed. This member may have lost votes or acknowledged entries, so it must "
         "not rejoin as it is. Remove it from the cluster and add it as a new member with an empty "
         "directory, or restore an intact copy of this directory made after the member last ran.";
}

// A read can fail after its caller has written files, so this does not say that nothing changed.
Unrecoverable unreadable(const DiskError& error) {
  return {.wrong = error.text, .remedy = "Fix the disk or the file permissions, and try again."};
}

Unrecoverable foreign(const std::string& file, const LogOwner& theirs, const LogOwner& mine) {
  const auto words = [](const LogOwner& owner) {
    return "member " + std::to_string(owner.member) + " of cluster " +
           std::to_string(owner.cluster);
  };
  return {.file = file,
          .wrong = "this file belongs to " + words(theirs) + ", and this is " + words(mine),
          .remedy = "Nothing was changed. Start each member with its own data directory."};
}

Unrecoverable of_another_version(const std::string& file, const std::string& wrong) {
  return {.file = file,
          .offset = 0,
          .wrong = wrong,
          .remedy =
              "Nothing was changed. Start this member with a release that supports that version."};
}

std::expected<LogFiles, Unrecoverable> list_log_files(const DiskReader& disk) {
  const auto names = disk.list();
  if (!names) return std::unexpected(unreadable(names.error()));
  LogFiles files;
  for (const std::string& name : *names) {
    if (name == unfinished_segment) {
      files.unfinished = true;
      continue;
    }
    files.unfinished_manifest |= name == unfinished_manifest;
    if (name == manifest_file || name == unfinished_manifest) continue;
    files.snapshot = snapshot_index(name).value_or(files.snapshot);
    if (snapshot_index(name) || name == unfinished_snapshot || name == arriving_snapshot) continue;
    const std::optional<std::uint64_t> number = segment_number(name);
    if (!number) {
      return std::unexpected(
          Unrecoverable{.file = name,
                        .wrong = "unexpected file: not part of a write-ahead log or a snapshot",
                        .remedy = "Nothing was changed. Check that this is the right directory. If "
                                  "it is, move the file elsewhere and restart."});
    }
    if (!files.segments.empty() && *number != files.segments.back() + 1) {
      return std::unexpected(
          Unrecoverable{.file = segment_name(files.segments.back() + 1),
                        .wrong = "this segment is missing, but later segments exist",
                        .remedy = remedy_of_damage()});
    }
    files.segments.push_back(*number);
  }
  return files;
}

std::expected<SegmentBytes, Unrecoverable> read_segment(const DiskReader& disk,
                                                        std::uint64_t number, std::string memory) {
  const std::string name = segment_name(number);
  const auto size = disk.size(name);
  if (!size) return std::unexpected(unreadable(size.error()));
  const auto sector = disk.read(name, 0, std::min(*size, sector_size));
  if (!sector) return std::unexpected(unreadable(sector.error()));
  const auto header = decode_header(*sector);
  const auto wrong = [&](std::string what) {
    return std::unexpected(Unrecoverable{
        .file = name, .offset = 0, .wrong = std::move(what), .remedy = remedy_of_damage()});
  };
  if (of_another_version(*sector)) {
    return std::unexpected(of_another_version(name, header.error()));
  }
  if (!header) return wrong(header.error());
  if (header->number != number) {
    return wrong("its header says that it is segment " + segment_name(header->number));
  }
  if (header->size != *size) {
    return wrong("it has " + std::to_string(*size) + " bytes, and had " +
                 std::to_string(header->size));
  }
  memory.resize(*size);
  if (const auto done = disk.read_into(memory, name, 0); !done)
    return std::unexpected(unreadable(done.error()));
  return SegmentBytes{.header = *header, .bytes = std::move(memory)};
}

std::expected<SegmentEnd, Unrecoverable> visit_batches(const SegmentBytes& segment,
                                                       const VisitBatch& visit,
                                                       CommandBlocks* blocks) {
  const std::uint32_t life = life_of(segment.header);
  const auto wrong = [&](std::uint64_t offset, std::string what) {
    return std::unexpected(Unrecoverable{.file = segment.file(),
                                         .offset = offset,
                                         .wrong = std::move(what),
                                         .remedy = remedy_of_damage()});
  };
  SegmentEnd end;
  while (true) {
    const FoundBatch found =
        find_batch(segment.bytes, {.life = life, .offset = end.offset, .chain = end.chain});
    if (const auto* damaged = std::get_if<DamagedBatch>(&found)) {
      return wrong(damaged->offset, "checksum mismatch (the last valid batch ends at byte " +
                                        std::to_string(end.offset) + ")");
    }
    if (const auto* torn = std::get_if<TornBatch>(&found)) end.torn = torn->size;
    const auto* batch = std::get_if<WholeBatch>(&found);
    if (batch == nullptr) return end;
    auto records = decode_records(batch->payload, blocks);
    if (!records) return wrong(end.offset, records.error());
    if (const auto objection = visit(end.offset, *batch, std::move(*records))) {
      return wrong(end.offset, *objection);
    }
    end = {.last_batch = end.offset, .offset = batch->end, .chain = batch->chain};
  }
}

}  // namespace raft::storage
