#include "raft/server/killed/mortal_disk.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "raft/core/ensure.h"

namespace raft::killed {

using namespace storage;

DiskCompletion MortalDisk::perform(const DiskOperation& operation) {
  // Only snapshots are read, and those are durable.
  const bool at_once = std::holds_alternative<storage::Read>(operation.work);
  if (at_once || unsynced_ == Unsynced::in_the_system) {
    return files_.perform({&operation, 1}).front();
  }
  const Done done = std::visit([this](const auto& work) { return delay(work); }, operation.work);
  DiskCompletion completion{.number = operation.number};
  if (!done) completion.error = done.error();
  return completion;
}

void MortalDisk::perform_in_part(const DiskOperation& operation, Random& random) {
  DiskWork part = operation.work;
  if (auto* write = std::get_if<Write>(&part)) {
    write->bytes.resize(random.between(0, write->bytes.size()) / sector_size * sector_size);
  } else if (auto* zero = std::get_if<Zero>(&part)) {
    zero->size = random.between(0, zero->size) / sector_size * sector_size;
  } else if (random.between(0, 1) == 0) {
    return;  // a name or a sync: whole, or not at all
  }
  perform({.number = operation.number, .work = std::move(part)});
}

// ---- what was written waits for the sync

MortalDisk::Done MortalDisk::delay(const Create& work) {
  names_.push_back({.file = changed_.size(), .added = work.file});
  changed_.push_back({.name = work.file, .size = work.size});
  return {};
}

MortalDisk::Done MortalDisk::delay(const Write& work) {
  changed_[place_of(work.file)].written.push_back(work);
  return {};
}

MortalDisk::Done MortalDisk::delay(const Zero& work) {
  return delay(
      Write{.file = work.file, .offset = work.offset, .bytes = std::string(work.size, '\0')});
}

MortalDisk::Done MortalDisk::delay(const Sync& work) {
  File& file = changed_[place_of(work.file)];
  const std::vector<Write> written = std::exchange(file.written, {});
  if (!file.on_disk) {
    file.synced.insert(file.synced.end(), written.begin(), written.end());
    return {};
  }
  if (const Done done = now(written, *file.on_disk); !done) return done;
  return now(Sync{*file.on_disk});
}

MortalDisk::Done MortalDisk::delay(const Rename& work) {
  const std::size_t place = place_of(work.file);
  for (File& other : changed_) {
    if (other.name == work.to) other.name.clear();
  }
  changed_[place].name = work.to;
  names_.push_back({.file = place, .added = work.to});
  return {};
}

MortalDisk::Done MortalDisk::delay(const Remove& work) {
  const std::size_t place = place_of(work.file);
  changed_[place].name.clear();
  names_.push_back({.file = place});
  return {};
}

MortalDisk::Done MortalDisk::delay(const SyncDirectory&) {
  for (const NameChange& change : std::exchange(names_, {})) {
    if (const Done done = make_durable(change); !done) return done;
  }
  return now(SyncDirectory{});
}

MortalDisk::Done MortalDisk::delay(const storage::Read& work) { return now(work); }

// ---- and reaches the files

MortalDisk::Done MortalDisk::make_durable(const NameChange& change) {
  File& file = changed_[change.file];
  const std::optional<std::string> before = std::exchange(file.on_disk, change.added);
  if (!change.added) return before ? now(Remove{*before}) : Done{};
  for (File& other : changed_) {
    if (&other != &file && other.on_disk == change.added) other.on_disk.reset();
  }
  if (before) return now(Rename{.file = *before, .to = *change.added});
  if (const Done done = now(Create{.file = *change.added, .size = file.size}); !done) return done;
  if (const Done done = now(std::exchange(file.synced, {}), *change.added); !done) return done;
  return now(Sync{*change.added});
}

void MortalDisk::die(Random& random) {
  // Some power failures lose all of it, some nothing, most a part.
  const std::uint64_t survive = random.between(0, 4);  // of four
  const auto survives = [&] { return random.between(1, 4) <= survive; };
  for (const NameChange& change : names_) {
    if (survives()) ensure(make_durable(change).has_value(), "files that take what survives");
  }
  for (const File& file : changed_) {
    if (!file.on_disk) continue;
    for (const Write& write : file.written) {
      for (std::size_t at = 0; at < write.bytes.size(); at += sector_size) {
        if (!survives()) continue;
        const Write sector{.file = *file.on_disk,
                           .offset = write.offset + at,
                           .bytes = write.bytes.substr(at, sector_size)};
        ensure(now(sector).has_value(), "files that take what survives");
      }
    }
  }
}

std::size_t MortalDisk::place_of(const std::string& name) {
  const auto found = std::ranges::find(changed_, name, &File::name);
  if (found != changed_.end()) return static_cast<std::size_t>(found - changed_.begin());
  changed_.push_back({.name = name, .on_disk = name});
  return changed_.size() - 1;
}

MortalDisk::Done MortalDisk::now(DiskWork work) {
  const DiskOperation operation{.number = 0, .work = std::move(work)};
  const DiskCompletion completion = files_.perform({&operation, 1}).front();
  if (completion.error) return std::unexpected(*completion.error);
  return {};
}

MortalDisk::Done MortalDisk::now(const std::vector<Write>& writes, const std::string& name) {
  for (const Write& write : writes) {
    const Done done = now(Write{.file = name, .offset = write.offset, .bytes = write.bytes});
    if (!done) return done;
  }
  return {};
}

}  // namespace raft::killed
