#pragma once
/// @file
/// The interface between a reader's Raft and the simulator: one class, which takes an input and
/// returns an output. It shares only basic types with the library, such as terms and messages.
///
/// This header is compiled each time a reader saves, so it includes nothing from the simulator.

#include <concepts>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

#include "raft/background/key_value_store.h"
#include "raft/clients/session_text.h"
#include "raft/core/log.h"
#include "raft/core/server_set.h"
#include "raft/core/snapshot.h"
#include "raft/node/effects.h"
#include "raft/node/input.h"
#include "raft/node/messages.h"
#include "raft/node/setup.h"

namespace raft {

/// The messages of Figure 2, called Message in a reader's file (own_node.h). The list is separate
/// from the library's, so that a reader's class still compiles when the library gains a message.
using Figure2Message = MessageOf<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply>;

/// The argument of step(), called Input in a reader's file.
using Figure2Input =
    std::variant<Tick, ElectionTimeout, HeartbeatTimeout, Propose, Reconfigure, Figure2Message>;

/// Chapter 9: the messages that confirm leadership before a read.
using ReadMessage = MessageOf<VerifyLeader, VerifyLeaderReply>;
/// Chapter 10: the messages of a pre-vote.
using PreVoteMessage = MessageOf<RequestPreVote, RequestPreVoteReply>;

/// The result of one step. The simulator saves, then sends, then applies. A field that keeps its
/// default value has no effect.
struct Output {
  Save save = {};                             ///< persisted before the messages are sent
  std::vector<Figure2Message> messages = {};  ///< the outbox
  Apply apply = {};                           ///< the committed entries to apply now
  Answer answer = {};                         ///< the response to a Propose or a Reconfigure
  ServerSet snapshot_to = {};                 ///< chapter 8: servers to send the snapshot to
  std::vector<Answered> reads = {};           ///< chapter 9: responses to reads
  std::vector<ReadMessage> read_messages = {};  ///< chapter 9: more messages to send
  std::vector<PreVoteMessage> pre_votes = {};   ///< chapter 10: more messages to send
};

/// A server's visible state, mostly from Figure 2 of the paper. The simulator checks invariants
/// against it, and reads entries from its log to save and apply them.
struct Figure2 {
  TermAndVote term_and_vote = {};  ///< currentTerm and votedFor
  Log log = {};                    ///< log[]
  LogIndex commit_index = {};      ///< commitIndex
  LogIndex last_applied = {};      ///< lastApplied: the end of the latest Output::apply
  RoleName role = RoleName::follower;
  std::optional<ServerId> leader = {};  ///< of the current term, if known; a leader names itself
  ServerSet votes = {};                 ///< on a candidate: the servers that granted their vote
  ServerSet catching_up = {};  ///< on a leader: new servers that are not voters yet (chapter 5)
};

// [own-node]
/// The requirements on a reader's class. It is constructed each time a server starts; `saved` is
/// empty the first time. A copy must be an independent server in the same state.
template <class T>
concept OwnNode = std::copyable<T> && std::constructible_from<T, const Setup&, const Saved&> &&
                  requires(T node, const T& same, const Figure2Input& input) {
                    { node.step(input) } -> std::same_as<Output>;
                    { same.state() } -> std::same_as<const Figure2&>;
                  };
// [own-node]-end

// [snapshots]
/// A class that compacts its log after the state machine has saved a snapshot (chapter 8).
template <class T>
concept HearsOfSnapshots =
    requires(T node, const Snapshot& snapshot) { node.snapshot_taken(snapshot); };

/// A class that installs a snapshot from the leader.
template <class T>
concept TakesSnapshots = requires(T node, ServerId from, Term term, const Snapshot& snapshot) {
  node.snapshot_arrived(from, term, snapshot);
};
// [snapshots]-end

// [sessions]
/// A class that applies the commands of client sessions and returns their results (chapter 9).
template <class T>
concept ExecutesOnce = requires(T node, const SessionCommand& request, KeyValueStore& store) {
  { node.execute(request, store) } -> std::convertible_to<std::string>;
};
// [sessions]-end

// [reads]
/// A class that serves reads without appending to the log.
template <class T>
concept AnswersReads = requires(T node, Ticket ticket) { node.read(ticket); };

/// A class that handles VerifyLeader and VerifyLeaderReply.
template <class T>
concept HearsReadMessages = requires(T node, const ReadMessage& message) { node.hear(message); };
// [reads]-end

// [pre-votes]
/// A class that handles RequestPreVote and RequestPreVoteReply (chapter 10).
template <class T>
concept HearsPreVotes = requires(T node, const PreVoteMessage& message) { node.hear(message); };
// [pre-votes]-end

/// A reader's class behind a face of its own, so that all but the class is compiled beforehand.
class Stranger {
 public:
  virtual ~Stranger() = default;
  virtual Output step(const Figure2Input& input) = 0;
  virtual Output snapshot_taken(const Snapshot& snapshot) = 0;
  virtual Output snapshot_arrived(ServerId from, Term term, const Snapshot& snapshot) = 0;
  virtual std::string execute(const SessionCommand& said, KeyValueStore& store) = 0;
  virtual Output read(Ticket ticket) = 0;
  virtual Output hear(const ReadMessage& message) = 0;
  virtual Output hear(const PreVoteMessage& message) = 0;
  virtual bool hears_of_snapshots() const = 0;
  virtual bool takes_snapshots() const = 0;
  virtual bool executes_once() const = 0;
  virtual bool answers_reads() const = 0;
  virtual bool hears_read_messages() const = 0;
  virtual bool hears_pre_votes() const = 0;
  virtual const Figure2& state() const = 0;
  virtual std::unique_ptr<Stranger> clone() const = 0;
};

/// Makes a stranger from its setup and from what its disk holds.
using MakeStranger = std::unique_ptr<Stranger> (*)(const Setup&, const Saved&);

template <OwnNode T>
class StrangerOf final : public Stranger {
 public:
  StrangerOf(const Setup& setup, const Saved& saved) : node_(setup, saved) {}
  Output step(const Figure2Input& input) override { return node_.step(input); }
  Output snapshot_taken(const Snapshot& snapshot) override {
    if constexpr (HearsOfSnapshots<T>) return node_.snapshot_taken(snapshot);
    return {};
  }
  Output snapshot_arrived(ServerId from, Term term, const Snapshot& snapshot) override {
    if constexpr (TakesSnapshots<T>) return node_.snapshot_arrived(from, term, snapshot);
    return {};
  }
  std::string execute(const SessionCommand& said, KeyValueStore& store) override {
    if constexpr (ExecutesOnce<T>) return node_.execute(said, store);
    return {};
  }
  Output read(Ticket ticket) override {
    if constexpr (AnswersReads<T>) return node_.read(ticket);
    return {};
  }
  Output hear(const ReadMessage& message) override {
    if constexpr (HearsReadMessages<T>) return node_.hear(message);
    return {};
  }
  Output hear(const PreVoteMessage& message) override {
    if constexpr (HearsPreVotes<T>) return node_.hear(message);
    return {};
  }
  bool hears_of_snapshots() const override { return HearsOfSnapshots<T>; }
  bool takes_snapshots() const override { return TakesSnapshots<T>; }
  bool executes_once() const override { return ExecutesOnce<T>; }
  bool answers_reads() const override { return AnswersReads<T>; }
  bool hears_read_messages() const override { return HearsReadMessages<T>; }
  bool hears_pre_votes() const override { return HearsPreVotes<T>; }
  const Figure2& state() const override { return node_.state(); }
  std::unique_ptr<Stranger> clone() const override { return std::make_unique<StrangerOf>(*this); }

 private:
  T node_;
};

template <OwnNode T>
std::unique_ptr<Stranger> make_stranger(const Setup& setup, const Saved& saved) {
  return std::make_unique<StrangerOf<T>>(setup, saved);
}

}  // namespace raft
