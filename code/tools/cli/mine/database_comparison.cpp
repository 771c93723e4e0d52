// The parts that chapter 6 adds around the Raft server: the state machine, the responses to
// clients, and the files.

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

#include "tools/cli/mine/step_comparison.h"

namespace raft::mine {
namespace {

using Differences = std::vector<Difference>;

// The bytes around the first that differs. A record's checksum would differ first, so this skips
// the first word of what it compares.
std::string differing_part(std::string_view bytes, std::string_view other) {
  constexpr std::size_t before = 20;
  constexpr std::size_t length = 50;
  const std::size_t skipped = std::min({bytes.find(' '), bytes.size(), other.size()});
  const auto first = std::ranges::mismatch(bytes.substr(skipped), other.substr(skipped)).in1;
  const auto position = static_cast<std::size_t>(first - bytes.begin());
  const std::size_t start = position - std::min(position, before);
  std::string part(bytes.substr(start, length));
  std::ranges::replace(part, '\n', ' ');
  return fmt::format("\"{}{}{}\" ({} bytes)", start > 0 ? "..." : "", part,
                     start + length < bytes.size() ? "..." : "", bytes.size());
}

// ---- The state machine

// Reports the first key of a map whose values differ.
template <class Map>
void compare_table(Differences& differences, const ComparedStep& step, Map ServerState::* table,
                   const char* name, const auto& to_text) {
  const Map& yours = step.yours.state.*table;
  const Map& books = step.books.state.*table;
  const auto [left, right] = std::ranges::mismatch(yours, books);
  if (left == yours.end() && right == books.end()) return;
  const bool is_yours = right == books.end() || (left != yours.end() && left->first < right->first);
  const auto text = [=, key = is_yours ? left->first : right->first](const ServerState& state) {
    const auto found = (state.*table).find(key);
    return fmt::format("{}[{}] = {}", name, key,
                       found == (state.*table).end() ? "none" : to_text(found->second));
  };
  // The book's program may not understand the format of the reader's snapshot.
  const bool restores = step.before.last_applied < step.before.log_start;
  const std::string value = text(step.yours.state);
  differences.push_back({.concern = restores ? Concern::storage : Concern::safety,
                         .name = name,
                         .yours = value,
                         .books = text(step.books.state),
                         .is_written = [=](const ServerState& now) { return text(now) == value; },
                         .is_decision = text(step.before) == text(step.books.state)});
}

void compare_state_machine(Differences& differences, const ComparedStep& step) {
  const ServerState& yours = step.yours.state;
  const ServerState& books = step.books.state;
  if (yours.last_applied != books.last_applied) return;
  compare_table(differences, step, &ServerState::store, "values",
                [](const std::string& value) { return value; });
  if (yours.has("sessions")) {
    compare_table(differences, step, &ServerState::sessions, "table", [](const auto& session) {
      return fmt::format("sequence {}, last_used {}, result {}", session.sequence,
                         session.last_used, session.result);
    });
  }
  if (yours.log_start != books.log_start || yours.snapshot == books.snapshot) return;
  differences.push_back(
      {.concern = Concern::storage,
       .name = "snapshot",
       .yours = "log.snapshot = " + differing_part(yours.snapshot, books.snapshot),
       .books = "log.snapshot = " + differing_part(books.snapshot, yours.snapshot),
       .is_written = [data = yours.snapshot](const ServerState& now) {
         return now.snapshot == data;
       }});
}

// ---- Responses

// A reader may word the reason after "rejected:" differently.
std::string_view meaning_of(std::string_view response) {
  return response.substr(0, response.find(':'));
}

// A response waits in the replica until the end of the turn.
std::vector<std::string> responses_of(const Outcome& outcome) {
  std::vector<std::string> responses = outcome.output.responses;
  for (const auto& line : outcome.state.responses) responses.push_back(line.text);
  return responses;
}

void compare_responses(Differences& differences, const ComparedStep& step) {
  const auto is_lacking = [&](const char* name) {
    return step.books.state.has(name) && !step.yours.state.has(name);
  };
  if (is_lacking("waiting") || is_lacking("reads") || is_lacking("sessions")) return;
  const std::vector<std::string> yours = responses_of(step.yours);
  std::vector<std::string> books = responses_of(step.books);
  std::optional<std::size_t> extra;
  for (std::size_t i = 0; i < yours.size(); ++i) {
    const auto same = std::ranges::find(books, meaning_of(yours[i]), meaning_of);
    if (same != books.end()) {
      books.erase(same);
    } else if (!extra) {
      extra = i;
    }
  }
  if (!extra && books.empty()) return;
  Difference difference{.concern = Concern::progress,
                        .name = "respond",
                        .yours = "sends no response",
                        .books = books.empty() ? "sends no response" : "responds " + books.front()};
  if (extra) {
    // A client must be ready for an unknown outcome at any time.
    if (meaning_of(yours[*extra]) != "unknown") difference.concern = Concern::safety;
    difference.yours = "responds " + yours[*extra];
    difference.is_written = [=](const ServerState& now) { return now.responses.size() > *extra; };
    difference.is_decision = true;
  }
  differences.push_back(std::move(difference));
}

// ---- The disk

using DiskCalls = std::span<const storage::DiskOperation>;

std::string disk_call_name(const storage::DiskOperation& call) {
  if (std::holds_alternative<storage::Write>(call.work)) return "write";
  if (std::holds_alternative<storage::Create>(call.work)) return "create";
  if (std::holds_alternative<storage::Rename>(call.work)) return "rename";
  return std::holds_alternative<storage::Sync>(call.work) ? "sync" : "sync_directory";
}

std::string bytes_written(DiskCalls calls) {
  std::string bytes;
  for (const auto& call : calls) {
    if (const auto* write = std::get_if<storage::Write>(&call.work)) bytes += write->bytes;
  }
  return bytes;
}

std::string disk_calls_text(DiskCalls calls) {
  std::string text;
  for (const auto& call : calls) text += (text.empty() ? "calls " : ", ") + disk_call_name(call);
  return text.empty() ? "saves nothing" : text;
}

// The call that is missing, if a crash right after these calls could lose what they wrote.
const char* missing_sync(DiskCalls calls) {
  bool data = false;
  bool name = false;
  for (const auto& call : calls) {
    const std::string kind = disk_call_name(call);
    if (kind == "rename" && data) return "sync";
    data = kind == "write" || (data && kind != "sync");
    name = kind == "create" || kind == "rename" || (name && kind != "sync_directory");
  }
  if (data) return "sync";
  return name ? "sync_directory" : nullptr;
}

void compare_disk_calls(Differences& differences, const ComparedStep& step) {
  const DiskCalls yours = step.yours.output.disk_calls;
  const DiskCalls books = step.books.output.disk_calls;
  Difference difference{
      .name = "write", .yours = disk_calls_text(yours), .books = disk_calls_text(books)};
  const auto first_call = [](const ServerState& now) { return now.disk_calls > 0; };
  if (const char* missing = missing_sync(yours); missing && !missing_sync(books)) {
    difference.name = missing;
  } else if (yours.empty() && !books.empty()) {
    // The book's first save writes a new file, even if nothing has changed.
    const bool may_be_first = disk_call_name(books.front()) == "create";
    difference.concern = may_be_first ? Concern::storage : Concern::safety;
  } else if (difference.yours != difference.books) {
    difference.concern = Concern::design;
    difference.is_written = first_call;
    difference.is_decision = true;
  } else if (bytes_written(yours) != bytes_written(books)) {
    difference.concern = Concern::storage;
    difference.yours = "writes " + differing_part(bytes_written(yours), bytes_written(books));
    difference.books = "writes " + differing_part(bytes_written(books), bytes_written(yours));
    difference.is_written = first_call;
  } else {
    return;
  }
  differences.push_back(std::move(difference));
}

}  // namespace

std::vector<Difference> compare_database(const ComparedStep& step) {
  Differences differences;
  const auto& yours = step.yours.output.refusal;
  const auto& books = step.books.output.refusal;
  if (yours.has_value() != books.has_value()) {
    const auto text = [](const auto& why) { return why ? "does not start: " + *why : "starts"; };
    differences.push_back({.concern = Concern::storage,
                           .name = "restore",
                           .yours = text(yours),
                           .books = text(books)});
  }
  compare_state_machine(differences, step);
  compare_responses(differences, step);
  compare_disk_calls(differences, step);
  return differences;
}

}  // namespace raft::mine
