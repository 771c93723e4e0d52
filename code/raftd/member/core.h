#pragma once
/// @file
/// The state that all components of a member share.

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/coordination/duplicate_filter.h"
#include "raft/coordination/slow_links.h"
#include "raft/core/random.h"
#include "raftd/member/outputs.h"
#include "raftd/member/raft_node.h"
#include "raftd/member/request.h"
#include "raftd/member/settings.h"

namespace raft::member {

/// A LeaderRequest that this member has accepted as the leader.
struct LeaderCall {
  std::uint64_t from = 0;  ///< the ID of the member that asked, which may be this one
  security::ProposalId id = {};
  std::uint64_t attempt = 0;
  Term term = {};
  std::uint64_t deadline = 0;  ///< in ticks

  coordination::AttemptId attempt_id() const { return {id.origin, id.request, attempt}; }
};

/// Components keep a reference to it, so it must not move.
struct Core {
  Settings settings;
  RaftNode raft;
  Random random;
  std::uint64_t id = 0;      ///< of this member
  std::uint64_t origin = 0;  ///< of this run's proposals
  std::uint64_t ticks = 0;
  Time now = {};  ///< as of the latest Member::proceed()
  Outputs out = {};
  std::vector<PeerMessage> loopback = {};  ///< messages from this member to itself
  /// Filters the requests that reach it as the leader.
  coordination::DuplicateFilter<store::Error> duplicates = {};
  coordination::SlowLinks links{settings.raft.timing};
  /// Member::submit(), through which components make requests of their own.
  std::function<void(Request, RequestContext, Callback)> submit = {};

  const store::Store& store() const { return raft.state().store(); }
  const security::Users& users() const { return raft.state().users(); }
  Header header() const {
    return {settings.book.cluster(), id, store().revision(), raft.term().value};
  }

  /// The shortest election timeout, in ticks.
  std::uint64_t election_timeout() const { return settings.raft.timing.election_timeout_min; }
  /// Whether the current tick starts a heartbeat interval.
  bool at_heartbeat() const { return ticks % settings.raft.timing.heartbeat_interval == 0; }
  std::chrono::milliseconds duration_of(std::uint64_t count) const {
    return std::chrono::ceil<std::chrono::milliseconds>(settings.tick * count);
  }
  /// The tick at which a request that starts now times out. It is never early.
  std::uint64_t deadline_after(std::optional<std::chrono::milliseconds> timeout) const {
    const bool shorter = timeout && *timeout < duration_of(settings.request_timeout);
    if (!shorter) return ticks + settings.request_timeout;
    return ticks + 2 + (timeout->count() > 0 ? std::uint64_t(*timeout / settings.tick) : 0);
  }

  void log(LogLevel level, std::string text) { out.log.push_back({level, std::move(text)}); }
  void send(std::uint64_t to, PeerMessage message) {
    if (to == id) {
      loopback.push_back(std::move(message));
    } else {
      out.peer_messages.push_back({to, std::move(message)});
    }
  }
  /// Whether the call has time left, and this member still leads in its term.
  bool is_live(const LeaderCall& call) const {
    return raft.leads() && raft.term() == call.term && ticks < call.deadline;
  }
  void reject(const LeaderCall& call, store::Error error) {
    duplicates.rejected(call.attempt_id(), error);
    send(call.from, LeaderReply{.id = call.id, .attempt = call.attempt, .error = error});
  }
  /// Proposes a decision of this leader. Unlike a client's write, it is dropped with the term.
  void propose_as_leader(Request request, Callback callback) {
    submit(std::move(request), {.credentials = Internal{}, .leader_term = raft.term()},
           std::move(callback));
  }
};

}  // namespace raft::member
