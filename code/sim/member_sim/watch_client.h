#pragma once
/// @file
/// The state of the simulation's watch clients (watch_workload.cpp).

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "raftd/store/watches.h"
#include "sim/member_sim/host.h"

namespace raft::member_sim {

/// A watch, across all of its client's connections.
struct Watch {
  store::WatchCreate request = {};  // as last sent
  // The client has received every event before this revision. It is 0 until a watch from the
  // current revision has been created.
  store::Revision next = 0;
  bool sent = false;  // on the current connection
  bool created = false;
  bool canceling = false;
  store::Revision seen = 0;       // Clients::seen_at() when it was sent
  LogIndex applied = {};          // by the member when it was sent
  store::Revision compacted = 0;  // by the member when it was created
  std::size_t position = 0;       // History::highest_position() of the member when it was sent
  std::vector<store::Event> fragments = {};  // of a response that is incomplete
};

/// A client with one stream.
struct WatchClient {
  std::string name = {};
  Host* host = nullptr;
  std::uint64_t incarnation = 0;
  std::uint64_t connection = 0;  // counts them, so that late callbacks can be ignored
  store::StreamId stream = 0;    // 0 until the member has opened it
  member::Credentials credentials = {};
  // A rejection has no watch ID, so the client creates one watch at a time, as etcd's does.
  std::optional<store::WatchId> creating = {};
  Millis read_delay{0};
  bool busy = false;  // it has not acknowledged its last responses
  bool must_reconnect = false;
  bool awaits_progress = false;
  std::map<store::WatchId, Watch> watches = {};
};

}  // namespace raft::member_sim
