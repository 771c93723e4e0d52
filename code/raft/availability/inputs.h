#pragma once
/// @file
/// The inputs that chapter 10 adds to a node.

#include "raft/core/vocabulary.h"
#include "raft/node/input.h"

namespace raft {

/// An administrator wants this server to lead.
struct TransferLeadership {
  ServerId to;
  Ticket ticket = {};
};

/// This leader's disk has its log up to here.
struct Written {
  LogPosition last;
};

}  // namespace raft
