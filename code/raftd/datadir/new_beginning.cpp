#include "raftd/datadir/new_beginning.h"

#include <fmt/format.h>

#include <chrono>
#include <cstdint>
#include <random>
#include <utility>
#include <vector>

#include "raft/directory/incarnations_file.h"
#include "raft/directory/marker_file.h"
#include "raft/membership/configuration.h"
#include "raft/storage/file_disk.h"
#include "raft/storage/manifest.h"
#include "raft/storage/saved_state.h"
#include "raft/storage/snapshot_file.h"
#include "raft/storage/snapshot_recovery.h"
#include "raftd/datadir/data_directory.h"
#include "raftd/datadir/revision_bump.h"
#include "raftd/datadir/small_file.h"
#include "raftd/security/guarded_image.h"

namespace raft::service {
namespace {

constexpr std::uint64_t bytes_per_write = std::uint64_t{1} << 20;

Configuration all_vote(const AddressBook& members) {
  Configuration configuration{.roster = members.roster()};
  for (const AddressBook::Entry& member : members.members()) {
    configuration.voters.add(member.seat);
  }
  return configuration;
}

// It takes the place of one entry, as if that had brought the members and everything else.
Snapshot first_snapshot(const AddressBook& members, std::uint64_t size) {
  return {.last = {.term = {1}, .index = {1}},
          .members_since = {1},
          .members = encode(all_vote(members)),
          .size = size};
}

bool is_written_by_begin_log(const std::string& name) {
  return name == storage::unfinished_snapshot || name == storage::snapshot_name(LogIndex{1}) ||
         name == storage::unfinished_manifest || name == storage::manifest_file;
}

struct Remains {
  security::GuardedStore state = {};
  Configuration members = {};
};

// The latest snapshot, and behind it all entries of the log, decided or not.
std::expected<Remains, storage::Unrecoverable> all_that_is_in(const storage::DiskReader& log,
                                                              const Identity& member) {
  RestoringOf<security::GuardedStore> snapshot_state;
  const auto saved = storage::read_saved_state(
      log, member.owner(), [&](std::string_view piece) { snapshot_state.add(piece); });
  if (!saved) return std::unexpected(saved.error());
  auto state = snapshot_state.finish();
  if (!state) return std::unexpected(storage::no_state_of_this_machine(saved->snapshot));
  Remains remains{.state = *std::move(state), .members = all_vote(member.book)};
  const auto take_members = [&](const Command& entry) {
    if (auto members = decode_configuration(entry)) remains.members = *std::move(members);
  };
  take_members(saved->snapshot.members);
  for (const Entry& entry : saved->log.entries()) {
    if (entry.kind == EntryKind::configuration) take_members(entry.command);
    if (entry.kind == EntryKind::command) remains.state.apply(entry.command.bytes());
  }
  return remains;
}

std::uint64_t drawn_cluster() {
  std::random_device device;
  return std::uint64_t{device()} << 32 | device() | 1;
}

}  // namespace

std::expected<void, std::string> begin_log_with(const security::GuardedStore& state,
                                                const Identity& member,
                                                const std::string& directory) {
  auto disk = storage::FileDisk::open(directory + "/" + member.log_folder());
  if (!disk) return std::unexpected(disk.error().text);
  ImageOf<security::GuardedStore> image(state);
  storage::SnapshotWriter writer(member.owner(), first_snapshot(member.book, image.size()),
                                 storage::unfinished_snapshot);
  // An earlier attempt may have been interrupted.
  const auto left_over = disk->list();
  if (!left_over) return std::unexpected(left_over.error().text);
  std::vector<storage::DiskWork> works;
  for (const std::string& name : *left_over) {
    if (!is_written_by_begin_log(name)) {
      return std::unexpected(fmt::format(
          "{}/{} already contains the file {}, so a new log cannot begin there. Check that this is "
          "the right data directory. If it is, move that subdirectory away.",
          directory, member.log_folder(), name));
    }
    works.push_back(storage::Remove{name});
  }
  writer.begin(works);
  while (image.size() > 0) {
    writer.add(image.next(bytes_per_write), works);
    if (auto done = perform_all(std::exchange(works, {}), *disk); !done) return done;
  }
  writer.finish(works);
  storage::create_manifest({.owner = member.owner(), .snapshot = writer.snapshot().last.index},
                           works);
  works.push_back(storage::SyncDirectory{});
  return perform_all(std::move(works), *disk);
}

// The old log stays where it is. What counts is the identity, which changes all at once.
std::expected<LeftBehind, std::string> leave_lost_cluster(const MemberSettings& settings,
                                                          std::optional<store::Revision> bump) {
  const std::unexpected no_member(fmt::format(
      "--force-new-cluster: {} contains no member data. Check --data-dir.", settings.directory));
  const auto exists = net::file_exists(settings.directory);
  if (!exists) return std::unexpected(exists.error());
  if (!*exists) return no_member;
  auto disk = storage::FileDisk::open(settings.directory);
  if (!disk) return std::unexpected(disk.error().text);
  auto before = check_data_directory(settings.directory, *disk);
  if (!before) return std::unexpected(before.error());
  if (!*before) return no_member;
  const Identity& old = **before;
  AddressBook::Entry me = *settings.book.find(settings.me);
  if (me.name != old.mine().name) {
    return std::unexpected(fmt::format(
        "--force-new-cluster: this data directory belongs to member '{}', not '{}'. Nothing was "
        "changed. Correct --name or --data-dir.",
        old.mine().name, me.name));
  }
  const std::string log = settings.directory + "/" + old.log_folder();
  const auto files = storage::FileDisk::open(log);
  if (!files) return std::unexpected(files.error().text);
  auto remains = all_that_is_in(*files, old);
  if (!remains) return std::unexpected(log + ": " + to_string(remains.error()));

  const store::Revision revision = remains->state.store().revision();
  const auto amount = bump ? *bump : safe_revision_bump(revision, std::chrono::system_clock::now());
  if (!amount) return std::unexpected("--force-new-cluster: " + amount.error());
  if (auto bumped = bump_revision(remains->state, *amount); !bumped) {
    return std::unexpected(bumped.error());
  }

  me.id = old.mine().id;
  me.seat = old.me;
  Roster alone;
  alone.give(place_of(me));
  const Identity now{.book = AddressBook(drawn_cluster(), alone),
                     .me = old.me,
                     .earlier_logs = old.earlier_logs + 1};
  if (auto begun = begin_log_with(remains->state, now, settings.directory); !begun) {
    return std::unexpected(begun.error());
  }
  if (auto kept = write_identity(now, *disk); !kept) return std::unexpected(kept.error());
  if (auto forgotten = net::forget_peers(old.incarnation_key(), *disk); !forgotten) {
    return std::unexpected(forgotten.error());
  }

  LeftBehind left{.revision = revision, .bump = *amount};
  for (const Roster::Place& place : remains->members.roster.places()) {
    if (place.seat == old.me || !remains->members.everyone().contains(place.seat)) continue;
    left.others.push_back(entry_of(place).name);
  }
  return left;
}

}  // namespace raft::service
