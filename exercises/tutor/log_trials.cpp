#include "log_trials.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "raft/core/random.h"
#include "raft/storage/simulated_disk.h"

using raft::Random;
using raft::storage::BatchPlace;
using raft::storage::DiskOperation;
using raft::storage::DiskWork;
using raft::storage::sector_size;

namespace {

const std::string file = "log";
constexpr std::uint64_t file_size = 12 * sector_size;

// Batches in one file, each written and synced as the book's log does it. What stands behind the
// last whole one at a start, `decide` decides.
class SmallLog {
 public:
  explicit SmallLog(EndOfLog decide) : decide_(decide) {
    perform(raft::storage::Create{file, file_size});
    perform(raft::storage::Sync{file});
    perform(raft::storage::SyncDirectory{});
  }

  raft::storage::SimulatedDisk disk;

  /// A batch with so many bytes in it; false if it has no room.
  bool write(std::uint64_t size) {
    if (raft::storage::batch_size(size) > file_size - place_.offset) return false;
    const auto batch = raft::storage::seal(std::string(size, 'x'), place_);
    perform(raft::storage::Write{file, place_.offset, batch.bytes});
    place_.offset += batch.bytes.size();
    place_.chain = batch.chain;
    return true;
  }
  void sync() { perform(raft::storage::Sync{file}); }
  /// The disk forgets a sector, though it was synced.
  void lose(std::uint64_t sector) {
    perform(raft::storage::Zero{file, sector * sector_size, sector_size});
    sync();
  }

  /// Reads the disk, and does what is decided.
  Finding start() {
    const std::string bytes = *disk.read(file, 0, file_size);
    place_ = {};
    batches_ = 0;
    while (true) {
      const auto found = raft::storage::find_batch(bytes, place_);
      const auto* whole = std::get_if<raft::storage::WholeBatch>(&found);
      if (whole == nullptr) break;
      place_.offset = whole->end;
      place_.chain = whole->chain;
      ++batches_;
    }
    const auto sectors = sectors_behind(bytes, place_);
    const Finding finding = decide_(sectors);
    seen_ = fmt::format(
        "{}, the sectors are [{}], and you returned {}.",
        batches_ == 0 ? "At the start of the file" : fmt::format("After batch {}", batches_),
        picture_of(sectors), told(finding));
    if (!std::holds_alternative<Damaged>(finding)) clear(finding, sectors);
    return finding;
  }

  std::uint64_t batches() const { return batches_; }
  /// What the last start saw.
  const std::string& seen() const { return seen_; }
  /// What an earlier start saw and did not clear away, if one did.
  const std::string& left_over() const { return left_over_; }

 private:
  void clear(const Finding& finding, std::span<const Sector> sectors) {
    const auto* torn = std::get_if<Torn>(&finding);
    const std::uint64_t cleared = torn ? std::min<std::uint64_t>(torn->sectors, sectors.size()) : 0;
    if (cleared > 0) perform(raft::storage::Zero{file, place_.offset, cleared * sector_size});
    sync();
    const auto rest = sectors.subspan(cleared);
    const bool clean = std::ranges::all_of(
        rest, [](const Sector& sector) { return sector.content == Content::zeros; });
    if (!clean && left_over_.empty()) left_over_ = seen_;
  }

  void perform(DiskWork work) {
    const DiskOperation operation{.number = 1, .work = std::move(work)};
    disk.ask({&operation, 1});
    disk.perform_next();
  }

  EndOfLog decide_;
  BatchPlace place_;  // of the next batch
  std::uint64_t batches_ = 0;
  std::string seen_;
  std::string left_over_;
};

// What a server tells that will not start, though its disk has kept every promise.
std::string refused_for_nothing(const SmallLog& log) {
  std::string text =
      "The server refuses to start after a power failure, although no data is corrupt.\n" +
      log.seen();
  if (log.left_over().empty()) return text + "\n" + sector_legend;
  return text + "\nAn earlier restart left part of a torn batch on the disk.\n" + log.left_over() +
         "\n" + sector_legend;
}

// What comes of damage to one of the batches, which were all synced.
std::string not_refused(SmallLog log, std::uint64_t batches, const std::string& damage) {
  if (std::holds_alternative<Damaged>(log.start())) return "";
  return fmt::format(
      "{} batches were synced and acknowledged. Then {}.\n{}\nThe server continues with {} of {} "
      "batches and reports no error. Return Damaged instead.\n{}",
      batches, damage, log.seen(), log.batches(), batches, sector_legend);
}

}  // namespace

std::string trouble_after_power_failures(EndOfLog decide) {
  for (std::uint64_t seed = 1; seed <= 500; ++seed) {
    Random random(seed);
    SmallLog log(decide);
    for (int start = 0; start < 8; ++start) {
      while (random.between(0, 1) == 0 && log.write(random.between(1, 2000))) log.sync();
      log.write(random.between(1, 2000));
      log.disk.crash(random);
      if (std::holds_alternative<Damaged>(log.start())) return refused_for_nothing(log);
    }
  }
  return "";
}

std::string trouble_after_damage(EndOfLog decide) {
  SmallLog whole(decide);
  const std::uint64_t payloads[] = {700, 1300, 200, 600};  // 2, 3, 1 and 2 sectors
  for (const std::uint64_t size : payloads) {
    whole.write(size);
    whole.sync();
  }
  constexpr std::uint64_t sectors = 8, before_the_last = 6, bits = 8 * sector_size;
  for (std::uint64_t bit = 0; bit < sectors * bits; ++bit) {
    SmallLog log = whole;
    log.disk.flip(file, bit);
    const std::string trouble =
        not_refused(log, 4, fmt::format("one bit flips in sector {} of the file", bit / bits));
    if (!trouble.empty()) return trouble;
  }
  for (std::uint64_t sector = 0; sector < before_the_last; ++sector) {
    SmallLog log = whole;
    log.lose(sector);
    const std::string trouble =
        not_refused(log, 4, fmt::format("sector {} of the file reverts to zeros", sector));
    if (!trouble.empty()) return trouble;
  }
  return "";
}

// Each sector is looked at as if it stood alone: the others say nothing about it.
std::vector<Sector> sectors_behind(std::string_view segment, const BatchPlace& place) {
  std::vector<Sector> sectors;
  std::string alone(segment.size(), '\0');
  for (std::uint64_t at = place.offset; at < segment.size(); at += sector_size) {
    const std::string_view bytes = segment.substr(at, sector_size);
    if (raft::storage::all_zeros(bytes)) {
      sectors.push_back({});
      continue;
    }
    alone.replace(at, sector_size, bytes);
    const auto found = raft::storage::find_batch(alone, place);
    alone.replace(at, sector_size, sector_size, '\0');
    const auto* torn = std::get_if<raft::storage::TornBatch>(&found);
    sectors.push_back(torn
                          ? Sector{Content::valid, (torn->size - (at - place.offset)) / sector_size}
                          : Sector{Content::other});
  }
  return sectors;
}

std::string picture_of(std::span<const Sector> sectors) {
  std::string picture;
  for (const Sector& sector : sectors) {
    if (!picture.empty()) picture += ' ';
    picture += sector.content == Content::zeros   ? "·"
               : sector.content == Content::valid ? std::to_string(sector.left)
                                                  : "?";
  }
  return picture.empty() ? "" : picture;
}

std::vector<Sector> sectors_in(std::string_view picture) {
  std::vector<Sector> sectors;
  std::istringstream words{std::string(picture)};
  for (std::string word; words >> word;) {
    sectors.push_back(word == "·"   ? Sector{}
                      : word == "?" ? Sector{Content::other}
                                    : Sector{Content::valid, std::stoull(word)});
  }
  return sectors;
}

std::string told(const Finding& finding) {
  if (const auto* torn = std::get_if<Torn>(&finding)) {
    return fmt::format("Torn{{{}}}", torn->sectors);
  }
  if (const auto* damaged = std::get_if<Damaged>(&finding)) {
    return fmt::format("Damaged{{{}}}", damaged->sector);
  }
  return "End{}";
}
