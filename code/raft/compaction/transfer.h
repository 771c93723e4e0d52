#pragma once
/// @file
/// A snapshot on its way to one follower. It is much larger than a message, so it goes in pieces:
/// a few are under way at a time, and the follower says up to where it has the state. What is lost
/// is sent again after a timeout. Paper section 7 and Figure 13.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <tuple>

#include "raft/compaction/retransmit_timer.h"
#include "raft/core/vocabulary.h"

namespace raft {

/// What a leader knows of it. A regular value.
class Transfer {
 public:
  static constexpr std::uint64_t most_under_way = 8;  ///< pieces
  static constexpr std::uint32_t most_silent = 10;    ///< heartbeats without an answer

  Transfer(ServerId to, std::uint64_t size) : to_(to), size_(size) {}

  ServerId to() const { return to_; }
  /// How many bytes the follower has acknowledged.
  std::uint64_t acknowledged() const { return kept_; }
  /// Whether the last chunk has been sent.
  bool all_sent() const { return all_sent_; }

  // [window]
  /// Where the next piece of at most so many bytes begins; none, if enough are under way. An empty
  /// state has one piece, too.
  std::optional<std::uint64_t> next_piece(std::uint64_t bytes) {
    if (all_sent_ || next_ >= kept_ + most_under_way * bytes) return std::nullopt;
    const std::uint64_t offset = next_;
    next_ += std::min(bytes, size_ - offset);
    all_sent_ = next_ == size_;
    if (offset >= furthest_) timer_.sent_once(furthest_ = next_);
    return offset;
  }

  /// The follower has the state up to here. That may be less than it had: it has started again.
  void heard(std::uint64_t kept) {
    follower_replied();
    if (kept > size_) return;
    timer_.acknowledged(kept, kept > kept_);
    if (kept < kept_) go_on_from(kept);
    kept_ = kept;
    if (next_ < kept_) go_on_from(kept_);
  }

  /// The follower has replied to some message, so it is running.
  void follower_replied() { silent_ = 0; }

  /// Call once per heartbeat. After a timeout, all unacknowledged chunks are sent again.
  void heartbeat() {
    ++silent_;
    if (timer_.expired()) go_on_from(kept_);
  }

  /// The follower has not been heard for a long time.
  bool given_up() const { return silent_ > most_silent + 1; }
  // [window]-end

  auto fields() const {
    return std::tie(to_, size_, kept_, next_, furthest_, all_sent_, silent_, timer_);
  }
  friend bool operator==(const Transfer&, const Transfer&) = default;

 private:
  void go_on_from(std::uint64_t offset) {
    next_ = offset;
    all_sent_ = false;
  }

  ServerId to_;
  std::uint64_t size_;          // of the state, in bytes
  std::uint64_t kept_ = 0;      // by the follower, in bytes
  std::uint64_t next_ = 0;      // what is sent next, in bytes
  std::uint64_t furthest_ = 0;  // the bytes before this have been sent at least once
  bool all_sent_ = false;
  std::uint32_t silent_ = 0;  // heartbeats since the last reply
  RetransmitTimer timer_;
};

}  // namespace raft
