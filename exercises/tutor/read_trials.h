#pragma once
/// @file
/// Whole servers whose leader answers reads when a reader lets it.

#include <cstdint>
#include <string>

#include "raft/core/log.h"
#include "raft/core/server_set.h"
#include "raft/core/vocabulary.h"

/// The state of a leader that has reads waiting. Reads are numbered in order of arrival.
struct Leading {
  const raft::Log& log;
  raft::Term current_term = {};
  raft::LogIndex commit_index = {};
  std::uint64_t newest_read = 0;   ///< the last read to arrive before the latest round started
  raft::ServerSet confirmed = {};  ///< the servers that confirmed that round, including the leader
  raft::ServerSet voters = {};
};

/// May the leader answer this read, at its commit index?
using MayAnswer = bool (*)(std::uint64_t read, const Leading& leader);

/// What goes wrong when such servers play this scenario; "" if nothing does.
/// @param scenario  its file, from the top folder
std::string trouble_with_reads(MayAnswer may_answer, const std::string& scenario);
