#pragma once
/// @file
/// For whoever sees a connection misbehave, and does not know who has accepted it.

namespace raft::service {

/// The acceptor of the port at which this open connection came in warns its machine
/// (raftd/listener/acceptor.h). Nothing happens if there is none. From any thread.
void complain_of(int file);

}  // namespace raft::service
