#pragma once
/// @file
/// The inputs of a simulated database process. Unlike database.h, this needs no generated header.

#include <string>
#include <variant>

#include "sim/simulation/driver.h"

namespace raft::plain_host {

/// A client's command, for the log.
struct WriteRequest {
  Ticket ticket;
  Command command;
};
/// A client's read, which bypasses the log.
struct ReadRequest {
  Ticket ticket;
  std::string key;
  ReadPolicy policy;
};
/// A scenario's `compact` statement.
struct SnapshotRequest {};
/// No input: the step only reports a snapshot that the server took by itself.
struct NoInput {};

using DatabaseInput = std::variant<NoInput, Input, WriteRequest, ReadRequest, SnapshotRequest>;

}  // namespace raft::plain_host
