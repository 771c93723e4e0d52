#pragma once
/// @file
/// What clients want to read, until it can be read. All that has come by the time of a step is one
/// question to the node; its answer is up to where the log must be executed first.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/state_machine.h"
#include "raft/core/vocabulary.h"
#include "raft/node/effects.h"
#include "raft/node/input.h"
#include "raft/server/outputs.h"

namespace raft {

/// Reads that have no index yet, and reads that wait for theirs. A regular value.
class ReadRequests {
 public:
  void add(Ticket ticket, std::string question, ReadPolicy policy) {
    gathered_[static_cast<std::size_t>(policy)].push_back({ticket, std::move(question)});
  }

  /// One question for each policy of which there are reads; each has the ticket of its first.
  std::vector<Read> ask() {
    std::vector<Read> questions;
    for (std::size_t policy = 0; policy < gathered_.size(); ++policy) {
      if (gathered_[policy].empty()) continue;
      std::vector<Request> reads = std::exchange(gathered_[policy], {});
      questions.push_back({static_cast<ReadPolicy>(policy), reads.front().ticket});
      asked_.emplace(reads.front().ticket.number, std::move(reads));
    }
    return questions;
  }

  /// The node has answered a question. False if it was none of these.
  bool answered(const Answered& answered) {
    auto reads = asked_.extract(answered.ticket.number);
    if (reads.empty()) return false;
    if (const auto* at = std::get_if<ReadAt>(&answered.answer)) {
      waiting_.emplace(at->index, std::move(reads.mapped()));
    } else if (const auto* refused = std::get_if<Refused>(&answered.answer)) {
      for (const Request& read : reads.mapped()) refused_.push_back({read.ticket, *refused});
    }
    return true;
  }

  /// The machine has executed the log up to `executed`: appends the replies that can be given.
  template <ReadableMachine Machine>
  void reply(LogIndex executed, const Machine& machine, std::vector<Reply>& replies) {
    std::ranges::move(std::exchange(refused_, {}), std::back_inserter(replies));
    const auto end = waiting_.upper_bound(executed);
    for (auto one = waiting_.begin(); one != end; ++one) {
      for (const Request& read : one->second) {
        replies.push_back({read.ticket, Executed{machine.get(read.question)}});
      }
    }
    waiting_.erase(waiting_.begin(), end);
  }

  /// The reads that have their index. The others are part of the node's state.
  auto fields() const { return std::tie(waiting_); }

 private:
  struct Request {
    Ticket ticket;
    std::string question;
    auto fields() const { return std::tie(ticket.number); }
  };
  std::array<std::vector<Request>, 3> gathered_;           // by policy
  std::map<std::uint64_t, std::vector<Request>> asked_;    // by the ticket of the question
  std::multimap<LogIndex, std::vector<Request>> waiting_;  // by the index that they need
  std::vector<Reply> refused_;
};

}  // namespace raft
