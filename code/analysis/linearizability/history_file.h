#pragma once
/// @file
/// Reads and checks a history file of any format and model, as `raft check` does. The functions
/// are deterministic and thread-safe.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/linearizability/history_lines.h"
#include "analysis/linearizability/linearizability.h"
#include "analysis/linearizability/txn_operation.h"
#include "analysis/text/diagnostic.h"

namespace raft {

/// The operations of a history file.
struct HistoryFile {
  HistoryModel model = HistoryModel::kv;
  bool is_edn = false;                          ///< otherwise it was JSON lines
  std::vector<KeyOperation> operations = {};    ///< unless the model is HistoryModel::txn
  std::vector<TxnOperation> transactions = {};  ///< if it is
  /// Jepsen's operations that completed with `:fail`. They are used only to explain a violation.
  std::vector<KeyOperation> failed_operations = {};
  std::vector<TxnOperation> failed_transactions = {};
};

/// Parses JSON lines or Jepsen's EDN, depending on how `file` starts. Without a `model`, JSON lines
/// use HistoryModel::kv, and the model of EDN is inferred from its operations. On failure, returns
/// the first error, in which the caller sets the file's name.
std::expected<HistoryFile, Diagnostic> parse_history(std::string_view file,
                                                     std::optional<HistoryModel> model);

/// Makes every key start with `value`, by adding writes that return before the first call. Returns
/// the unused client number that those writes have, or an error message.
std::expected<std::uint32_t, std::string> add_initial_value(HistoryFile& history,
                                                            const std::string& value);

/// Checks the history with the checker of its model, in at most `limit` search steps.
Linearizability check_history(const HistoryFile& history, std::uint64_t limit = usual_search_limit);

}  // namespace raft
