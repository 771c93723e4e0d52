#include "raft/storage/recovery.h"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "raft/storage/manifest_check.h"
#include "raft/storage/replay.h"

namespace raft::storage {
namespace {

// The segment in which the log ends, as far as it is known on the way.
struct LastSegment {
  SegmentHeader header = {};
  SegmentEnd end = {};
  std::string last_batch = {};

  std::string file() const { return segment_name(header.number); }
};

// The way through the segments of a disk, the oldest first.
class Recovery {
 public:
  Recovery(const DiskReader& disk, const LogSettings& settings)
      : disk_(disk),
        settings_(settings),
        manifest_(read_manifest(disk)),
        check_(manifest_.value_or(std::nullopt)),
        commands_(disk) {}

  std::expected<Recovered, Unrecoverable> run() {
    const auto files = list_log_files(disk_);
    if (!files) return std::unexpected(files.error());
    for (const std::uint64_t number : files->segments) {
      if (const auto refused = read(number)) return std::unexpected(*refused);
      if (last_ && number == files->segments.front()) make_room(*files);
    }
    if (const auto refused = check_manifest(*files)) return std::unexpected(*refused);
    if (!last_ && unused_.value_or(1) != 1) return std::unexpected(missing_before(*unused_));
    const std::uint64_t oldest = last_ ? replay_.segments().front().number : 1;
    auto saved = replay_.finish();
    if (!saved) return std::unexpected(missing_before(oldest, saved.error()));
    WriteAheadLog log(settings_, *saved, end(*files));
    return Recovered{.saved = std::move(*saved), .log = std::move(log), .torn = torn()};
  }

 private:
  // Reads a segment and performs what it says; what speaks against it.
  std::optional<Unrecoverable> read(std::uint64_t number) {
    auto segment = read_segment(disk_, number, std::move(memory_));
    if (!segment) return segment.error();
    if (segment->header.owner != settings_.owner)
      return foreign(segment->file(), segment->header.owner, settings_.owner);
    if (unused_) return without_batch(*unused_);
    check_.found_segment(segment->header);
    const std::uint32_t chain_before = last_ ? last_->end.chain : 0;
    const auto replay = [&](std::uint64_t offset, const WholeBatch& batch,
                            std::vector<Record> records) {
      check_.found_batch({.segment = number, .offset = batch.end, .chain = batch.chain});
      const bool first = offset == sector_size;
      if (first) replay_.enter(number, segment->header.size);
      return replay_.perform(std::move(records), first, chain_before);
    };
    const auto end = visit_batches(*segment, replay, &commands_);
    if (!end) return end.error();
    const bool written = end->last_batch || end->torn != 0;
    if (written && last_ && last_->end.torn != 0) return torn_in_the_middle();
    if (!end->last_batch) {
      unused_ = number;
      torn_unused_ = end->torn;
      return std::nullopt;
    }
    const std::uint64_t at = *end->last_batch;
    last_ = {.header = segment->header,
             .end = *end,
             .last_batch = segment->bytes.substr(at, end->offset - at)};
    memory_ = std::move(segment->bytes);
    return std::nullopt;
  }

  // A log that grows step by step touches twice the memory that it ends with. So, once the first
  // segment is read, we guess that each of that size has as many entries. Others do not count: a
  // heap of empty files must not make us ask for memory.
  void make_room(const LogFiles& files) {
    const auto alike = std::ranges::count_if(files.segments, [&](std::uint64_t number) {
      return disk_.size(segment_name(number)) == last_->header.size;
    });
    replay_.expect_times(static_cast<std::size_t>(alike));
  }

  std::optional<Unrecoverable> check_manifest(const LogFiles& files) const {
    if (!manifest_) return manifest_.error();
    if (*manifest_ && (*manifest_)->owner != settings_.owner) {
      return foreign(manifest_file, (*manifest_)->owner, settings_.owner);
    }
    return check_.verdict(files);
  }

  std::optional<TornTail> torn() const {
    if (torn_unused_ != 0) {
      return TornTail{.file = segment_name(*unused_), .offset = sector_size, .size = torn_unused_};
    }
    if (!last_ || last_->end.torn == 0) return std::nullopt;
    return TornTail{.file = last_->file(), .offset = last_->end.offset, .size = last_->end.torn};
  }

  // Where the log goes on, and what is to be done first.
  LogEnd end(const LogFiles& files) const {
    LogEnd end{.has_manifest = true, .snapshot = manifest_->value_or(Manifest{}).snapshot};
    if (files.unfinished) end.first.push_back(Remove{unfinished_segment});
    if (files.unfinished_manifest) end.first.push_back(Remove{unfinished_manifest});
    if (unused_) end.first.push_back(Remove{segment_name(*unused_)});
    if (last_) {
      const std::string file = last_->file();
      if (last_->end.torn != 0) {
        end.first.push_back(
            Zero{.file = file, .offset = last_->end.offset, .size = last_->end.torn});
      }
      end.first.push_back(
          Write{.file = file, .offset = *last_->end.last_batch, .bytes = last_->last_batch});
      end.first.push_back(Sync{file});
      end.segments = replay_.segments();
      end.life = life_of(last_->header);
      end.offset = last_->end.offset;
      end.chain = last_->end.chain;
    }
    renew_manifest(end.snapshot, end.first);
    end.first.push_back(SyncDirectory{});
    upgrade_last_header(end.first);
    return end;
  }

  void renew_manifest(LogIndex snapshot, std::vector<DiskWork>& out) const {
    Manifest manifest{.owner = settings_.owner, .snapshot = snapshot};
    if (last_) manifest.synced = {last_->header.number, last_->end.offset, last_->end.chain};
    if (!*manifest_) return create_manifest(manifest, out);
    out.push_back(overwrite_manifest(manifest));
    out.push_back(Sync{manifest_file});
  }

  // The new version makes the manifest mandatory, so the manifest's name must be durable first.
  void upgrade_last_header(std::vector<DiskWork>& out) const {
    if (!last_ || last_->header.version == version_with_manifest) return;
    SegmentHeader header = last_->header;
    header.version = version_with_manifest;
    out.push_back(Write{.file = last_->file(), .offset = 0, .bytes = encode(header)});
    out.push_back(Sync{last_->file()});
  }

  // ---- what speaks against going on

  static Unrecoverable without_batch(std::uint64_t number) {
    return {.file = segment_name(number),
            .offset = sector_size,
            .wrong = "this segment has no valid batch, but a later segment exists",
            .remedy = remedy_of_damage()};
  }

  Unrecoverable torn_in_the_middle() const {
    return {.file = last_->file(),
            .offset = last_->end.offset,
            .wrong = "a batch is incomplete, but a later segment was written after it",
            .remedy = remedy_of_damage()};
  }

  static Unrecoverable missing_before(std::uint64_t number, const std::string& why = {}) {
    return {.file = segment_name(number - 1),
            .wrong = why.empty() ? "this segment is missing, and the next one has no batch" : why,
            .remedy = remedy_of_damage()};
  }

  const DiskReader& disk_;
  const LogSettings& settings_;
  std::expected<std::optional<Manifest>, Unrecoverable> manifest_;
  ManifestCheck check_;
  std::string memory_;  // for the bytes of one segment after the other
  CommandBlocks commands_;
  Replay replay_;
  std::optional<LastSegment> last_;      // the last one with a whole batch
  std::optional<std::uint64_t> unused_;  // the one behind it
  std::uint64_t torn_unused_ = 0;        // the size of a torn batch in it
};

}  // namespace

std::expected<Recovered, Unrecoverable> recover(const DiskReader& disk,
                                                const LogSettings& settings) {
  return Recovery(disk, settings).run();
}

}  // namespace raft::storage
