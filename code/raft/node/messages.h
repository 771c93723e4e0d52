#pragma once
/// @file
/// What servers say to each other: the two remote procedure calls of Figure 2 and that of Figure
/// 13, those that the dissertation adds to them, and their results. A call and its result are two
/// messages here, each of which may be lost, delayed, doubled or overtaken on its own. Who speaks
/// and in which term is on the envelope, so candidateId, leaderId and term of the figures are not
/// repeated inside.

#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <variant>

#include "raft/core/log.h"
#include "raft/core/roster.h"
#include "raft/core/server_set.h"
#include "raft/core/shared.h"
#include "raft/core/snapshot.h"
#include "raft/node/entries.h"

namespace raft {

/// What a message and its fields are called wherever somebody reads them: in a trace, in a
/// scenario, on a page. The fields are those of fields(), in that order.
template <std::size_t count>
struct MessageTraits {
  std::string_view name;
  std::array<std::string_view, count> field_names = {};
};
MessageTraits(const char*)->MessageTraits<0>;
template <std::size_t count>
MessageTraits(const char*, const char* const (&)[count]) -> MessageTraits<count>;

/// A candidate asks for a vote (paper section 5.2).
struct RequestVote {
  LogPosition last_log =
      {};  ///< where the candidate's log ends (lastLogIndex, lastLogTerm; section 5.4.1)
  bool transfer = false;  ///< the leader itself wants this election (chapter 10)

  static constexpr MessageTraits traits{"RequestVote", {"last_log", "transfer"}};
  auto fields() const { return std::tie(last_log, transfer); }
  friend bool operator==(const RequestVote&, const RequestVote&) = default;
};

/// The answer to RequestVote.
struct RequestVoteReply {
  bool vote_granted = false;

  static constexpr MessageTraits traits{"RequestVoteReply", {"granted"}};
  auto fields() const { return std::tie(vote_granted); }
  friend bool operator==(const RequestVoteReply&, const RequestVoteReply&) = default;
};

/// A leader's entries for a follower, or none: then it is a heartbeat (paper sections 5.2 and 5.3).
struct AppendEntries {
  LogPosition prev_log = {};    ///< the place before the entries (prevLogIndex, prevLogTerm)
  Entries entries = {};         ///< what follows it
  LogIndex leader_commit = {};  ///< how far the leader has committed

  static constexpr MessageTraits traits{"AppendEntries", {"prev", "entries", "commit"}};
  auto fields() const { return std::tie(prev_log, entries, leader_commit); }
  friend bool operator==(const AppendEntries&, const AppendEntries&) = default;
};

/// The answer to AppendEntries.
struct AppendEntriesReply {
  bool success = false;
  LogIndex match_index = {};     ///< success: up to here the follower's log is the leader's
  LogIndex prev_log_index = {};  ///< failure: the place that the follower's log did not hold
  LogPosition conflict =
      {};  ///< failure: the last place where the logs can still agree, seen from here

  static constexpr MessageTraits traits{"AppendEntriesReply",
                                        {"success", "match", "prev_index", "conflict"}};
  auto fields() const { return std::tie(success, match_index, prev_log_index, conflict); }
  friend bool operator==(const AppendEntriesReply&, const AppendEntriesReply&) = default;
};

/// A leader's piece of its snapshot, for a follower that needs entries which are gone. Figure 13
/// says of each piece where it belongs (`offset`) and of the last one that it is the last (`done`).
/// Here each piece names the whole snapshot, size and checksum included: so who receives it knows
/// when it is whole, and never puts pieces of two snapshots together.
struct InstallSnapshot {
  Shared<Snapshot> snapshot = {};  ///< of which snapshot (lastIncludedIndex, lastIncludedTerm)
  std::uint64_t offset = 0;        ///< where the piece begins in the snapshot's state, in bytes
  Shared<std::string> piece =
      {};  ///< the bytes from there on; the node leaves them to who sends it

  static constexpr MessageTraits traits{"InstallSnapshot", {"snapshot", "offset", "piece"}};
  auto fields() const { return std::tie(*snapshot, offset, *piece); }
  friend bool operator==(const InstallSnapshot&, const InstallSnapshot&) = default;
};

/// The answer, as long as pieces are missing. To the last piece the answer is that of an
/// AppendEntries that succeeded: the follower's log is the leader's up to the snapshot's end.
struct InstallSnapshotReply {
  LogPosition last = {};   ///< of which snapshot
  std::uint64_t kept = 0;  ///< the follower has its state up to here, in bytes

  static constexpr MessageTraits traits{"InstallSnapshotReply", {"last", "kept"}};
  auto fields() const { return std::tie(last, kept); }
  friend bool operator==(const InstallSnapshotReply&, const InstallSnapshotReply&) = default;
};

/// Which reply answers a request. Only requests have one.
template <class Request>
struct ReplyTo;
template <>
struct ReplyTo<RequestVote> {
  using type = RequestVoteReply;
};
template <>
struct ReplyTo<AppendEntries> {
  using type = AppendEntriesReply;
};
template <>
struct ReplyTo<InstallSnapshot> {
  using type = InstallSnapshotReply;
};

/// A message that wants an answer.
template <class M>
concept Request = requires {
  typename ReplyTo<M>::type;
};

/// A leader asks whether it still leads: who answers in its term follows nobody else. Dissertation
/// section 6.4 does this with a round of heartbeats; a message of its own can say which round.
struct VerifyLeader {
  std::uint64_t round = 0;  ///< ascending in a term

  static constexpr MessageTraits traits{"VerifyLeader", {"round"}};
  auto fields() const { return std::tie(round); }
  friend bool operator==(const VerifyLeader&, const VerifyLeader&) = default;
};

/// The answer to VerifyLeader: in this round, yes.
struct VerifyLeaderReply {
  std::uint64_t round = 0;  ///< that of the request; 0 in a later term than the asker's

  static constexpr MessageTraits traits{"VerifyLeaderReply", {"round"}};
  auto fields() const { return std::tie(round); }
  friend bool operator==(const VerifyLeaderReply&, const VerifyLeaderReply&) = default;
};
template <>
struct ReplyTo<VerifyLeader> {
  using type = VerifyLeaderReply;
};

/// A follower has reads to answer, and asks its leader up to where it must have executed the log
/// first. Dissertation section 6.4, last paragraph.
struct ReadIndex {
  std::uint64_t batch = 0;  ///< of the follower's reads

  static constexpr MessageTraits traits{"ReadIndex", {"batch"}};
  auto fields() const { return std::tie(batch); }
  friend bool operator==(const ReadIndex&, const ReadIndex&) = default;
};

/// The answer to ReadIndex.
struct ReadIndexReply {
  std::uint64_t batch = 0;  ///< that of the request; 0 in a later term than the asker's
  LogIndex index = {};      ///< executed up to here, a server can answer these reads

  static constexpr MessageTraits traits{"ReadIndexReply", {"batch", "index"}};
  auto fields() const { return std::tie(batch, index); }
  friend bool operator==(const ReadIndexReply&, const ReadIndexReply&) = default;
};
template <>
struct ReplyTo<ReadIndex> {
  using type = ReadIndexReply;
};

/// A server that has heard no leader for long asks who would vote for it, before it begins a term.
/// Dissertation section 9.6.
struct RequestPreVote {
  LogPosition last_log = {};  ///< where its log ends
  /// Identifies this pre-vote. It is not among fields(): it travels in the datagram's header
  /// (wire/datagram.h), and traces leave it out.
  std::uint64_t poll = 0;

  static constexpr MessageTraits traits{"RequestPreVote", {"last_log"}};
  auto fields() const { return std::tie(last_log); }
  friend bool operator==(const RequestPreVote&, const RequestPreVote&) = default;
};

/// The answer to RequestPreVote. It binds nobody.
struct RequestPreVoteReply {
  bool vote_granted = false;
  std::uint64_t poll = 0;  ///< that of the request, or 0 from a server that does not return it

  static constexpr MessageTraits traits{"RequestPreVoteReply", {"granted"}};
  auto fields() const { return std::tie(vote_granted); }
  friend bool operator==(const RequestPreVoteReply&, const RequestPreVoteReply&) = default;
};
template <>
struct ReplyTo<RequestPreVote> {
  using type = RequestPreVoteReply;
};

/// A leader hands over: the receiver is to stand for election at once. Dissertation section 3.10.
struct TimeoutNow {
  static constexpr MessageTraits traits{"TimeoutNow"};
  auto fields() const { return std::tuple<>(); }
  friend bool operator==(const TimeoutNow&, const TimeoutNow&) = default;
};

/// A message on its way: who says what to whom, and the sender's term when it did. Who sits in the
/// two seats is looked at before the node sees the message (chapter 10), and not by the node.
template <class... Bodies>
struct MessageOf {
  using Body = std::variant<Bodies...>;

  ServerId from = {};
  ServerId to = {};
  Term term = {};
  Body body = {};
  MemberId from_member = {};
  MemberId to_member = {};

  template <class Type>
  bool is() const {
    return std::holds_alternative<Type>(body);
  }

  auto fields() const { return std::tie(from, to, term, body); }
  friend bool operator==(const MessageOf&, const MessageOf&) = default;
};

}  // namespace raft
