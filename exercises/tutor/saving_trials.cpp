#include "saving_trials.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "raft/core/random.h"
#include "raft/storage/simulated_disk.h"

using namespace raft::storage;

namespace {

using Works = std::vector<DiskWork>;

const std::string file = "promises";
// What is to be done, and how many bytes it is to save.
struct Attempt {
  Works works;
  std::size_t size = 0;

  std::string before() const { return std::string(size, 'o'); }
  std::string after() const { return std::string(size, 'n'); }
};

Attempt attempt(Saving save, std::size_t size) { return {save(std::string(size, 'n')), size}; }
Attempt with_three_sectors(Saving save) { return attempt(save, 1200); }

// ---- in words

std::string named(const Create& work) { return "Create " + work.file; }
std::string named(const Write& work) { return "Write " + work.file; }
std::string named(const Zero& work) { return "Zero " + work.file; }
std::string named(const Sync& work) { return "Sync " + work.file; }
std::string named(const Rename& work) { return "Rename " + work.file + " to " + work.to; }
std::string named(const Remove& work) { return "Remove " + work.file; }
std::string named(const Read& work) { return "Read " + work.file; }
std::string named(const SyncDirectory&) { return "SyncDirectory"; }

std::string operation(const Works& works, std::size_t place) {
  return fmt::format("operation {} of {} ({})", place + 1, works.size(),
                     std::visit([](const auto& work) { return named(work); }, works[place]));
}

// What a server reads that starts with these bytes; none: there is no such file.
std::string read_as(const std::optional<std::string>& bytes) {
  if (!bytes) return "the file promises is missing";
  if (bytes->empty()) return "the file promises is empty";
  if (*bytes == std::string(bytes->size(), 'o'))
    return "the file promises still has its old contents";
  std::string sectors;
  for (std::size_t at = 0; at < bytes->size(); at += sector_size) {
    const std::string part = bytes->substr(at, sector_size);
    const auto is = [&](char byte) { return part == std::string(part.size(), byte); };
    sectors += sectors.empty() ? "" : ", ";
    sectors += is('o') ? "old data" : is('n') ? "new data" : is('\0') ? "zeros" : "a mixture";
  }
  return "the sectors of the file promises contain: " + sectors;
}

// ---- on the disk

std::optional<DiskError> perform(SimulatedDisk& disk, DiskWork work) {
  const DiskOperation operation{.number = 1, .work = std::move(work)};
  disk.ask({&operation, 1});
  return disk.perform_next()->error;
}

SimulatedDisk disk_with(const std::string& bytes) {
  SimulatedDisk disk;
  for (DiskWork work :
       Works{Create{file, bytes.size()}, Write{file, 0, bytes}, Sync{file}, SyncDirectory{}})
    perform(disk, std::move(work));
  return disk;
}

std::optional<std::string> bytes_on(const SimulatedDisk& disk) {
  const auto size = disk.size(file);
  if (!size) return std::nullopt;
  return *disk.read(file, 0, *size);
}

// The power fails now, in thousands of ways. How a server reads what it must not find; "" if it
// always finds the new bytes or, while they are being saved, the old ones.
std::string wrong_after_failure(const SimulatedDisk& now, const Attempt& attempt, bool saved) {
  for (std::uint64_t seed = 1; seed <= 3000; ++seed) {
    SimulatedDisk disk = now;
    raft::Random random(seed);
    disk.crash(random);
    const auto bytes = bytes_on(disk);
    if (bytes != attempt.after() && (saved || bytes != attempt.before())) return read_as(bytes);
  }
  return "";
}

std::string trouble_without_failures(const Attempt& attempt) {
  const Works& works = attempt.works;
  SimulatedDisk disk = disk_with(attempt.before());
  for (std::size_t i = 0; i < works.size(); ++i) {
    if (const auto error = perform(disk, works[i])) {
      return fmt::format("The disk rejects {}:\n{}.", operation(works, i), error->text);
    }
  }
  const auto bytes = bytes_on(disk);
  if (bytes == attempt.after()) return "";
  return fmt::format("After all {} operations, {}.", works.size(), read_as(bytes));
}

std::string trouble_while_saving(const Attempt& attempt) {
  const Works& works = attempt.works;
  SimulatedDisk disk = disk_with(attempt.before());
  for (std::size_t i = 0; i + 1 < works.size(); ++i) {
    perform(disk, works[i]);
    const std::string wrong = wrong_after_failure(disk, attempt, false);
    if (wrong.empty()) continue;
    return fmt::format("The power fails after {}.\nAfter the restart, {}.", operation(works, i),
                       wrong);
  }
  return "";
}

std::string trouble_once_saved(const Attempt& attempt) {
  const Works& works = attempt.works;
  SimulatedDisk disk = disk_with(attempt.before());
  for (const DiskWork& work : works) perform(disk, work);
  const std::string wrong = wrong_after_failure(disk, attempt, true);
  if (wrong.empty()) return "";
  return fmt::format(
      "All {} operations finish, the server sends its vote, and then the power fails.\nAfter the "
      "restart, {}.",
      works.size(), wrong);
}

std::string any_trouble(const Attempt& attempt) {
  for (const auto trouble : {trouble_without_failures, trouble_while_saving, trouble_once_saved}) {
    if (std::string told = trouble(attempt); !told.empty()) return told;
  }
  return "";
}

bool is_sync(const DiskWork& work) {
  return std::holds_alternative<Sync>(work) || std::holds_alternative<SyncDirectory>(work);
}

}  // namespace

std::string trouble_without_failures(Saving save) {
  return trouble_without_failures(with_three_sectors(save));
}
std::string trouble_while_saving(Saving save) {
  return trouble_while_saving(with_three_sectors(save));
}
std::string trouble_once_saved(Saving save) { return trouble_once_saved(with_three_sectors(save)); }

std::string trouble_with_needless_work(Saving save) {
  const Attempt whole = with_three_sectors(save);
  for (std::size_t i = 0; i < whole.works.size(); ++i) {
    Attempt without = whole;
    without.works.erase(without.works.begin() + static_cast<std::ptrdiff_t>(i));
    if (!any_trouble(without).empty()) continue;
    return fmt::format("You can remove {}. The save is safe without it.",
                       operation(whole.works, i));
  }
  return "";
}

std::string trouble_with_one_sector(Saving save) {
  const Attempt small = attempt(save, 300);
  std::string trouble = any_trouble(small);
  const auto syncs = std::ranges::count_if(small.works, is_sync);
  if (!trouble.empty() || syncs <= 1) return trouble;
  return fmt::format(
      "You use {} syncs to save 300 bytes. They fit in one sector, so one sync is enough.", syncs);
}
