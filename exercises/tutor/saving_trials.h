#pragma once
/// @file
/// A disk on which a reader's way of saving is tried. The file "promises" is there, and is to say
/// something else from now on, of the same length: 1,200 bytes, which are three sectors.

#include <string>
#include <vector>

#include "raft/storage/disk.h"

/// What is to be done on the disk, in this order, so that "promises" says `bytes`.
using Saving = std::vector<raft::storage::DiskWork> (*)(const std::string& bytes);

/// What goes wrong if the power never fails; "" if nothing does. So do the others.
std::string trouble_without_failures(Saving save);
/// If it fails behind any operation but the last, and leaves any part of what was not synced.
std::string trouble_while_saving(Saving save);
/// If it fails when all is done.
std::string trouble_once_saved(Saving save);
/// Whether an operation could be left out, and it would go as well.
std::string trouble_with_needless_work(Saving save);
/// What goes wrong with 300 bytes, which are one sector, or whether they take more than one sync.
std::string trouble_with_one_sector(Saving save);
