#pragma once
/// @file
/// What a server tells a peer about all members' directories, ahead of its messages.

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "raft/coordination/incarnations.h"
#include "raft/coordination/starts.h"
#include "raft/core/vocabulary.h"

namespace raft::coordination {

/// The oldest version of the peer protocol that has announcements. They are only numbers there.
inline constexpr std::uint32_t numbers_version = 2;
/// The version in which they have all their fields.
inline constexpr std::uint32_t starts_version = 3;

/// A term, and the last entry that a server has acknowledged in it. The server stores both before
/// it sends them, so its term and last index can never compare below this again.
struct Acknowledged {
  Term term = {};
  LogIndex index = {};

  friend auto operator<=>(const Acknowledged&, const Acknowledged&) = default;
};

/// For each slot, an ID up to which its members have been removed.
using Removals = std::map<ServerId, std::uint64_t>;

/// It stays true, however late it arrives.
struct Announcement {
  /// How much of what the sender says about itself the receiver may store.
  enum class Stage : std::uint8_t {
    unfounded,    ///< Nothing. The sender does not know yet that its cluster has formed.
    provisional,  ///< Nothing. The directory has not taken part in the cluster yet.
    established,  ///< Its number, and its starts before this one.
    active,       ///< This start too.
  };

  Stage stage = Stage::unfounded;
  Incarnations numbers = {};
  /// The sender's, including this one. Nothing in numbers_version.
  std::optional<StartHistory> own_starts = {};
  PeerStarts peer_starts = {};
  /// While it is unfounded: the founders that it has met.
  Incarnations founders_met = {};
  Removals removals = {};
  /// The most that the receiver has acknowledged to the sender.
  Acknowledged acknowledged = {};
  /// The most that the sender has acknowledged to any peer, or stored as the leader.
  Acknowledged progress = {};

  friend bool operator==(const Announcement&, const Announcement&) = default;
};

/// docs/formats.md has the layout of each version.
std::string encode(const Announcement& announcement, std::uint32_t version);
/// Accepts any bytes, and returns nothing if they are malformed.
std::optional<Announcement> decode_announcement(std::string_view bytes, std::uint32_t version);

}  // namespace raft::coordination
