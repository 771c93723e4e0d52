#pragma once
/// @file
/// What is asked of a running cluster about its members, and which configuration comes of it.
/// Whether and when that is in force, the leader's node decides (membership/membership.h).
///
/// Whoever is added begins as a learner, also if it is to decide: it cannot start before it was
/// added, and a voter that does not run only makes majorities harder to reach. The leader gives it
/// its vote when it has caught up.

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "raft/coordination/change_queue.h"
#include "raft/membership/configuration.h"
#include "raft/node/input.h"
#include "raftd/member/address_book.h"
#include "raftd/store/error.h"

namespace raft::member {

struct MemberChange {
  enum class Kind : std::uint8_t {
    add,      ///< `member` is new: its id, its addresses, whether it stays a learner
    remove,   ///< the member with this id
    update,   ///< it is reached at these peer_urls
    promote,  ///< it gets a vote
    start,    ///< it starts for the first time: its name, its client_urls, its first_start
  };
  friend constexpr Kind last_of(Kind) { return Kind::start; }

  Kind kind = Kind::add;
  AddressBook::Entry member = {};

  static auto parts(auto& self) { return std::tie(self.kind, self.member.id, self.member); }
};

std::string encoded(const MemberChange& change);
/// The inverse; nothing if the bytes are no change.
std::optional<MemberChange> member_change_in(std::string_view bytes);

/// What the leader's node is to be asked for, or why that makes no sense.
/// @param max_slots  a new member gets one of the first so many slots
std::expected<Reconfigure, store::Error> reconfiguration(const Configuration& now,
                                                         const MemberChange& change,
                                                         unsigned max_slots = ServerId::highest);
/// Whether it is so already.
bool is_made(const MemberChange& change, const Configuration& now);
/// The first learner that is to have a vote and is ready for it gets it; none, if there is none.
std::optional<Reconfigure> next_vote(const Configuration& now,
                                     const std::function<bool(ServerId)>& ready);

using coordination::was_removed;

/// An id that nobody has had.
/// @param drawn  any number. Somebody who was added by a leader that could not finish it may have
///               got an id too, and must not share it
std::uint64_t next_id(const Roster& roster, std::uint32_t drawn);

}  // namespace raft::member
