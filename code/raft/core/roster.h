#pragma once
/// @file
/// Who sits where. S1 to S64 are seats: sets of them are one word, and pictures have room for them.
/// Members come and go, so a seat may be given again when its holder has left; and then the seat's
/// name alone does not say who has voted, or who holds an entry. A member's number does: what is
/// never given to a second server is that.

#include <algorithm>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/core/vocabulary.h"

namespace raft {

/// One member of the cluster, ever. Nobody else gets its number, also when it is gone, and of two
/// that have held a seat the later has the higher one. 0 is whoever was the first in its seat and
/// was given no number.
struct MemberId {
  std::uint64_t value = 0;

  auto fields() const { return std::tie(value); }
  friend constexpr auto operator<=>(MemberId, MemberId) = default;
};

/// The latest holder of each seat, also of those that are empty now. A regular value; it is empty
/// as long as nobody has a number.
class Roster {
 public:
  struct Place {
    ServerId seat = {};
    MemberId member = {};
    std::string about = {};  ///< its name, its addresses, ...: Raft never looks inside

    auto fields() const { return std::tie(seat, member, about); }
    friend bool operator==(const Place&, const Place&) = default;
  };

  MemberId holder(ServerId seat) const {
    for (const Place& place : places_) {
      if (place.seat == seat) return place.member;
    }
    return {};
  }
  /// The seat has this holder now, whose number is not 0.
  void give(Place given) {
    std::erase_if(places_, [&](const Place& place) { return place.seat == given.seat; });
    const auto later = std::ranges::find_if(places_, [&](auto& p) { return p.seat > given.seat; });
    places_.insert(later, std::move(given));
  }

  /// The holders that have numbers, in the order of their seats.
  std::span<const Place> places() const { return places_; }

  auto fields() const { return std::tie(places_); }
  friend bool operator==(const Roster&, const Roster&) = default;

 private:
  std::vector<Place> places_;
};

/// Of each place the seat (1 byte), the member's number (8), the length of what is said about it
/// (4), and that. Numbers are written lowest byte first.
inline std::string encode(const Roster& roster) {
  std::string bytes;
  const auto add = [&](std::uint64_t number, int size) {
    for (; size > 0; --size, number >>= 8) bytes.push_back(static_cast<char>(number & 0xff));
  };
  for (const auto& [seat, member, about] : roster.places()) {
    add(seat.value, 1);
    add(member.value, 8);
    add(about.size(), 4);
    bytes += about;
  }
  return bytes;
}

/// The inverse of encode; nothing if no roster has these bytes.
inline std::optional<Roster> decode_roster(std::string_view bytes) {
  const std::string_view all = bytes;
  const auto take = [&](std::size_t size) {
    std::uint64_t number = 0;
    for (std::size_t i = size; i-- > 0;) number = number << 8 | static_cast<std::uint8_t>(bytes[i]);
    bytes.remove_prefix(size);
    return number;
  };
  Roster roster;
  while (bytes.size() >= 13) {
    const ServerId seat{static_cast<std::uint8_t>(take(1))};
    const MemberId member{take(8)};
    const std::uint64_t size = take(4);
    if (seat.value < 1 || seat.value > ServerId::highest || size > bytes.size()) return {};
    roster.give({seat, member, std::string(bytes.substr(0, size))});
    bytes.remove_prefix(size);
  }
  return encode(roster) == all ? std::optional(std::move(roster)) : std::nullopt;
}

}  // namespace raft
