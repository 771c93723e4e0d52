#include "step_text.h"

#include <variant>

#include "analysis/text/counted.h"

namespace raft {
namespace {

std::string fields_text(const auto&) { return ""; }

std::string last_log_text(LogPosition last) {
  return ", lastLogIndex " + to_string(last.index) + ", lastLogTerm " + to_string(last.term);
}

std::string granted_text(bool granted) {
  return granted ? ", voteGranted true" : ", voteGranted false";
}

std::string fields_text(const RequestVote& request) {
  return last_log_text(request.last_log) + (request.transfer ? ", transfer true" : "");
}
std::string fields_text(const RequestPreVote& request) { return last_log_text(request.last_log); }
std::string fields_text(const RequestVoteReply& reply) { return granted_text(reply.vote_granted); }
std::string fields_text(const RequestPreVoteReply& reply) {
  return granted_text(reply.vote_granted);
}

std::string fields_text(const AppendEntries& request) {
  return ", prevLogIndex " + to_string(request.prev_log.index) + ", prevLogTerm " +
         to_string(request.prev_log.term) + ", " +
         counted(request.entries.size(), "entry", "entries") + ", leaderCommit " +
         to_string(request.leader_commit);
}

std::string fields_text(const AppendEntriesReply& reply) {
  return reply.success ? ", success true, matchIndex " + to_string(reply.match_index)
                       : ", success false";
}

std::string fields_text(const InstallSnapshot& install) {
  return ", " + snapshot_text(*install.snapshot);
}

std::string fields_text(const VerifyLeader& request) {
  return ", round " + std::to_string(request.round);
}
std::string fields_text(const VerifyLeaderReply& reply) {
  return ", round " + std::to_string(reply.round);
}

std::string envelope_text(const auto& message) {
  return std::visit(
      [&]<class Body>(const Body& body) {
        return std::string(Body::traits.name) + " (term " + to_string(message.term) +
               fields_text(body) + ")";
      },
      message.body);
}

}  // namespace

std::string position_text(LogPosition position) {
  return "index " + to_string(position.index) + ", term " + to_string(position.term);
}

std::string state_text(RoleName role, const TermAndVote& term_and_vote, LogPosition last,
                       LogIndex commit_index) {
  const auto& [term, vote] = term_and_vote;
  std::string text = role == RoleName::leader      ? "leader"
                     : role == RoleName::candidate ? "candidate"
                                                   : "follower";
  text += " in term " + to_string(term);
  text += vote ? ", voted for " + to_string(*vote) : ", no vote";
  text += last.index == LogIndex{} ? ", empty log" : ", log ends at (" + position_text(last) + ")";
  return text + ", commit index " + to_string(commit_index);
}

std::string state_text(const Figure2& state) {
  return state_text(state.role, state.term_and_vote, state.log.last(), state.commit_index) +
         compaction_text(state.log);
}

std::string compaction_text(const Log& log) {
  return log.start() == LogIndex{} ? "" : ", log compacted up to index " + to_string(log.start());
}

std::string message_text(const Figure2Message& message) { return envelope_text(message); }
std::string message_text(const ReadMessage& message) { return envelope_text(message); }
std::string message_text(const PreVoteMessage& message) { return envelope_text(message); }

std::string snapshot_text(const Snapshot& snapshot) {
  return "lastIncludedIndex " + to_string(snapshot.last.index) + ", lastIncludedTerm " +
         to_string(snapshot.last.term);
}

std::string input_text(const Input* input) {
  if (!input) return "read or snapshot";
  if (const auto* message = std::get_if<Message>(input)) {
    return envelope_text(*message) + " from " + to_string(message->from);
  }
  if (const auto* propose = std::get_if<Propose>(input)) {
    return "propose (" + counted(propose->commands.size(), "command", "commands") + ")";
  }
  if (const auto* change = std::get_if<Reconfigure>(input)) {
    return "reconfigure (voters " + to_string(change->voters) + ")";
  }
  if (std::holds_alternative<Tick>(*input)) return "none, or wake (time has passed)";
  return std::string(std::holds_alternative<ElectionTimeout>(*input) ? "electionTimeout"
                                                                     : "heartbeatTimeout") +
         " (forced by the scenario)";
}

}  // namespace raft
