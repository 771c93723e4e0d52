#pragma once
/// @file
/// A leader that was cut off does not know that there is another. So it asks the others whether
/// they still follow it; when a majority has said so since a read came, nobody else can have
/// committed anything before that. Dissertation section 6.4, third step.

#include <algorithm>
#include <cstdint>
#include <tuple>

#include "raft/clients/reads.h"

namespace raft {

/// A leader makes sure that it leads before it answers a read. One round of questions is under way
/// at a time and serves all reads that came before it began.
struct VerifyBeforeRead {
  using builds_on = After<Reads>;
  using hears = Events<Settling, Tick, TicksMissed, HeartbeatTimeout, Elected,
                       Current<VerifyLeader>, Current<VerifyLeaderReply>>;
  using objects_to = Questions<AnswerRead>;
  using speaks = Messages<VerifyLeader, VerifyLeaderReply>;

  explicit VerifyBeforeRead(const Setup&) {}

  std::uint64_t round = 0;
  std::uint64_t covered = 0;   ///< the last read that had come when the round began
  std::uint64_t verified = 0;  ///< the same of the last round that a majority has answered
  ServerSet confirmed;         ///< who has answered this round
  std::uint32_t round_ticks = 0;

  bool asks() const { return covered != verified; }

  // [verify]
  bool allows(const AnswerRead& question, const auto&) const {
    return question.read.policy == ReadPolicy::lease || question.read.number <= verified;
  }

  void on(const Settling&, auto& node) {
    if (!node.leads() || asks()) return;
    if (node.waiting.empty() || node.waiting.back().number <= verified) return;
    ++round;
    covered = node.last_number;
    round_ticks = 0;
    confirmed = {node.me};
    ask(node);
    end_round_if_enough(node);
  }

  void ask(auto& node) {
    for (const ServerId peer : node.peers - confirmed) node.send(peer, VerifyLeader{round});
  }

  void on(const Current<VerifyLeaderReply>& reply, auto& node) {
    if (!node.leads() || !asks() || reply.message.round != round) return;
    confirmed.add(reply.from);
    end_round_if_enough(node);
  }

  void end_round_if_enough(auto& node) {
    if (!node.agreed(Decision{confirmed})) return;
    verified = covered;
    node.tell(LeaderVerified{verified, round_ticks});
  }
  // [verify]-end

  // [confirm]
  void on(const Current<VerifyLeader>& request, auto& node) {
    if (node.leads()) return;
    node.obey(request.from, node);
    node.send(request.from, VerifyLeaderReply{request.message.round});
  }
  // [confirm]-end

  void on(const Tick&, auto&) {
    if (asks()) add_ticks(1);
  }
  void on(const TicksMissed& missed, auto&) {
    if (asks()) add_ticks(missed.count);
  }
  void add_ticks(std::uint32_t count) { round_ticks += std::min(count, UINT32_MAX - round_ticks); }

  // What was asked or answered may be lost.
  void on(const HeartbeatTimeout&, auto& node) {
    if (!node.leads() || !asks()) return;
    ask(node);
    end_round_if_enough(node);  // the configuration may have shrunk since the last reply
  }

  // The round of an earlier reign is nobody's business any more.
  void on(const Elected&, auto&) { covered = verified; }

  auto fields() const { return std::tie(round, covered, verified, confirmed, round_ticks); }
  friend bool operator==(const VerifyBeforeRead&, const VerifyBeforeRead&) = default;
};

}  // namespace raft
