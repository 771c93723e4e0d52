#pragma once
/// @file
/// A plain server's variables in types that belong to no one program, so that they can be copied
/// from a reader's server into one of the book's.

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/plain_host/database_version.h"

// clang-format off
/// The members of Server that an assignment can copy.
#define RAFT_SERVER_VARIABLES(X)                                                         \
  X(voters) X(current_term) X(voted_for) X(leader) X(votes) X(ticks) X(election_timeout) \
  X(commit_index) X(last_applied) X(next_index) X(match_index) X(ticks_since_contact)    \
  X(snapshot_sent) X(round) X(confirmed_round) X(poll) X(responded) X(ticks_since_check) \
  X(transfer_target) X(transfer_ticks_left) X(lost_entries)
// clang-format on

namespace raft::mine {

/// The variables of every chapter, under their names in raft.h and replica.h.
struct ServerState {
  using Servers = std::set<unsigned>;
  using Indexes = std::map<unsigned, std::size_t>;
  struct PendingChange {
    Servers voters;
    std::size_t target = 0;
    unsigned ticks_left = 0;
    friend bool operator==(const PendingChange&, const PendingChange&) = default;
  };
  struct Session {
    std::size_t last_used = 0;
    std::size_t sequence = 0;
    std::string result;
    friend bool operator==(const Session&, const Session&) = default;
  };
  struct Line {
    std::size_t client = 0;
    std::string text;
  };

  // Defined in server_state.cpp, so that they are not compiled again with each reader's program.
  ServerState();
  ServerState(const ServerState&);
  ServerState& operator=(const ServerState&);
  ~ServerState();

  std::size_t last_index() const { return log_start + log.size() - 1; }
  /// Null outside the log. At `log_start`, this is the placeholder.
  const Entry* entry(std::size_t index) const;
  /// The index of the latest configuration entry, or else `log_start`.
  std::size_t configuration_index() const;
  Configuration configuration() const;
  /// The other voters, in the configuration or in a pending change.
  Servers followers() const;
  bool has(std::string_view variable) const;

  std::vector<std::string_view> variables;  ///< those that this program has, with the book's types

  unsigned id = 0;
  RoleName role = RoleName::follower;
  Servers voters, votes, snapshot_sent, responded, lost_entries;
  std::optional<unsigned> voted_for, leader;
  std::size_t current_term = 0, commit_index = 0, last_applied = 0, round = 0;
  unsigned ticks = 0, election_timeout = 0, ticks_since_check = 0;
  unsigned transfer_target = 0, transfer_ticks_left = 0;
  Indexes next_index, match_index, ticks_since_contact, confirmed_round;
  std::optional<std::size_t> poll;
  std::optional<PendingChange> pending_change;
  std::size_t log_start = 0;
  std::string snapshot;
  std::vector<Entry> log;

  std::map<std::string, std::string> store;
  std::map<std::size_t, Session> sessions;
  std::map<std::size_t, std::pair<std::size_t, std::size_t>> waiting;
  std::map<std::size_t, Line> reads;
  std::vector<Line> responses;
  std::vector<std::pair<std::size_t, Servers>> voters_requests;
  std::map<std::size_t, Ticket> tickets;  ///< the simulator's, for each waiting client

  // These show how far a step has come. They are not copied into a server.
  std::size_t messages_sent = 0;
  std::size_t disk_calls = 0;
};

/// The members of Server that a ServerState has.
std::span<const std::string_view> server_variable_names();

/// Those of them that differ. The rest of a database counts as "values" for the store, "table" for
/// the sessions, "respond" for a new response and "write" for a new call to the disk.
std::vector<std::string_view> changed_variables(const ServerState& before,
                                                const ServerState& after);

/// Copies the log of a `Server` or a `PersistentState`.
template <class Server>
void read_log(ServerState& state, const Server& server) {
  if constexpr (plain_host::HasSnapshots<Server>) {
    state.log_start = server.log.start;
    state.snapshot = server.log.snapshot;
  }
  if constexpr (plain_host::HasLog<Server>) {
    state.log.clear();
    for (std::size_t i = state.log_start; i < server.log.size(); ++i) {
      state.log.push_back(plain_host::to_entry(server.log[i]));
    }
  }
}

/// Copies the variables of a `Server`, and calls none of its functions.
template <class Server>
void read_server(ServerState& state, const Server& server) {
  using Role = decltype(Server::role);
  state.id = server.id;
  if (server.role == Role::candidate) state.role = RoleName::candidate;
  if (server.role == Role::leader) state.role = RoleName::leader;
  state.messages_sent = server.outbox.size();
#define RAFT_READ(name)                                   \
  if constexpr (requires { state.name = server.name; }) { \
    state.name = server.name;                             \
    state.variables.emplace_back(#name);                  \
  }
  RAFT_SERVER_VARIABLES(RAFT_READ)
#undef RAFT_READ
  read_log(state, server);
  if constexpr (plain_host::ChangesVoters<Server>) {
    if (const auto& change = server.pending_change) {
      state.pending_change = {change->voters, change->target, ~0U};
      if constexpr (requires { unsigned{change->ticks_left}; }) {
        state.pending_change->ticks_left = change->ticks_left;
      }
    }
  }
}

/// Copies the variables that a `Replica` has besides its server.
template <class Replica>
void read_replica(ServerState& state, const Replica& replica) {
  for (const auto& [key, value] : replica.store.values) state.store[key] = value;
  for (const auto& line : replica.responses) state.responses.push_back({line.client, line.text});
  if constexpr (requires { state.waiting = replica.waiting; }) {
    state.waiting = replica.waiting;
    state.variables.emplace_back("waiting");
  }
  if constexpr (requires { state.reads[0].text = replica.reads.at(0).text; }) {
    for (const auto& [round, line] : replica.reads) state.reads[round] = {line.client, line.text};
    state.variables.emplace_back("reads");
  }
  if constexpr (requires(std::size_t number) {
                  number = replica.sessions.table.at(0).last_used;
                  number = replica.sessions.table.at(0).sequence;
                  state.snapshot = replica.sessions.table.at(0).result;
                }) {
    for (const auto& [id, session] : replica.sessions.table) {
      state.sessions[id] = {session.last_used, session.sequence, session.result};
    }
    state.variables.emplace_back("sessions");
  }
  if constexpr (requires { state.voters = replica.voters_requests[0].voters; }) {
    for (const auto& request : replica.voters_requests) {
      state.voters_requests.emplace_back(request.client, request.voters);
    }
  }
}

/// Reaches the variables behind the simulator's interfaces, for one program. Only the book's
/// programs can be written to.
struct StateAccess {
  void (*read_host)(ServerState& state, const Host& host) = nullptr;
  void (*read_database)(ServerState& state, const plain_host::Database& database) = nullptr;
  void (*write_host)(Host& host, const ServerState& state) = nullptr;
  void (*write_database)(plain_host::Database& database, const ServerState& state) = nullptr;
};

template <class Server>
void read_host(ServerState& state, const Host& host) {
  read_server(state, static_cast<const plain_host::PlainHost<Server>&>(host).server());
}

/// @tparam Version  the DatabaseVersion that `database` is
template <class Version>
void read_database(ServerState& state, const plain_host::Database& database) {
  const auto& version = static_cast<const Version&>(database);
  read_server(state, version.replica().raft);
  read_replica(state, version.replica());
  state.tickets = version.tickets();
}

}  // namespace raft::mine
