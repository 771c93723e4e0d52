#pragma once
/// @file
/// The results of requests that fail.

#include <expected>
#include <string>
#include <utility>

#include "raft/net/replica_types.h"

namespace raft::net {

using Cause = Error::Cause;

/// The request had no effect.
inline std::unexpected<Error> rejection(Cause cause, std::string message) {
  const bool permanent = cause == Cause::invalid || cause == Cause::stopped;
  return std::unexpected(Error{Error::Kind::rejected, std::move(message), permanent, cause});
}

/// The request may have taken effect.
inline std::unexpected<Error> unknown_outcome(Cause cause, std::string message) {
  return std::unexpected(Error{Error::Kind::unknown, std::move(message), false, cause});
}

inline std::expected<void, Error> without_value(const Result& result) {
  if (result) return {};
  return std::unexpected(result.error());
}

}  // namespace raft::net
