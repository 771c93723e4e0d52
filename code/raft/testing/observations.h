#pragma once
/// @file
/// Calls of a state machine whose outcomes can be compared and reported.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "raft/net/state_machine.h"
#include "raft/testing/fuzz.h"

namespace raft::testing {

/// A command as it was applied.
struct LoggedCommand {
  net::Context context = {};
  std::uint64_t call = 0;  ///< equal for a client's retries
  std::string bytes = {};
};

/// Throws if the factory returns null.
std::unique_ptr<net::StateMachine> make_machine(const FuzzOptions& options, bool upgraded);

/// Puts any bytes into quotes, on one line and at a limited length.
std::string quote(std::string_view bytes);

/// The same, but if `bytes` is long, this keeps the place where it first differs from `other`.
std::string quote_difference(std::string_view bytes, std::string_view other);

/// Call it in a handler. Returns "threw ...".
std::string describe_exception();

/// The answer. An exception only fails a query, so it is an answer too.
std::string ask(const net::StateMachine& machine, std::string_view query);

/// Returns "violated the invariant: ..." if it has.
std::optional<std::string> check_invariant(const FuzzOptions& options,
                                           const net::StateMachine& machine);

}  // namespace raft::testing
