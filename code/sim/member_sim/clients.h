#pragma once
/// @file
/// Sends the requests of all workloads, and checks what must hold for every response.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "sim/member_sim/health.h"
#include "sim/member_sim/history.h"
#include "sim/member_sim/simulated_cluster.h"

namespace raft::member_sim {

/// How a client sends a request.
struct CallOptions {
  member::RequestContext context = {member::CommonName{"root"}};
  std::optional<Millis> cancel_after = {};
  std::optional<store::Error> rejection = {};  ///< the request is invalid, and must get this error
};

/// A request, and the state of the run when it was sent.
struct Call {
  Host* host = nullptr;
  member::Request request = {};
  CallOptions options = {};
  Millis sent{0};
  std::size_t position = 0;       ///< of the model
  store::Revision revision = 0;   ///< of the model
  store::Revision compacted = 0;  ///< of the model
  LogIndex applied = {};          ///< by the host
  store::Revision seen = 0;       ///< the highest revision that the host had shown to any client
  std::size_t host_position = 0;  ///< History::highest_position() of the host
};

/// Whether a request that failed with this error may have had an effect.
bool is_ambiguous(store::Error error);

class Clients {
 public:
  using Then = std::function<void(const Call&, const member::Response&)>;

  Clients(SimulatedCluster& cluster, History& history, const Health& health, Report& report)
      : cluster_(cluster), history_(history), health_(health), report_(report) {}

  /// If set, it sees every response before the request's own `then`.
  Then observer;

  /// Calls `then` later, exactly once. If the host is down or crashes, the error is `stopped`.
  void send(Host& host, member::Request request, Then then = {}, CallOptions options = {});
  /// Notices crashes.
  void poll();
  /// Describes a request that has no response yet, if there is one.
  std::optional<std::string> unfinished() const;

  /// The highest revision that the host has shown to any client.
  store::Revision seen_at(const Host& host) { return seen_[host.id]; }
  /// Checks and records a revision that a host shows to a client.
  /// @param seen  seen_at() when the client asked
  void check_revision(const Host& host, store::Revision revision, store::Revision seen,
                      std::string_view what);

 private:
  struct Pending {
    Call call = {};
    Then then = {};
    Host* server = nullptr;  // differs from the call's host only with a known bug
    std::uint64_t incarnation = 0;
    std::optional<History::Proposal> proposal = {};  // set once submit() has returned
  };

  void submit(std::size_t number, member::Member& member);
  void finish(std::size_t number, const member::Response& response);
  void check_error(const Call& call, store::Error error);
  void check_write(const Pending& pending, const member::Response& response);
  void check_read(const Call& call, const member::Response& response);
  void check_rejection(const Call& call, const member::Response& response);
  void check_permission(const Call& call, const member::Response& response);
  void fail(Guarantee guarantee, const Call& call, const member::Response& response,
            std::string_view why);

  SimulatedCluster& cluster_;
  History& history_;
  const Health& health_;
  Report& report_;
  std::deque<Pending> calls_;
  std::map<std::size_t, std::uint32_t> unfinished_;  // index in calls_, and client in the trace
  std::map<std::uint64_t, store::Revision> seen_;    // by member ID
  std::uint64_t first_operation_ = report_.trace.events.size() + 1;  // in the trace
};

}  // namespace raft::member_sim
