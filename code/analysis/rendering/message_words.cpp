#include "analysis/rendering/message_words.h"

#include "analysis/rendering/words.h"
#include "analysis/text/counted.h"
#include "raft/node/gate.h"

namespace raft {
namespace {

std::string place_of(LogPosition position) {
  return place(position.index) + " of term " + to_string(position.term);
}

std::string after(LogPosition position) {
  return position.index.value == 0 ? "at the start of the log" : "after " + place_of(position);
}

// An empty log, or a node of the first chapters, which say nothing of their logs here.
std::string end_of_log(LogPosition last) {
  if (last.index.value == 0) return "last log index 0, term 0";
  return "last log entry " + place_of(last);
}

}  // namespace

std::string said_by(const RequestVote& body) {
  return end_of_log(body.last_log) + (body.transfer ? ", for a leadership transfer" : "");
}

std::string said_by(const RequestVoteReply& body) {
  return body.vote_granted ? "granted" : "denied";
}
std::string label_of(const RequestVoteReply& body) {
  return body.vote_granted ? "vote granted" : "vote denied";
}

std::string said_by(const AppendEntries& body) {
  const std::string commit = ", commit " + place(body.leader_commit);
  if (body.entries.empty()) return "heartbeat " + after(body.prev_log) + commit;
  const std::string previous = body.prev_log.index.value == 0 ? "" : ", " + after(body.prev_log);
  return entries_text(body.entries.span()) + " at " + place(body.prev_log.index.next()) + previous +
         commit;
}
std::string label_of(const AppendEntries& body) {
  if (body.entries.empty()) return "heartbeat";
  if (body.entries.size() > 2) {
    return "append " + std::to_string(body.entries.size()) + " entries";
  }
  std::string text = "append";
  for (const Entry& entry : body.entries)
    text += (text == "append" ? " " : ", ") + content_of(entry);
  return text;
}

// Some nodes send no hint, which looks like index 0, and a reader's Raft may send any number.
bool names_an_entry(LogIndex index) { return index.value != 0 && in_range(index); }

std::string said_by(const AppendEntriesReply& body) {
  if (body.success) return "accepted, the logs match up to " + place(body.match_index);
  if (!names_an_entry(body.prev_log_index)) return "rejected";
  const bool hints = names_an_entry(body.conflict.index) && in_range(body.conflict);
  const std::string hint = hints ? "; retry " + after(body.conflict) : "";
  return "rejected, no matching entry at " + place(body.prev_log_index) + hint;
}
std::string label_of(const AppendEntriesReply& body) {
  if (body.success) return "accepted " + place(body.match_index);
  if (!names_an_entry(body.prev_log_index)) return "rejected";
  return "rejected " + place(body.prev_log_index);
}

std::string said_by(const InstallSnapshot& body) {
  const std::uint64_t end = body.offset + body.piece->size();
  return "bytes " + std::to_string(body.offset) + " to " + std::to_string(end) + " of " +
         std::to_string(body.snapshot->size) + " of the snapshot up to " +
         place_of(body.snapshot->last);
}
std::string label_of(const InstallSnapshot& body) {
  const std::string snapshot = "snapshot " + place(body.snapshot->last.index) + ", ";
  const std::string size = counted(body.snapshot->size, "byte");
  if (body.piece->size() == body.snapshot->size) return snapshot + size;
  return snapshot + std::to_string(body.offset) + " of " + size;
}

std::string said_by(const InstallSnapshotReply& body) {
  return "has " + counted(body.kept, "byte") + " of the snapshot up to " + place_of(body.last);
}
std::string label_of(const InstallSnapshotReply& body) {
  return "has " + counted(body.kept, "byte");
}

std::string said_by(const VerifyLeader& body) {
  return "leadership check, round " + std::to_string(body.round);
}
std::string label_of(const VerifyLeader&) { return "leader check"; }

std::string said_by(const VerifyLeaderReply& body) {
  return body.round == 0 ? "rejected" : "confirmed in round " + std::to_string(body.round);
}
std::string label_of(const VerifyLeaderReply& body) {
  return body.round == 0 ? "rejected" : "confirmed";
}

std::string said_by(const ReadIndex&) {
  return "requests the index to apply before serving a read";
}
std::string label_of(const ReadIndex&) { return "ReadIndex"; }

std::string said_by(const ReadIndexReply& body) {
  return body.batch == 0 ? "rejected" : "read index " + place(body.index);
}
std::string label_of(const ReadIndexReply& body) {
  return body.batch == 0 ? "rejected" : "read index " + place(body.index);
}

std::string said_by(const RequestPreVote& body) { return end_of_log(body.last_log); }
std::string said_by(const RequestPreVoteReply& body) {
  return body.vote_granted ? "granted" : "denied";
}
std::string label_of(const RequestPreVoteReply& body) {
  return body.vote_granted ? "pre-vote granted" : "pre-vote denied";
}

std::string said_by(const TimeoutNow&) { return "start an election now"; }

}  // namespace raft
