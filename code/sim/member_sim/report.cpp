#include "sim/member_sim/report.h"

#include <fmt/format.h>

#include <utility>
#include <variant>

#include "raftd/security/words.h"

namespace raft::member_sim {
namespace {

void describe_commands(std::vector<Entry>& entries) {
  for (Entry& entry : entries) {
    if (entry.kind != EntryKind::command) continue;
    entry.command = Command(security::command_in_words(entry.command.bytes()));
  }
}

void describe_commands(trace::What& what) {
  if (auto* const appended = std::get_if<trace::Appended>(&what)) {
    describe_commands(appended->entries);
  } else if (auto* const applied = std::get_if<trace::Applied>(&what)) {
    applied->command = security::command_in_words(applied->command);
  } else if (auto* const sent = std::get_if<trace::Sent>(&what)) {
    auto* const append = std::get_if<AppendEntries>(&sent->message.body);
    if (append == nullptr || append->entries.empty()) return;
    std::vector<Entry> entries(append->entries.begin(), append->entries.end());
    describe_commands(entries);
    append->entries = Entries(std::move(entries));
  }
}

}  // namespace

void Report::fail(Millis at, Guarantee guarantee, std::string detail) {
  if (failure) return;
  record(at, {}, trace::Violated{std::string(name_of(guarantee)), {detail}});
  failure = {guarantee, at, std::move(detail)};
}

void Report::record_step(Millis at, const std::string& text) {
  if (!recording || failure) return;
  steps.push_back(fmt::format("{:>9}  {}", in_seconds(at), text));
  record(at, {}, trace::Caption{text});
}

void Report::record(Millis at, std::optional<ServerId> server, trace::What what) {
  if (!recording || failure) return;
  describe_commands(what);
  trace.events.push_back(
      {.sequence = trace.events.size() + 1, .at = at, .server = server, .what = std::move(what)});
}

std::string in_seconds(Millis time) {
  return fmt::format("{}.{:03} s", time.count() / 1000, time.count() % 1000);
}

}  // namespace raft::member_sim
