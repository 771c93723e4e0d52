#include "raftd/member/member_change.h"

#include <algorithm>

#include "raftd/store/fields_as_bytes.h"

namespace raft::member {
namespace {

using Kind = MemberChange::Kind;
using store::Error;

std::optional<AddressBook::Entry> member_of(const Configuration& now, std::uint64_t id) {
  for (const Roster::Place& place : now.roster.places()) {
    if (place.member.value == id && now.everyone().contains(place.seat)) return entry_of(place);
  }
  return std::nullopt;
}

bool address_taken(const Configuration& now, const AddressBook::Entry& by) {
  return std::ranges::any_of(now.roster.places(), [&](const Roster::Place& place) {
    if (place.member.value == by.id || !now.everyone().contains(place.seat)) return false;
    const AddressBook::Entry other = entry_of(place);
    return std::ranges::any_of(other.peer_urls, [&](const std::string& url) {
      return std::ranges::count(by.peer_urls, url) > 0;
    });
  });
}

// The one that has been empty for longest: whoever left it last may still have to hear so.
std::optional<ServerId> free_seat(const Configuration& now, unsigned max_slots) {
  const ServerSet free = ServerSet::first(max_slots) - now.everyone();
  if (free.empty()) return std::nullopt;
  return std::ranges::min(free, {}, [&](ServerId seat) { return now.roster.holder(seat); });
}

}  // namespace

std::string encoded(const MemberChange& change) {
  std::string bytes;
  store::FieldWriter(bytes).add(change);
  return bytes;
}

std::optional<MemberChange> member_change_in(std::string_view bytes) {
  store::FieldReader reader(bytes);
  MemberChange change;
  reader.take(change);
  return reader.at_end() ? std::optional(std::move(change)) : std::nullopt;
}

std::expected<Reconfigure, Error> reconfiguration(const Configuration& now,
                                                  const MemberChange& change, unsigned max_slots) {
  const AddressBook::Entry& wanted = change.member;
  Reconfigure next{.voters = now.voters, .learners = now.learners};
  std::optional<AddressBook::Entry> member = member_of(now, wanted.id);
  if (!member && change.kind != Kind::add) return std::unexpected(Error::member_not_found);
  if (address_taken(now, wanted)) return std::unexpected(Error::peer_url_exists);
  if (change.kind == Kind::add) {
    const auto seat = free_seat(now, max_slots);
    if (member || !seat) return std::unexpected(Error::member_exists);
    member = wanted;
    member->seat = *seat;
    next.learners.add(*seat);
    next.newcomers.give(place_of(*member));
    return next;
  }
  switch (change.kind) {
    case Kind::add:
      break;
    case Kind::remove:
      next.voters.remove(member->seat);
      next.learners.remove(member->seat);
      if (next.voters.empty()) return std::unexpected(Error::not_enough_started_members);
      break;
    case Kind::promote:
      if (now.voters.contains(member->seat)) return std::unexpected(Error::member_not_learner);
      next.voters.add(member->seat);
      next.learners.remove(member->seat);
      break;
    case Kind::update:
      member->peer_urls = wanted.peer_urls;
      next.newcomers.give(place_of(*member));
      break;
    case Kind::start:
      if (!member->name.empty() && member->first_start != wanted.first_start) {
        // rule: one-start-per-member
        return std::unexpected(Error::member_exists);
      }
      member->name = wanted.name;
      member->client_urls = wanted.client_urls;
      member->first_start = wanted.first_start;
      next.newcomers.give(place_of(*member));
      break;
  }
  return next;
}

bool is_made(const MemberChange& change, const Configuration& now) {
  const auto member = member_of(now, change.member.id);
  if (!member) return change.kind == Kind::remove;
  switch (change.kind) {
    case Kind::add:
      return true;
    case Kind::remove:
      return false;
    case Kind::promote:
      return now.voters.contains(member->seat);
    case Kind::update:
      return member->peer_urls == change.member.peer_urls;
    case Kind::start:
      return member->first_start == change.member.first_start;
  }
  return false;
}

std::optional<Reconfigure> next_vote(const Configuration& now,
                                     const std::function<bool(ServerId)>& ready) {
  for (const Roster::Place& place : now.roster.places()) {
    if (!now.learners.contains(place.seat) || entry_of(place).stays_learner) continue;
    if (!ready(place.seat)) continue;
    return Reconfigure{.voters = now.voters.with(place.seat),
                       .learners = now.learners.without(place.seat)};
  }
  return std::nullopt;
}

std::uint64_t next_id(const Roster& roster, std::uint32_t drawn) {
  std::uint64_t highest = 0;
  for (const Roster::Place& place : roster.places()) {
    highest = std::max(highest, place.member.value);
  }
  return highest + 1 + drawn;
}

}  // namespace raft::member
