#pragma once
/// @file
/// What the simulator needs to know about the files of a server's directory.

#include <expected>
#include <string>

#include "raft/storage/disk.h"
#include "raft/storage/simulated_disk.h"
#include "sim/simulation/file_fault.h"

namespace raft {

/// Applies the fault to the disk of a stopped server.
/// @return the names of the affected files; or, with nothing changed, why the fault is impossible
std::expected<std::string, std::string> apply_fault(const FileFault& fault,
                                                    storage::SimulatedDisk& disk);

/// Whether the operation creates, writes or syncs the manifest (storage/manifest.h).
bool touches_manifest(const storage::DiskWork& work);

}  // namespace raft
