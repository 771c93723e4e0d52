#pragma once
/// @file
/// Admission control: what the calls of all clients may hold of a member's memory, and how much of
/// that one connection may have.

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>

namespace raft::service {

/// How often a request or an answer is in memory on its way, the original included.
inline constexpr std::size_t copies_of_a_message = 3;

/// Not for use from two threads at once. Each function is O(log connections).
class Admission {
 public:
  /// Of all connections together.
  static constexpr std::size_t most_bytes = std::size_t{512} << 20;
  /// A connection may have this much whatever the others hold: enough for a few small calls.
  static constexpr std::size_t always_granted = 64 << 10;
  /// Growth by at least this much in one step is a large message. Large messages have a budget of
  /// their own, so that they neither wait for small calls nor crowd them out.
  static constexpr std::size_t large_step = 32 << 20;
  static constexpr std::size_t large_budget = std::size_t{2} << 30;
  /// While the large budget is unused, one message may exceed it: up to 2 GiB, with its copies.
  static constexpr std::size_t largest_step = copies_of_a_message * large_budget + large_step;

  /// What one call holds, in bytes.
  struct Holding {
    std::size_t shared = 0;  ///< of `most_bytes`
    std::size_t large = 0;   ///< of `large_budget`
  };

  /// Changes what a call holds to `bytes`. Shrinking always succeeds; a refusal changes nothing.
  bool resize(const std::string& connection, Holding& holding, std::size_t bytes) {
    const std::size_t held = holding.shared + holding.large;
    if (bytes <= held) {
      const std::size_t large = std::min(holding.large, held - bytes);
      holding.large -= large;
      large_total_ -= large;
      if (bytes < holding.shared) give_back(connection, holding.shared - bytes);
      holding.shared = bytes - holding.large;
      return true;
    }
    const std::size_t step = bytes - held;
    const std::size_t limit = large_total_ == 0 ? largest_step : large_budget;
    if (step >= large_step && large_total_ + step <= limit) {
      holding.large += step;
      large_total_ += step;
      return true;
    }
    if (!take(connection, step)) return false;
    holding.shared += step;
    return true;
  }

  /// No connection gets more than it leaves to the others. If it is refused, nothing has changed.
  bool take(const std::string& connection, std::size_t bytes) {
    const auto found = held_.find(connection);
    const std::size_t then = bytes + (found == held_.end() ? 0 : found->second);
    if (then > always_granted && total_ + bytes + then > most_bytes) return false;
    held_[connection] = then;
    total_ += bytes;
    return true;
  }
  /// @param bytes  no more than it has taken
  void give_back(const std::string& connection, std::size_t bytes) {
    total_ -= bytes;
    if ((held_[connection] -= bytes) == 0) held_.erase(connection);
  }

 private:
  std::size_t total_ = 0;
  std::size_t large_total_ = 0;
  std::map<std::string, std::size_t> held_;
};

}  // namespace raft::service
