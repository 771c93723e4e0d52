#pragma once
/// @file
/// Sends requests to a new cluster, and records them in a table and in a replay.

#include <fmt/format.h>

#include <cstddef>
#include <string>

#include "local_cluster.h"
#include "tools/cli/console/demo_tables.h"

namespace raft::chapter_11 {

/// One run of chapter 11's or chapter 12's program.
template <class Replica>
struct Transcript {
  LocalCluster::Recorder recorder{"plain-availability"};  // both chapters keep chapter 10's raft.h
  ClusterOf<Replica> cluster{1, &recorder};
  demo::Table table{"client", "request", "response"};

  Transcript() = default;
  Transcript(const Transcript&) = delete;
  Transcript& operator=(const Transcript&) = delete;

  /// Sends a request to the leader, and returns the response.
  std::string call(const std::string& client, const std::string& request) {
    std::string response = call_without_row(client, request);
    add(client, request, response);
    return response;
  }

  /// The same at a given time, which the row shows.
  std::string call_at(std::size_t second, const std::string& client, const std::string& request) {
    cluster.run_until(second * 1000);
    std::string response = call_without_row(client, request);
    add(fmt::format("{} at {} s", client, second), request, response);
    return response;
  }

  /// The same for a request that only the replay shows.
  std::string call_without_row(const std::string& client, const std::string& request) {
    const auto leader = cluster.leader();
    recorder.requested(client, leader, request);
    std::string response = cluster.call(leader, request, client);
    recorder.responded(client, response);
    return response;
  }

  void add(const std::string& client, const std::string& request, const std::string& response) {
    table.add({client, request, response});
    recorder.caption(fmt::format("{}: {} → {}", client, request, response));
  }

  void note(const std::string& text) {
    table.add({"", "(" + text + ")"});
    recorder.caption(text + ".");
  }

  const Trace& trace() const { return recorder.trace(); }
};

}  // namespace raft::chapter_11
