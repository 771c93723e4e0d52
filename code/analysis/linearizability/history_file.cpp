#include "analysis/linearizability/history_file.h"

#include <algorithm>
#include <limits>
#include <set>
#include <utility>

#include "analysis/linearizability/counter_model.h"
#include "analysis/linearizability/history_failed_writes.h"
#include "analysis/linearizability/jepsen_history.h"
#include "analysis/linearizability/txn_checker.h"
#include "analysis/text/byte_order_mark.h"
#include "analysis/text/parse_integer.h"

namespace raft {
namespace {

// After any brackets, JSON continues with a quoted name, and EDN with a keyword, tag or comment.
bool looks_like_edn(std::string_view file) {
  const std::size_t first = file.find_first_not_of(" \t\r\n,[](){}");
  if (first == file.npos) return file.find_first_of("[(") != file.npos;
  return file[first] == ':' || file[first] == '#' || file[first] == ';';
}

}  // namespace

std::expected<HistoryFile, Diagnostic> parse_history(std::string_view file,
                                                     std::optional<HistoryModel> model) {
  if (file.starts_with("\xff\xfe") || file.starts_with("\xfe\xff")) {
    return std::unexpected(
        Diagnostic{.line = 1, .message = "the file is in UTF-16", .hint = "save it as UTF-8"});
  }
  file = without_byte_order_mark(file);
  if (looks_like_edn(file)) return from_jepsen_history(file, model);
  HistoryFile history{.model = model.value_or(HistoryModel::kv)};
  if (history.model == HistoryModel::txn) {
    auto transactions = from_transaction_lines(file);
    if (!transactions) return std::unexpected(transactions.error());
    history.transactions = *std::move(transactions);
  } else {
    auto operations = from_history_lines(file, history.model);
    if (!operations) return std::unexpected(operations.error());
    history.operations = *std::move(operations);
  }
  return history;
}

std::expected<std::uint32_t, std::string> add_initial_value(HistoryFile& history,
                                                            const std::string& value) {
  const bool is_counter = history.model == HistoryModel::counter;
  if (is_counter && !parse_integer(value)) {
    return std::unexpected("the initial value of a counter must be a 64-bit integer");
  }
  if (std::ranges::any_of(history.transactions, uses_revisions)) {
    return std::unexpected("a history that uses revisions must start with an empty store");
  }
  std::set<std::string> keys;
  std::set<std::uint32_t> clients;
  std::int64_t first_call = std::numeric_limits<std::int64_t>::max();
  const auto note = [&](const auto& operation) {
    clients.insert(operation.client);
    first_call = std::min(first_call, operation.called);
  };
  for (const KeyOperation& operation : history.operations) {
    note(operation);
    keys.insert(operation.key);
  }
  for (const TxnOperation& transaction : history.transactions) {
    note(transaction);
    for (const TxnCompare& compare : transaction.compare) keys.insert(compare.key);
    for (const TxnStep* step : possible_steps(transaction)) keys.insert(step->key);
  }
  if (first_call < std::numeric_limits<std::int64_t>::min() + 2 * std::ssize(keys)) {
    return std::unexpected("there is no time before the first call; shift the history's times");
  }
  std::uint32_t client = clients.empty() ? 0 : *clients.rbegin() + 1;
  while (clients.contains(client)) ++client;  // in case the number wrapped around

  // The writes do not overlap, so that they add no choices to the search.
  std::int64_t time = first_call;
  for (const std::string& key : keys) {
    time -= 2;
    if (history.model == HistoryModel::txn) {
      history.transactions.push_back({.client = client,
                                      .called = time,
                                      .returned = time + 1,
                                      .success = {{TxnStep::Kind::write, key, {value}}}});
    } else {
      history.operations.push_back({.client = client,
                                    .verb = is_counter ? Verb::add : Verb::put,
                                    .key = key,
                                    .value = value,
                                    .called = time,
                                    .returned = time + 1,
                                    .result = "ok",
                                    .literal_value = value == "nothing"});
    }
  }
  return client;
}

Linearizability check_history(const HistoryFile& history, std::uint64_t limit) {
  if (history.model == HistoryModel::counter) return check_counter(history.operations, limit);
  Linearizability found = history.model == HistoryModel::txn
                              ? check_transactions(history.transactions, limit)
                              : check_linearizability(history.operations, limit);
  if (found.window) name_failed_writes(history, *found.window);
  return found;
}

}  // namespace raft
