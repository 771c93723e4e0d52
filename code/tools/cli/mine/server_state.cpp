#include "tools/cli/mine/server_state.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace raft::mine {
namespace {

bool have_same_values(const ServerState::Indexes& one, const ServerState::Indexes& other) {
  const auto nonzero = std::views::filter([](const auto& element) { return element.second != 0; });
  return std::ranges::equal(one | nonzero, other | nonzero);
}

}  // namespace

// Chapter 2's server has no log, and keeps this placeholder.
ServerState::ServerState() : log{Entry{Term{0}, EntryKind::no_op, {}}} {}
ServerState::ServerState(const ServerState&) = default;
ServerState& ServerState::operator=(const ServerState&) = default;
ServerState::~ServerState() = default;

const Entry* ServerState::entry(std::size_t index) const {
  return index >= log_start && index - log_start < log.size() ? &log[index - log_start] : nullptr;
}

std::size_t ServerState::configuration_index() const {
  for (std::size_t i = log.size(); i-- > 0;) {
    if (log[i].kind == EntryKind::configuration) return log_start + i;
  }
  return log_start;
}

Configuration ServerState::configuration() const {
  const Entry* latest = entry(configuration_index());
  if (latest == nullptr || latest->kind != EntryKind::configuration) {
    return {.voters = plain_host::to_servers(voters)};
  }
  return decode_configuration(latest->command).value_or(Configuration{});
}

ServerState::Servers ServerState::followers() const {
  const Configuration members = configuration();
  Servers all = plain_host::to_ids(members.voters | members.outgoing);
  if (pending_change) all.insert(pending_change->voters.begin(), pending_change->voters.end());
  all.erase(id);
  return all;
}

bool ServerState::has(std::string_view variable) const {
  return std::ranges::count(variables, variable) > 0;
}

std::span<const std::string_view> server_variable_names() {
#define RAFT_NAME(name) #name,
  static constexpr auto names = std::to_array<std::string_view>(
      {RAFT_SERVER_VARIABLES(RAFT_NAME) "role", "log", "pending_change"});
#undef RAFT_NAME
  return names;
}

std::vector<std::string_view> changed_variables(const ServerState& before,
                                                const ServerState& after) {
  std::vector<std::string_view> names;
#define RAFT_COMPARE(name) \
  if (before.name != after.name) names.emplace_back(#name);
  RAFT_SERVER_VARIABLES(RAFT_COMPARE)
  RAFT_COMPARE(role)
  RAFT_COMPARE(pending_change)
#undef RAFT_COMPARE
  // Reading one of these with operator[] adds a 0.
  if (have_same_values(before.next_index, after.next_index)) std::erase(names, "next_index");
  if (have_same_values(before.match_index, after.match_index)) std::erase(names, "match_index");
  if (have_same_values(before.confirmed_round, after.confirmed_round)) {
    std::erase(names, "confirmed_round");
  }
  const bool has_same_start = before.log_start == after.log_start;
  if (!has_same_start || before.snapshot != after.snapshot || before.log != after.log) {
    names.emplace_back("log");
  }
  if (before.store != after.store) names.emplace_back("values");
  if (before.sessions != after.sessions) names.emplace_back("table");
  if (before.responses.size() < after.responses.size()) names.emplace_back("respond");
  if (before.disk_calls < after.disk_calls) names.emplace_back("write");
  return names;
}

}  // namespace raft::mine
