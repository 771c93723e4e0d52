// Rejects a message that no correct server could have sent, so that a corrupt one cannot crash
// us. This is no defense against a liar. gate.h has the checks that need no state.

#include <algorithm>
#include <variant>

#include "raft/node/gate.h"
#include "raft/node/raft.h"

namespace raft {

// A corrupt term near the maximum would spread, and leave no terms for future elections. The limit
// is not a power of two, so that a flipped bit cannot put a term just below it.
constexpr std::uint64_t max_term_jump = std::uint64_t{3} << 31;

bool Raft::is_valid(const Message& message) const {
  if (!well_formed(message, id)) return false;
  if (message.term.value > current_term.value + max_term_jump) return false;

  if (const auto* request = std::get_if<AppendEntries>(&message.body)) {
    // Every leader from this term on has all committed entries. A stale one may not.
    if (message.term >= current_term && overwrites_committed(*request)) return false;
    return has_valid_configurations(*request);
  }
  if (const auto* reply = std::get_if<AppendEntriesReply>(&message.body)) {
    // A follower cannot acknowledge an entry that its leader doesn't have.
    const bool is_for_our_term = leads() && message.term == current_term;
    return !is_for_our_term || reply->match_index <= last_index();
  }
  if (const auto* chunk = std::get_if<InstallSnapshot>(&message.body)) {
    return decode_configuration(chunk->snapshot->members).has_value();
  }
  return true;
}

bool Raft::overwrites_committed(const AppendEntries& request) const {
  const LogIndex prev = request.prev_log.index;
  if (prev >= commit_index) return false;
  const LogIndex last_committed = std::min(prev.after(request.entries.size()), commit_index);
  return log.first_missing(prev, request.entries.span()) <= last_committed;
}

bool Raft::has_valid_configurations(const AppendEntries& request) const {
  const auto& [index, members] = configuration_at(request.prev_log.index);
  ServerSet voters = index <= request.prev_log.index ? members.voters : ServerSet{};
  for (const Entry& entry : request.entries) {
    if (entry.kind != EntryKind::configuration) continue;
    const std::optional<Configuration> next = decode_configuration(entry.command);
    if (!next) return false;

    // A joint configuration's old voters come from the configuration before it. If we know none
    // of them, we would wait forever for their votes.
    const bool knows_voters = !voters.empty() && log.holds(request.prev_log);
    const bool all_unknown = next->joint() && (voters & next->outgoing).empty();
    if (knows_voters && all_unknown) return false;  // rule: known-voters
    voters = next->voters;
  }
  return true;
}

}  // namespace raft
