#include "tools/cli/mine/server_state.h"

#include <algorithm>

namespace raft::mine {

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

}  // namespace raft::mine
