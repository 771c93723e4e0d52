#include "sim/bugs/storage.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

#include "raft/storage/log_reader.h"
#include "raft/storage/manifest.h"
#include "raft/storage/recovery.h"
#include "sim/bugs/mutant.h"

namespace raft {

using namespace storage;

namespace {

// Performs this at once, whatever ails the disk.
void perform(SimulatedDisk& disk, std::vector<DiskWork> works) {
  const DiskTrouble trouble = std::exchange(disk.trouble, {});
  for (DiskWork& work : works) disk.ask(std::vector{DiskOperation{.work = std::move(work)}});
  while (disk.perform_next()) {
  }
  disk.trouble = trouble;
}

std::vector<std::string> names_on(const SimulatedDisk& disk) { return disk.list().value(); }

// Lets the log say this and nothing else, as if it had never said more.
void write_anew(SimulatedDisk& disk, const LogSettings& settings, const Saved& saved) {
  for (const std::string& name : names_on(disk)) {
    if (segment_number(name) || name == unfinished_segment) perform(disk, {Remove{name}});
  }
  const DiskTrouble trouble = std::exchange(disk.trouble, {});
  WriteAheadLog log(settings, {}, {});
  for (const Save& save : {Save{saved.term_and_vote, {}}, Save{{}, LogIndex{1}}}) {
    const std::uint64_t number = log.write(save, saved.log);
    while (log.durable() < number) {
      DiskOperations operations;
      log.flush(operations);
      disk.ask(operations);
      while (const auto ended = disk.perform_next()) log.completed(*ended);
    }
  }
  disk.trouble = trouble;
}

// Visits each batch of a sound log.
void visit_log(const SimulatedDisk& disk, const std::function<void(std::vector<Record>)>& visit) {
  const auto files = list_log_files(disk);
  if (!files) return;
  for (const std::uint64_t number : files->segments) {
    const auto segment = read_segment(disk, number);
    if (!segment) return;
    const auto look = [&](std::uint64_t, const WholeBatch&, std::vector<Record> records) {
      visit(std::move(records));
      return std::optional<std::string>();
    };
    if (!visit_batches(*segment, look)) return;
  }
}

// Replaces the manifest by one that agrees with the files that are there.
void forge_manifest(SimulatedDisk& disk, const LogSettings& settings) {
  const auto files = list_log_files(disk);
  if (!files) return;
  Manifest manifest{.owner = settings.owner};
  for (const std::uint64_t number : files->segments) {
    const auto segment = read_segment(disk, number);
    if (!segment) return;
    const auto end = visit_batches(
        *segment, [](auto, const auto&, auto) { return std::optional<std::string>(); });
    if (!end) return;
    if (end->last_batch) manifest.synced = {number, end->offset, end->chain};
  }
  std::vector<DiskWork> works;
  if (files->unfinished_manifest) works.push_back(Remove{unfinished_manifest});
  create_manifest(manifest, works);
  perform(disk, std::move(works));
}

}  // namespace

void LaterNamesNotSynced::ask(DiskOperations& operations) const {
  bool later = false;
  std::erase_if(operations, [&](const DiskOperation& one) {
    const bool named = std::exchange(later, false);
    const auto* rename = std::get_if<Rename>(&one.work);
    later = rename != nullptr && segment_number(rename->to).value_or(1) > 1;
    return named && std::holds_alternative<SyncDirectory>(one.work);
  });
}

void SnapshotNameNotSynced::ask(DiskOperations& operations) const {
  bool behind = false;
  std::erase_if(operations, [&](const DiskOperation& one) {
    const bool named = std::exchange(behind, false);
    const auto* rename = std::get_if<Rename>(&one.work);
    behind = rename != nullptr && snapshot_index(rename->to);
    return named && std::holds_alternative<SyncDirectory>(one.work);
  });
}

void TornTailTaken::start(SimulatedDisk& disk, const LogSettings& settings) const {
  const auto found = recover(disk, settings);
  if (!found || !found->torn) return;
  const TornTail torn = *found->torn;
  const auto segment = read_segment(disk, *segment_number(torn.file));
  const auto end =
      visit_batches(*segment, [](auto, const auto&, auto) { return std::optional<std::string>(); });
  std::string payload;
  for (std::uint64_t at = torn.offset; at < torn.offset + torn.size; at += sector_size) {
    payload += segment->bytes.substr(at + 8, sector_size - 8);  // behind checksum and number
  }
  if (!decode_records(payload)) return;
  const SealedBatch taken =
      seal(payload, {.life = life_of(segment->header), .offset = torn.offset, .chain = end->chain});
  perform(disk, {Write{.file = torn.file, .offset = torn.offset, .bytes = taken.bytes}});
}

void CutAtDamage::start(SimulatedDisk& disk, const LogSettings& settings) const {
  for (auto found = recover(disk, settings); !found; found = recover(disk, settings)) {
    const std::string& file = found.error().file;
    const auto damaged = segment_number(file);
    if (!damaged) return;
    const std::uint64_t offset = found.error().offset.value_or(0);
    for (const std::string& name : names_on(disk)) {
      const std::uint64_t number = segment_number(name).value_or(0);
      if (number > *damaged || (number == *damaged && offset == 0)) perform(disk, {Remove{name}});
    }
    if (offset != 0) {
      perform(disk, {Zero{.file = file, .offset = offset, .size = *disk.size(file) - offset}});
    }
    forge_manifest(disk, settings);
  }
}

void LostFilesIgnored::start(SimulatedDisk& disk, const LogSettings& settings) const {
  if (!recover(disk, settings)) forge_manifest(disk, settings);
}

void TermWithoutVote::start(SimulatedDisk& disk, const LogSettings& settings) const {
  auto found = recover(disk, settings);
  if (!found || !found->saved.term_and_vote.voted_for) return;
  found->saved.term_and_vote.voted_for.reset();
  write_anew(disk, settings, found->saved);
}

void VoteSyncedLater::start(SimulatedDisk& disk, const LogSettings& settings) const {
  auto found = recover(disk, settings);
  if (!found) return;
  TermAndVote synced, last;
  visit_log(disk, [&](const std::vector<Record>& records) {
    synced = last;
    for (const Record& record : records) {
      if (const auto* said = std::get_if<TermAndVote>(&record)) last = *said;
    }
  });
  if (synced == last) return;
  found->saved.term_and_vote = synced;
  write_anew(disk, settings, found->saved);
}

void OldEndStays::start(SimulatedDisk& disk, const LogSettings& settings) const {
  auto found = recover(disk, settings);
  if (!found || found->saved.log.start() != LogIndex{}) return;
  Log written;
  visit_log(disk, [&](const std::vector<Record>& records) {
    for (const Record& record : records) {
      const auto* said = std::get_if<EntriesAfter>(&record);
      if (said == nullptr) continue;
      const std::uint64_t there = written.last_index().value - said->after.index.value;
      const std::span<const Entry> entries = said->entries;
      if (there < entries.size()) written.append(entries.subspan(there));
    }
  });
  if (written == found->saved.log) return;
  found->saved.log = std::move(written);
  write_anew(disk, settings, found->saved);
}

std::vector<Bug> bugs_of_storage() {
  return {
      habit<NeverSyncs>(
          {.name = "never-syncs",
           .parts = {"NeverSyncs"},
           .does = "A server treats writes to the WAL as durable without syncing them.",
           .origin = "datatechnology/cornerstone#8, bakwc/PySyncObj#84",
           .breaks = {"Stable Storage"},
           .seeds = 1}),
      habit<NamesNotSynced>({.name = "names-not-synced",
                             .parts = {"NamesNotSynced"},
                             .does = "A server syncs its WAL files, but never their directory.",
                             .origin = "baidu/braft#254, cockroachdb/cockroach#117383",
                             .breaks = {"Stable Storage"},
                             .seeds = 1}),
      habit<LaterNamesNotSynced>({.name = "later-names-not-synced",
                                  .parts = {"LaterNamesNotSynced"},
                                  .does = "A server syncs the directory for its first WAL segment, "
                                          "but not for later segments.",
                                  .origin = "ClickHouse/ClickHouse#116316",
                                  .breaks = {"Stable Storage"},
                                  .seeds = 1}),
      habit<NamedBeforeSynced>(
          {.name = "named-before-synced",
           .parts = {"NamedBeforeSynced"},
           .does = "A server renames a new segment into place before syncing its header.",
           .origin = "logcabin/logcabin#191, hashicorp/raft-wal#9",
           .breaks = {"Stable Storage"},
           .seeds = 1}),
      habit<AnswersBeforeSync>({.name = "answers-before-sync",
                                .parts = {"AnswersBeforeSync"},
                                .does = "A server treats a sync as complete as soon as it starts.",
                                .origin = "tikv/tikv#994",
                                .breaks = {"Stable Storage"},
                                .seeds = 2}),
      habit<SyncsAgain>({.name = "syncs-again",
                         .parts = {"SyncsAgain"},
                         .does = "A server retries a failed sync and trusts the result, although "
                                 "the data may be lost.",
                         .origin = "cockroachdb/cockroach#37102",
                         .breaks = {"Stable Storage"},
                         .seeds = 4}),
      habit<TornTailTaken>(
          {.name = "torn-tail-taken",
           .parts = {"TornTailTaken"},
           .does = "Recovery accepts a torn batch without verifying its checksums.",
           .origin = "hashicorp/raft-wal#10",
           .breaks = {"Log Matching"},
           .seeds = 17}),
      habit<TornEndStays>({.name = "torn-end-stays",
                           .parts = {"TornEndStays"},
                           .does = "Recovery does not zero a torn batch, so its remnants look like "
                                   "corruption after later writes.",
                           .origin = "pmcfadin/cqlite#1390",
                           .breaks = {"Stable Storage"},
                           .seeds = 606}),
      habit<CutAtDamage>({.name = "cut-at-damage",
                          .parts = {"CutAtDamage"},
                          .does = "Recovery truncates the WAL at the first corrupt batch, and "
                                  "starts the server anyway.",
                          .origin = "camunda/camunda#6098",
                          .breaks = {"Stable Storage"},
                          .seeds = 1}),
      habit<LostFilesIgnored>({.name = "lost-files-ignored",
                               .parts = {"LostFilesIgnored"},
                               .does = "Recovery treats a missing or outdated segment as a shorter "
                                       "log, or as a first start.",
                               .origin = "Figure 2, persistent state",
                               .breaks = {"Stable Storage"},
                               .seeds = 1}),
      habit<TermWithoutVote>({.name = "term-without-vote",
                              .parts = {"TermWithoutVote"},
                              .does = "The WAL records the server's term but not its vote.",
                              .origin = "bakwc/PySyncObj#84",
                              .breaks = {"Stable Storage"},
                              .seeds = 1}),
      habit<VoteSyncedLater>({.name = "vote-synced-later",
                              .parts = {"VoteSyncedLater"},
                              .does = "The term and vote are in a separate file, which is synced "
                                      "only with the next batch of entries.",
                              .origin = "NodeDB-Lab/nodedb#161",
                              .breaks = {"Stable Storage"},
                              .seeds = 1}),
      habit<OldEndStays>({.name = "old-end-stays",
                          .parts = {"OldEndStays"},
                          .does = "The WAL does not record truncations, so overwritten entries "
                                  "return after a restart.",
                          .origin = "compare etcd-io/etcd#22442",
                          .breaks = {"Stable Storage", "Log Matching"},
                          .seeds = 2}),
      habit<SnapshotNotSynced>({.name = "snapshot-not-synced",
                                .parts = {"SnapshotNotSynced"},
                                .does = "A server renames a snapshot into place and compacts its "
                                        "log before syncing the snapshot's contents.",
                                .origin = "hashicorp/raft#229, RedisLabs/redisraft#654",
                                .breaks = {"Stable Storage"},
                                .seeds = 1},
                               "compaction"),
      habit<SnapshotNameNotSynced>({.name = "snapshot-name-not-synced",
                                    .parts = {"SnapshotNameNotSynced"},
                                    .does = "A server compacts its log before syncing the "
                                            "directory that contains the new snapshot.",
                                    .origin = "ClickHouse/ClickHouse#111339",
                                    .breaks = {"Stable Storage"},
                                    .seeds = 1},
                                   "compaction"),
      habit<OldBytesStay>(
          {.name = "old-bytes-stay",
           .parts = {"OldBytesStay"},
           .does = "A server reuses a WAL segment without zeroing its old contents.",
           .origin = "cockroachdb/pebble#580",
           .breaks = {"Stable Storage"},
           .seeds = 2},
          "compaction"),
  };
}

}  // namespace raft
