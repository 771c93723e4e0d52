#include "raft/directory/recovery_plan.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

#include "raft/directory/incarnations_file.h"
#include "raft/directory/verdict_file.h"
#include "raft/replica/replica_membership.h"
#include "raft/storage/manifest.h"
#include "raft/storage/saved_state.h"
#include "raft/storage/snapshot_file.h"
#include "raft/storage/whole_file.h"

namespace raft::net {
namespace {

using DiskWorks = std::vector<storage::DiskWork>;
using FileNames = std::vector<std::string>;

constexpr std::size_t copy_batch_bytes = std::size_t{1} << 20;

std::expected<ReplicaIdentity, std::string> new_identity(const ReplicaOptions& options) {
  const auto self = options.members.find(options.id);
  if (self == options.members.end()) {
    return std::unexpected("members has no address for this replica's ID, " +
                           std::to_string(options.id));
  }
  const auto alone = to_configuration({*self});
  if (!alone) return std::unexpected(alone.error());
  // The default name may be that of a cluster before an earlier recovery.
  if (options.cluster_name.empty()) return std::unexpected("set cluster_name to a new name");
  return ReplicaIdentity{owner_of(options), *alone};
}

// Returns the directory's contents as they are stored.
std::expected<Survivor, std::string> read_replica(const DirectoryView& directory) {
  const auto read = read_identity(directory);
  if (!read) return std::unexpected(read.error());
  const std::optional<ReplicaIdentity>& identity = *read;
  if (!identity) {
    return std::unexpected(directory.path +
                           ": no replica has run here; pass the survivor's directory");
  }
  const auto checked = check_files(directory, identity->owner);
  if (!checked) return std::unexpected(checked.error());
  std::string state;
  auto saved = storage::read_saved_state(*directory.log, identity->owner,
                                         [&](std::string_view piece) { state += piece; });
  if (!saved) {
    return std::unexpected(directory.path + "/" + replica_log_folder + ": " +
                           to_string(saved.error()));
  }
  return Survivor{*identity, *std::move(saved), std::move(state)};
}

// The usual remedy, to replace the member, needs a majority. And something has changed: the new
// directory is marked by now.
std::string with_recovery_remedy(std::string error) {
  const auto replace = [&](std::string_view from, std::string_view to) {
    if (const auto at = error.rfind(from); at != std::string::npos) {
      error.replace(at, from.size(), to);
    }
  };
  replace(storage::remedy_of_damage(), "Recover from another survivor, or from an intact copy.");
  replace("Nothing was changed. ", "");
  return error;
}

// A no-op replaces each configuration entry, so that all entries keep their indexes.
Saved with_only(const Configuration& members, const Saved& old) {
  Saved saved{.snapshot = old.snapshot};
  saved.term_and_vote.current_term = std::max(old.term_and_vote.current_term, old.log.last().term);
  if (saved.snapshot != Snapshot{}) {
    saved.snapshot.members_since = {};
    saved.snapshot.members = raft::encode(members);
  }
  saved.log.reset(old.snapshot.last);
  for (const Entry& entry : old.log.entries()) {
    const bool has_members = entry.kind == EntryKind::configuration;
    saved.log.append(has_members ? Entry{.term = entry.term, .kind = EntryKind::no_op} : entry);
  }
  return saved;
}

bool is_log_file(const std::string& name) {
  return storage::segment_number(name) || storage::snapshot_index(name) ||
         name == storage::unfinished_segment || name == storage::unfinished_snapshot ||
         name == storage::manifest_file || name == storage::unfinished_manifest;
}

// An empty subdirectory `log` may be a mount point.
bool may_overwrite(const FileNames& root, const FileNames& log) {
  const bool unfinished = std::ranges::count(root, recovering_file) != 0;
  const auto is_ours = [&](const std::string& name) {
    if (name == replica_log_folder || name == recovering_file) return true;
    return unfinished &&
           (name == storage::temporary_name(recovering_file) || name == incarnations_file ||
            name == storage::temporary_name(incarnations_file));
  };
  return std::ranges::all_of(root, is_ours) &&
         (unfinished ? std::ranges::all_of(log, is_log_file) : log.empty());
}

// A replica raises its term before it changes anything else, so one that has run no longer matches.
std::expected<void, std::string> check_recovered(const Survivor& survivor,
                                                 const DirectoryView& target) {
  const auto found = read_replica(target);
  if (!found) return std::unexpected(found.error());
  if (found->identity == survivor.identity && found->saved == survivor.saved &&
      found->snapshot_state == survivor.snapshot_state) {
    return {};
  }
  return std::unexpected(target.path +
                         ": the directory is not empty: it belongs to a replica, and was not "
                         "changed. If an earlier call with these options succeeded, start the "
                         "replica; otherwise recover into another directory");
}

struct TargetFiles {
  FileNames root;
  FileNames log;

  bool has(const char* name) const { return std::ranges::count(root, name) != 0; }
};

std::expected<TargetFiles, std::string> list_target(const DirectoryView& target) {
  auto root = target.root->list();
  if (!root) return std::unexpected(root.error().text);
  auto log = target.log != nullptr ? target.log->list() : FileNames{};
  if (!log) return std::unexpected(log.error().text);
  TargetFiles files{*std::move(root), *std::move(log)};
  if (files.has(replica_file) || may_overwrite(files.root, files.log)) return files;
  return std::unexpected(target.path + ": the directory is not empty; recover into another one");
}

// The marker is empty, so that it needs no space on a full disk.
DiskWorks mark_unfinished(const TargetFiles& files) {
  DiskWorks works;
  if (!files.has(recovering_file)) works.emplace_back(storage::Create{.file = recovering_file});
  works.emplace_back(storage::SyncDirectory{});
  return works;
}

// Two recoveries under one name can have the same terms and indexes, with different entries. The
// top bit tells the number from a founder's, which is a 32-bit checksum.
std::string new_origin(const storage::LogSettings& settings) {
  Incarnations known;
  known.set(Incarnations::origin, settings.salt | std::uint64_t{1} << 63);
  return known.encode();
}

void copy_snapshot(const Survivor& survivor, DiskWorks& out) {
  if (survivor.saved.snapshot == Snapshot{}) return;
  storage::SnapshotWriter writer(survivor.identity.owner, survivor.saved.snapshot,
                                 storage::unfinished_snapshot);
  writer.begin(out);
  writer.add(survivor.snapshot_state, out);
  writer.finish(out);
}

// The plan ends at the first operation that fails, so the log can assume that each one succeeds.
void flush_to_plan(storage::WriteAheadLog& log, DiskWorks& out) {
  storage::DiskOperations operations;
  log.flush(operations);
  for (storage::DiskOperation& operation : operations) {
    log.completed({.number = operation.number});
    out.push_back(std::move(operation.work));
  }
}

void copy_log(const Saved& saved, const storage::LogSettings& settings, DiskWorks& out) {
  storage::WriteAheadLog writer(settings, {}, {});
  flush_to_plan(writer, out);
  writer.record_snapshot(saved.snapshot.last.index);
  Log copied;
  copied.reset(saved.snapshot.last);
  do {
    const LogIndex first = copied.last_index().next();
    std::size_t bytes = 0;
    for (const Entry& entry : saved.log.from(first)) {
      copied.append(entry);
      bytes += sizeof(Entry) + entry.command.bytes().size();
      if (bytes >= copy_batch_bytes) break;
    }
    writer.write({.term_and_vote = saved.term_and_vote, .log_from = first}, copied);
    flush_to_plan(writer, out);
  } while (copied.last_index() < saved.log.last_index());
  out.emplace_back(storage::Sync{storage::manifest_file});
  out.emplace_back(storage::SyncDirectory{});
}

}  // namespace

std::expected<Survivor, std::string> read_survivor(const DirectoryView& source,
                                                   const ReplicaOptions& options) {
  const auto identity = new_identity(options);
  if (!identity) return std::unexpected("invalid options: " + identity.error());
  if (const auto sound = check_no_verdict(source.path, *source.root); !sound) {
    return std::unexpected("recover from another survivor, because this one has diverged: " +
                           sound.error());
  }
  auto old = read_replica(source);
  if (!old) return std::unexpected(with_recovery_remedy(old.error()));
  const storage::LogOwner& owner = old->identity.owner;
  if (owner.member != options.id) {
    return std::unexpected(source.path + ": the directory belongs to replica " +
                           std::to_string(owner.member) + "; use that ID");
  }
  if (owner.cluster == identity->owner.cluster) {
    return std::unexpected("invalid options: cluster_name '" + options.cluster_name +
                           "' is the old cluster's name, or has the same checksum; choose another");
  }
  if (old->saved.log.last_index() == LogIndex{}) {
    return std::unexpected(source.path + ": the log is empty; recover from another survivor");
  }
  return Survivor{*identity, with_only(identity->initial, old->saved),
                  std::move(old->snapshot_state)};
}

std::expected<DiskWorks, std::string> plan_marking(const DirectoryView& target) {
  const auto files = list_target(target);
  if (!files) return std::unexpected(files.error());
  return files->has(replica_file) ? DiskWorks{} : mark_unfinished(*files);
}

std::expected<RecoveryPlan, std::string> plan_recovery(const Survivor& survivor,
                                                       const DirectoryView& target,
                                                       const storage::LogSettings& settings) {
  const auto files = list_target(target);
  if (!files) return std::unexpected(files.error());
  if (files->has(replica_file)) {
    const auto recovered = check_recovered(survivor, target);
    if (!recovered) return std::unexpected(recovered.error());
    // An earlier call may have been killed just before its last sync.
    return RecoveryPlan{.commit = {storage::SyncDirectory{}}};
  }

  RecoveryPlan plan{.begin = mark_unfinished(*files)};
  for (const std::string& name : files->log) plan.copy.emplace_back(storage::Remove{name});
  copy_snapshot(survivor, plan.copy);
  copy_log(survivor.saved, settings, plan.copy);
  plan.commit = storage::replace_whole_file(incarnations_file, new_origin(settings), files->root);
  // One rename both removes the mark and lets the replica start.
  const DiskWorks identity =
      storage::replace_whole_file(recovering_file, encode_identity(survivor.identity), files->root);
  plan.commit.insert(plan.commit.end(), identity.begin(), identity.end());
  plan.commit.emplace_back(storage::Rename{.file = recovering_file, .to = replica_file});
  plan.commit.emplace_back(storage::SyncDirectory{});
  return plan;
}

}  // namespace raft::net
