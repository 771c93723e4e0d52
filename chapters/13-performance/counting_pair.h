#pragma once
/// @file
/// A leader and a follower of chapter 13, like the chapter's pair.h, whose traffic we count.

#include <chrono>
#include <cstddef>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "sim/plain_host/switchable/performance/raft.h"
#include "sim/plain_host/trace_recorder.h"

namespace raft::chapter_13 {

namespace program = plain_performance_raft;

/// S1 leads. The counts leave out its election and its no-op.
class CountingPair {
 public:
  explicit CountingPair(const program::Settings& settings)
      : leader_(1, {1, 2}, 1, settings), follower_(2, {1, 2}, 2, settings) {
    recorder_.add(leader_);
    recorder_.add(follower_);
    leader_.start_election();
    end_turn(leader_);
    deliver_all();
    requests_.clear();
  }

  /// One turn of the leader's event loop, in which this many commands arrive.
  void propose(std::size_t commands) {
    recorder_.advance(std::chrono::milliseconds(1));
    for (std::size_t i = 0; i < commands; ++i) leader_.propose("x=" + std::to_string(++proposed_));
    end_turn(leader_);
  }

  void lose_first_request() {
    recorder_.lost(in_flight_.front().second);
    in_flight_.erase(in_flight_.begin());
  }

  /// Makes the leader assume that even a probe arrives, like the chapter's first draft.
  void disable_probing() { probes_ = false; }

  void deliver_all() {
    while (!in_flight_.empty()) {
      recorder_.advance(std::chrono::milliseconds(3));
      for (const auto& [message, id] : std::exchange(in_flight_, {})) deliver(message, id);
    }
  }

  /// The AppendEntries requests that the follower has received.
  const std::vector<program::AppendEntries>& requests() const { return requests_; }
  /// The number of entries in those requests.
  std::size_t entries() const {
    std::size_t count = 0;
    for (const auto& request : requests_) count += request.entries.size();
    return count;
  }
  std::size_t committed() const { return leader_.commit_index - 1; }
  const Trace& trace() const { return recorder_.trace(); }

 private:
  void deliver(const program::Message& message, MessageId id) {
    const auto* request = std::get_if<program::AppendEntries>(&message.body);
    if (request) requests_.push_back(*request);
    program::Server& server = message.to == leader_.id ? leader_ : follower_;
    server.receive(message);
    recorder_.delivered(id, server);
    end_turn(server);
    if (!probes_ && leader_.probing.erase(follower_.id) > 0) {
      leader_.next_index[follower_.id] = leader_.last_index() + 1;
    }
  }

  void end_turn(program::Server& server) {
    server.flush();
    recorder_.observe(server);
    for (const auto& message : std::exchange(server.outbox, {})) {
      in_flight_.emplace_back(message, recorder_.sent(message));
    }
  }

  program::Server leader_, follower_;
  plain_host::TraceRecorder<program::Server> recorder_{"plain-performance"};
  std::vector<std::pair<program::Message, MessageId>> in_flight_;
  std::vector<program::AppendEntries> requests_;
  std::size_t proposed_ = 0;
  bool probes_ = true;
};

}  // namespace raft::chapter_13
