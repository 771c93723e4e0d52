#pragma once
/// @file
/// Whole servers that take a leader's snapshot as a reader decides.

#include <string>

#include "raft/core/log.h"

/// A snapshot has arrived. Makes the log fit to it.
/// @param last  the position of the last entry that it replaces
/// @return whether the state machine takes the snapshot's state
using Install = bool (*)(raft::Log& log, raft::LogPosition last);

/// What goes wrong when such servers play this scenario; "" if nothing does.
/// @param scenario  its file, from the top folder
std::string trouble_with_snapshots(Install install, const std::string& scenario);
