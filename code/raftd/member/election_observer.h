#pragma once
/// @file
/// Follows an election (member/queue.h) on behalf of a client, and reports each leader and each of
/// its proclamations in order.

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "raftd/member/member.h"

namespace raft::member {

/// A client of the member, on the member's thread. It runs until stop() or an error.
class ElectionObserver : public std::enable_shared_from_this<ElectionObserver> {
 public:
  /// These are called from Member::deliver(), and never after stop().
  struct Sink {
    /// Receives the leader's key. Nothing follows until next().
    std::function<void(const Header&, const store::KeyValue&)> on_leader = {};
    std::function<void(store::Error)> on_error = {};
    /// If set, it replaces `on_error` in the cases of WatchSink::on_unavailable.
    std::function<void(store::Error)> on_unavailable = {};
  };

  static std::shared_ptr<ElectionObserver> start(Member& member, std::string election,
                                                 RequestContext context, Sink sink);
  /// The sink has written the last leader, and can take another.
  void next();
  void stop();

 private:
  ElectionObserver(Member& member, std::string election, RequestContext context, Sink sink);

  void restart();
  void read_leader(store::Revision revision);
  void leader_read(store::Revision revision, const Response& response);
  void watch_from(store::Revision revision);
  void close_stream();

  Member& member_;
  std::string election_;
  RequestContext context_;
  Sink sink_;
  std::optional<store::StreamId> stream_;
  std::optional<store::Revision> watch_start_;  // the watch is yet to be created
  std::deque<Shared<store::KeyValue>> changes_;
  bool watch_canceled_ = false;
  std::optional<Shared<store::KeyValue>> leader_;
  bool stopped_ = false;
};

}  // namespace raft::member
