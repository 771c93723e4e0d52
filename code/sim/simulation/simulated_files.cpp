#include "sim/simulation/simulated_files.h"

#include <set>
#include <variant>
#include <vector>

#include "raft/storage/batch.h"
#include "raft/storage/manifest.h"
#include "raft/storage/segment.h"
#include "raft/storage/snapshot_file.h"

namespace raft {
namespace {

std::string newest_used_segment(const storage::SimulatedDisk& disk) {
  std::string newest;
  for (const std::string& name : disk.list().value_or(std::vector<std::string>())) {
    if (!storage::segment_number(name)) continue;
    const auto first_batch = disk.read(name, storage::sector_size, storage::sector_size);
    if (first_batch && !storage::all_zeros(*first_batch)) newest = name;
  }
  return newest;
}

bool is_in(FileSet files, const std::string& name, const storage::SimulatedDisk& disk) {
  switch (files) {
    case FileSet::segment:
      return name == newest_used_segment(disk);
    case FileSet::segments:
      return storage::segment_number(name).has_value();
    case FileSet::snapshot:
      return storage::snapshot_index(name).has_value();
    case FileSet::manifest:
      return name == storage::manifest_file;
    case FileSet::all:
      break;
  }
  return true;
}

}  // namespace

std::expected<std::string, std::string> apply_fault(const FileFault& fault,
                                                    storage::SimulatedDisk& disk) {
  std::set<std::string> names;
  const auto choose_from = [&](const std::vector<std::string>& candidates) {
    for (const std::string& name : candidates) {
      if (is_in(fault.files, name, disk)) names.insert(name);
    }
  };
  choose_from(disk.list().value());
  if (fault.rolls_back) {
    if (disk.backed_up().empty()) return std::unexpected("has no backup");
    choose_from(disk.backed_up());
  }
  if (names.empty()) return std::unexpected("has no such file");
  std::string list;
  for (const std::string& name : names) {
    fault.rolls_back ? disk.roll_back(name) : disk.lose_file(name);
    list += (list.empty() ? "" : ", ") + name;
  }
  return list;
}

bool touches_manifest(const storage::DiskWork& work) {
  return std::visit(
      [](const auto& one) {
        if constexpr (requires { one.file; }) {
          return one.file == storage::manifest_file || one.file == storage::unfinished_manifest;
        }
        return false;
      },
      work);
}

}  // namespace raft
