#pragma once
/// @file
/// Chapter 9: reads that cost no entry in the log. A read that is answered from the state machine
/// of one server may be old: the server may not lead any more and not know it. So each read gets an
/// index first, up to where a server must have executed the log before it answers. Dissertation
/// section 6.4.
///
/// The part takes reads, and asks the leader for the index if this server does not lead. When a
/// leader may give it is decided by CommitBeforeRead, VerifyBeforeRead and LeaderLease, each in a
/// file of its own, so that each can be left out and missed.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <tuple>
#include <vector>

#include "raft/clients/read_request.h"
#include "raft/core/log.h"
#include "raft/core/random.h"
#include "raft/election/election.h"
#include "raft/node/events.h"
#include "raft/node/input.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "raft/replication/replication.h"

namespace raft {

/// A read that has not been released yet.
struct WaitingRead {
  std::uint64_t number;  ///< ascending on this server
  ReadPolicy policy;
  ServerId asker;      ///< this server, or a follower for a batch of its own
  std::uint64_t name;  ///< the number of the ticket, or of the batch
  /// The leader's commit index when the read arrived, if that entry has the leader's term.
  std::optional<LogIndex> index = {};

  auto fields() const {
    return std::make_tuple(number, static_cast<int>(policy), asker, name, index);
  }
  friend bool operator==(const WaitingRead&, const WaitingRead&) = default;
};

/// May I, the leader, give this read its index now?
struct AnswerRead {
  const WaitingRead& read;
};

/// This leader has led since the read with this number came, or longer.
struct LeaderVerified {
  std::uint64_t up_to;
  std::uint32_t ticks;  ///< since it asked
};

/// The part of chapter 9.
struct Reads {
  using builds_on = After<Election, Replication>;
  using hears = Events<Read, Tick, Current<ReadIndex>, Current<ReadIndexReply>, Committed,
                       LeaderVerified, BecameCandidate, SteppedDown>;
  using speaks = Messages<ReadIndex, ReadIndexReply>;

  // A server that starts again must not take an answer to its former self for its own; so its
  // numbers begin anywhere.
  explicit Reads(const Setup& setup) : last_number(stirred(setup.seed) >> 16) {}

  std::vector<WaitingRead> waiting;  ///< in the order in which they came
  std::uint64_t last_number;
  std::uint64_t asked = 0;  ///< a follower has asked for its reads up to this one; 0: for none
  std::uint32_t ticks = 0;  ///< since then

  // [take]
  void on(const Read& read, auto& node) {
    const auto answer = [&](const Answer& said) {
      node.effects().answers.push_back({read.ticket, said});
    };
    if (read.policy == ReadPolicy::local) return answer(ReadAt{node.last_applied});
    const bool can =
        read.policy == ReadPolicy::lease ? node.leads() : node.known_leader().has_value();
    if (!can) return answer(Refused{Refusal::not_leader, node.known_leader()});
    waiting.push_back({++last_number, read.policy, node.me, read.ticket.number, index_now(node)});
    node.leads() ? serve(node) : ask_leader(node);
  }

  // A read need not wait for entries that are committed after it arrived.
  static std::optional<LogIndex> index_now(const auto& node) {
    const bool current = node.log.holds({node.term_and_vote.current_term, node.commit_index});
    return node.leads() && current ? std::optional(node.commit_index) : std::nullopt;
  }
  // [take]-end

  // [serve]
  [[gnu::noinline]] void serve(auto& node) {
    std::erase_if(waiting, [&](const WaitingRead& read) {
      const bool now = node.agreed(AnswerRead{read});
      if (now) answer(read, read.index.value_or(node.commit_index), node);
      return now;
    });
  }

  static void answer(const WaitingRead& read, LogIndex index, auto& node) {
    if (read.asker == node.me) {
      node.effects().answers.push_back({{read.name}, ReadAt{index}});
    } else {
      node.send(read.asker, ReadIndexReply{read.name, index});
    }
  }

  void on(const Committed&, auto& node) {
    if (node.leads() && !waiting.empty()) serve(node);
  }
  void on(const LeaderVerified&, auto& node) { serve(node); }
  // [serve]-end

  // [follower]
  // One question is under way at a time; what comes meanwhile is asked for with the next.
  void ask_leader(auto& node) {
    if (asked != 0 || waiting.empty()) return;
    asked = last_number;
    send_question(node);
  }

  void send_question(auto& node) {
    ticks = 0;
    if (const auto leader = node.known_leader()) node.send(*leader, ReadIndex{asked});
  }

  void on(const Tick&, auto& node) {
    if (asked != 0 && ++ticks >= node.heartbeat_timer.interval()) send_question(node);
  }

  void on(const Current<ReadIndex>& request, auto& node) {
    if (!node.leads()) return;
    const auto& [from, message] = request;
    const auto same = [&](const WaitingRead& read) {
      return read.asker == from && read.name == message.batch;
    };
    if (std::any_of(waiting.begin(), waiting.end(), same)) return;
    std::erase_if(waiting, [&](const WaitingRead& read) { return read.asker == from; });
    waiting.push_back({++last_number, ReadPolicy::verified, from, message.batch, index_now(node)});
    serve(node);
  }

  void on(const Current<ReadIndexReply>& reply, auto& node) {
    if (asked == 0 || reply.message.batch != asked) return;
    std::erase_if(waiting, [&](const WaitingRead& read) {
      const bool covered = read.number <= asked;
      if (covered) answer(read, reply.message.index, node);
      return covered;
    });
    asked = 0;
    ask_leader(node);
  }
  // [follower]-end

  void on(const BecameCandidate&, auto& node) { give_up(node); }
  void on(const SteppedDown&, auto& node) { give_up(node); }

  void give_up(auto& node) {
    for (const WaitingRead& read : waiting) {
      if (read.asker != node.me) continue;
      node.effects().answers.push_back(
          {{read.name}, Refused{Refusal::not_leader, node.known_leader()}});
    }
    waiting.clear();
    asked = 0;
  }

  auto fields() const { return std::tie(waiting, last_number, asked, ticks); }
  friend bool operator==(const Reads&, const Reads&) = default;
};

}  // namespace raft
