#include "analysis/linearizability/history_failed_writes.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raft {
namespace {

std::string failed_write_text(const auto& write, const std::string& command, const char* outcome) {
  const KeyOperation times = {.called = write.called, .returned = write.returned};
  return fmt::format(". Client {} tried to write that value with '{}' at {}, {}", write.client,
                     command, interval_text(times, ImpossibleWindow::Unit::bare), outcome);
}

// Empty if no failed write is to blame.
std::string failed_key_write(const HistoryFile& history, const KeyOperation& reader) {
  const bool swapped = reader.verb == Verb::cas && reader.result == "ok";
  if (!swapped && (reader.verb != Verb::get || read_no_value(reader))) return "";
  const std::string& seen = swapped ? reader.expected : reader.result;
  const auto is_seen = [&](const KeyOperation& write) {
    if (write.key != reader.key || write.called > reader.returned) return false;
    if (write.verb == Verb::append) return !write.value.empty() && seen.contains(write.value);
    return (write.verb == Verb::put || write.verb == Verb::cas) && write.value == seen;
  };
  std::set<std::string_view> written;
  for (const KeyOperation& write : history.operations) {
    if (write.result != "failed" && is_seen(write)) written.insert(write.value);
  }
  // In JSON lines, a cas that did not match is among the ordinary operations.
  for (const auto* writes : {&history.failed_operations, &history.operations}) {
    for (const KeyOperation& write : *writes) {
      if (is_seen(write) && !written.contains(write.value)) {
        return failed_write_text(write, command_of(write), "which failed");
      }
    }
  }
  return "";
}

using KeyAndElement = std::pair<std::string_view, std::string_view>;

// What `reader` read and no transaction can have written.
std::set<KeyAndElement> unwritten_elements(const HistoryFile& history, const TxnOperation& reader) {
  std::set<KeyAndElement> elements;
  for (const TxnStep* step : possible_steps(reader)) {
    if (step->kind != TxnStep::Kind::read) continue;
    for (const std::string& element : step->value) elements.emplace(step->key, element);
  }
  for (const TxnOperation& writer : history.transactions) {
    if (writer.called > reader.returned) continue;
    for (const TxnStep* step : possible_steps(writer)) {
      if (step->kind == TxnStep::Kind::read) continue;
      for (const std::string& element : step->value) elements.erase({step->key, element});
    }
  }
  return elements;
}

std::string failed_txn_write(const HistoryFile& history, const KeyOperation& shown) {
  const auto reader = std::ranges::find_if(history.transactions, [&](const TxnOperation& one) {
    return one.client == shown.client && one.called == shown.called;
  });
  if (reader == history.transactions.end()) return "";
  const std::set<KeyAndElement> unwritten = unwritten_elements(history, *reader);
  const auto is_seen = [&](const TxnStep& step) {
    return step.kind != TxnStep::Kind::read &&
           std::ranges::any_of(step.value, [&](const std::string& element) {
             return unwritten.contains({step.key, element});
           });
  };
  const auto has_seen_write = [&](const TxnOperation& one) {
    return one.called <= reader->returned &&
           (std::ranges::any_of(one.success, is_seen) || std::ranges::any_of(one.failure, is_seen));
  };
  const auto failed = std::ranges::find_if(history.failed_transactions, has_seen_write);
  if (failed != history.failed_transactions.end()) {
    TxnOperation request = *failed;
    request.returned.reset();  // its reads have no results
    return failed_write_text(*failed, txn_text(request), "which failed");
  }
  const auto other = std::ranges::find_if(history.transactions, has_seen_write);
  if (other == history.transactions.end()) return "";
  return failed_write_text(*other, txn_text(*other), "which took the other branch");
}

}  // namespace

void name_failed_writes(const HistoryFile& history, ImpossibleWindow& window) {
  for (ImpossibleWindow::Contradiction& contradiction : window.next) {
    const KeyOperation& reader = window.operations[contradiction.operation];
    contradiction.reason += history.model == HistoryModel::txn ? failed_txn_write(history, reader)
                                                               : failed_key_write(history, reader);
  }
}

}  // namespace raft
