#pragma once
/// @file
/// A copy of one server, the reader's or the book's, that runs outside any cluster.

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "sim/simulation/cloned.h"
#include "tools/cli/mine/server_state.h"

namespace raft::mine {

/// A start before chapter 6.
struct RestoreCall {
  Saved saved;
};
/// A start from chapter 6 on.
struct LoadCall {
  plain_host::DatabaseDisk disk;
  std::vector<Snapshot> snapshots;
};
struct SaveCall {
  plain_host::DatabaseDisk disk;
};
struct ApplyCall {};

/// One call from the simulator into a server.
using ServerInput =
    std::variant<plain_host::DatabaseInput, RestoreCall, LoadCall, SaveCall, ApplyCall>;

/// The input as this alternative of `Input`, or null.
template <class Kind>
const Kind* input_as(const ServerInput& input) {
  return std::get_if<Kind>(std::get_if<Input>(std::get_if<plain_host::DatabaseInput>(&input)));
}

inline bool is_start(const ServerInput& input) {
  return std::holds_alternative<RestoreCall>(input) || std::holds_alternative<LoadCall>(input);
}

/// What a call produced, apart from its changes to the variables.
struct ServerOutput {
  bool idle = false;  ///< it was a tick that only advanced the timers
  std::vector<Message> messages = {};
  std::vector<std::string> responses = {};
  std::vector<storage::DiskOperation> disk_calls = {};
  std::optional<std::string> refusal = {};  ///< why the server does not start
  Configuration configuration = {};         ///< as the server reports it
};

/// A regular value; not thread-safe.
class ServerCopy {
 public:
  ServerCopy(const Host& host, StateAccess access);
  ServerCopy(const plain_host::Database& database, StateAccess access);

  ServerOutput run(const ServerInput& input);
  /// Also works from a mark's hook, in the middle of run().
  ServerState state() const;
  /// Only for the book's servers. The storage keeps its own record of what it has saved.
  void set_state(const ServerState& state);

 private:
  ServerOutput run_host(const ServerInput& input);
  ServerOutput run_database(const ServerInput& input);

  StateAccess access_;
  bool is_database_;
  Cloned<Host> host_;
  Cloned<plain_host::Database> database_;
  plain_host::DatabaseDisk disk_;  // during a load or a save
};

}  // namespace raft::mine
