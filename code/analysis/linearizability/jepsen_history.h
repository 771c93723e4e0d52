#pragma once
/// @file
/// Reads a Jepsen history: EDN maps that each record an invocation or its completion.
///
///     {:process 0, :type :invoke, :f :write, :value 3}
///     {:process 0, :type :ok, :f :write, :value 3}
///
/// The time of an event is its position in the file, from 0. An operation that completes with
/// `:fail` had no effect and is dropped. One that completes with `:info`, or never, has an unknown
/// outcome. Events of the process `:nemesis` are ignored.

#include <expected>
#include <optional>
#include <string_view>

#include "analysis/linearizability/history_file.h"

namespace raft {

/// The history in `file`, or the first error, in which the caller sets the file's name. Without a
/// `model`, infers one from the invocations. Thread-safe.
std::expected<HistoryFile, Diagnostic> from_jepsen_history(std::string_view file,
                                                           std::optional<HistoryModel> model);

}  // namespace raft
