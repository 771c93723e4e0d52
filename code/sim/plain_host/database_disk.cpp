#include "sim/plain_host/database_disk.h"

#include <algorithm>
#include <variant>

namespace raft::plain_host {
namespace {

void flip_bit(std::string& bytes, std::size_t bit) {
  bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ (1 << bit % 8));
}

// Whether this is the task that the model wants to fail. It fails only once.
bool task_fails(DiskModel& model, DiskTask task) {
  return model.fails == task && std::exchange(model.fails, std::nullopt).has_value();
}

}  // namespace

// ---- what the program calls

std::optional<std::string> DatabaseDisk::read(const std::string& name) {
  if (!names_.contains(name)) return std::nullopt;
  return files_[names_[name]].bytes;
}

void DatabaseDisk::create(const std::string& name) { queue(storage::Create{open_ = name}); }
void DatabaseDisk::write(const std::string& bytes) { queue(storage::Write{open_, 0, bytes}); }
void DatabaseDisk::sync() { queue(storage::Sync{open_}); }
void DatabaseDisk::sync_directory() { queue(storage::SyncDirectory{}); }
void DatabaseDisk::rename(const std::string& name) {
  queue(storage::Rename{std::exchange(open_, name), name});
}

void DatabaseDisk::queue(storage::DiskWork work) {
  queued_.push_back({queued_.size() + 1, std::move(work)});
}

// ---- performing operations

std::optional<std::string> DatabaseDisk::perform_next(DiskModel& model) {
  auto error = perform(queued_.front().work, model);
  queued_.erase(queued_.begin(), error ? queued_.end() : queued_.begin() + 1);
  return error;
}

std::optional<std::string> DatabaseDisk::perform(const storage::DiskWork& work, DiskModel& model) {
  const std::string failed = ": the disk has failed";
  const std::string full = ": no space left on the disk";
  if (const auto* create = std::get_if<storage::Create>(&work)) {
    if (model.full) return "cannot create " + create->file + full;
    const FileId id = files_.empty() ? 0 : files_.rbegin()->first + 1;
    files_[id] = {};
    change_names({"", create->file, id});
  } else if (const auto* write = std::get_if<storage::Write>(&work)) {
    const bool fails = model.full || task_fails(model, DiskTask::write);
    const std::size_t count = fails ? write->bytes.size() / 2 : write->bytes.size();
    files_[names_[write->file]].bytes.append(write->bytes, 0, count);
    bytes_written_ += count;
    if (fails) return "cannot write " + write->file + (model.full ? full : failed);
  } else if (const auto* sync = std::get_if<storage::Sync>(&work)) {
    ++syncs_;
    if (task_fails(model, DiskTask::sync)) return "cannot sync " + sync->file + failed;
    File& file = files_[names_[sync->file]];
    if (!model.lies) file.written = file.synced = file.bytes.size();
  } else if (const auto* rename = std::get_if<storage::Rename>(&work)) {
    change_names({rename->file, rename->to, names_[rename->file]});
  } else {
    ++syncs_;
    if (task_fails(model, DiskTask::sync)) return "cannot sync the directory" + failed;
    if (model.lies) return std::nullopt;
    durable_names_ = names_;
    unsynced_names_.clear();
    forget_unreachable_files();
  }
  return std::nullopt;
}

void DatabaseDisk::apply(const NameChange& change, Names& names) {
  names.erase(change.removed);
  names[change.added] = change.file;
}

void DatabaseDisk::change_names(NameChange change) {
  apply(change, names_);
  unsynced_names_.push_back(std::move(change));
}

// Call this only when all names are durable.
void DatabaseDisk::forget_unreachable_files() {
  std::erase_if(files_, [&](const auto& file) {
    return std::ranges::none_of(names_,
                                [&](const auto& name) { return name.second == file.first; });
  });
}

// ---- faults

// As on the library's disk, some power failures lose all that is unsynced, and some lose nothing.
void DatabaseDisk::crash(Random* tearing) {
  const std::uint64_t quarters = tearing != nullptr ? tearing->between(0, 4) : 0;
  const auto survives = [&] { return quarters > 0 && tearing->between(1, 4) <= quarters; };
  queued_.clear();
  for (const NameChange& change : std::exchange(unsynced_names_, {})) {
    if (survives()) apply(change, durable_names_);
  }
  names_ = durable_names_;
  forget_unreachable_files();
  constexpr auto sector = static_cast<std::size_t>(storage::sector_size);
  for (auto& [id, file] : files_) {
    // The file's length is saved separately from its sectors.
    std::size_t length = file.synced;
    for (std::size_t at = file.synced, end = 0; at < file.bytes.size(); at = end) {
      end = std::min((at / sector + 1) * sector, file.bytes.size());
      if (!survives()) file.bytes.replace(at, end - at, end - at, '\0');
      if (survives()) length = end;
    }
    file.bytes.resize(length);
    file.synced = length;
  }
}

std::optional<std::size_t> DatabaseDisk::corrupt(const std::string& name, Random& random) {
  if (!names_.contains(name) || files_[names_[name]].written == 0) return std::nullopt;
  File& file = files_[names_[name]];
  const auto bit = static_cast<std::size_t>(random.between(0, 8 * file.written - 1));
  flip_bit(file.bytes, bit);
  file.flipped_bits.push_back(bit);
  return bit / 8;
}

void DatabaseDisk::repair() {
  for (auto& [id, file] : files_) {
    for (const std::size_t bit : std::exchange(file.flipped_bits, {})) flip_bit(file.bytes, bit);
  }
}

// ---- inspection

std::size_t DatabaseDisk::size(const std::string& name) const {
  return names_.contains(name) ? files_.at(names_.at(name)).bytes.size() : 0;
}

void DatabaseDisk::add_to(RelabelledDigest& digest) const {
  for (const Names* names : {&names_, &durable_names_}) {
    digest.add(names->size());
    for (const auto& [name, id] : *names) {
      digest.add(name);
      digest.add(files_.at(id).bytes);
      digest.add(files_.at(id).synced);
    }
  }
  digest.add(queued_);
}

}  // namespace raft::plain_host
