#pragma once
/// @file
/// Builds a member from its data directory, without changing the directory.

#include <expected>
#include <memory>
#include <string>

#include "raft/storage/file_disk.h"
#include "raftd/datadir/identity.h"
#include "raftd/datadir/member_settings.h"
#include "raftd/member/member.h"

namespace raft::service {

/// @return the member, or what is wrong with its log and the remedy
std::expected<std::unique_ptr<member::Member>, std::string> recover_member(
    const MemberSettings& settings, const Identity& identity,
    const coordination::Admission::Settings& admission);

/// Runs all the checks of a start.
/// @param disk  the open directory
/// @return a summary of the log, or why a start would fail
std::expected<std::string, std::string> dry_run_start(const std::string& directory,
                                                      const storage::FileDisk& disk);

}  // namespace raft::service
