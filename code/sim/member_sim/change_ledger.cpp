#include "sim/member_sim/change_ledger.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>

namespace raft::member_sim {

using ChangeKind = member::MemberChange::Kind;

ChangeLedger::Key ChangeLedger::key_of(const member::MemberChange& change) {
  const bool has_url = change.kind == ChangeKind::add || change.kind == ChangeKind::update;
  return {change.kind, change.kind == ChangeKind::add ? 0 : change.member.id,
          has_url ? change.member.peer_urls.at(0) : ""};
}

void ChangeLedger::acknowledged(const member::MemberChange& change, Millis now) {
  const Key key = key_of(change);
  if (!records_[key].committed) fail(key, now, "was acknowledged, but has not committed");
}

void ChangeLedger::rejected(const member::MemberChange& change, store::Error error, Millis now) {
  // If another client removes the member right after the change, the sender may see only the
  // removal. Nothing is left of the change then.
  const bool superseded = error == store::Error::member_not_found &&
                          change.kind != ChangeKind::remove &&
                          records_[{ChangeKind::remove, change.member.id, ""}].committed;
  if (superseded) return;
  --records_[key_of(change)].unrejected;
  check(key_of(change), now);
}

void ChangeLedger::committed(const Configuration& before, const Configuration& after, Millis now) {
  for (const Roster::Place& place : after.roster.places()) {
    const member::AddressBook::Entry entry = member::entry_of(place);
    const auto record = [&](ChangeKind kind) {
      const Key key = key_of({kind, entry});
      records_[key].committed = true;
      check(key, now);
    };
    const bool is_member = after.everyone().contains(place.seat);
    if (!before.everyone().contains(place.seat)) {
      if (is_member) record(ChangeKind::add);
      continue;
    }
    if (!is_member) record(ChangeKind::remove);
    const auto old = std::ranges::find(before.roster.places(), place.seat, &Roster::Place::seat);
    if (member::entry_of(*old).peer_urls != entry.peer_urls) record(ChangeKind::update);
    if (before.learners.contains(place.seat) && after.voters.contains(place.seat)) {
      if (!entry.stays_learner) requested({ChangeKind::promote, entry});
      record(ChangeKind::promote);
    }
  }
}

void ChangeLedger::check(const Key& key, Millis now) {
  const Record& record = records_[key];
  if (record.committed && record.unrejected == 0) {
    fail(key, now, "has committed, although it was rejected or never requested");
  }
}

void ChangeLedger::fail(const Key& key, Millis now, const char* why) {
  constexpr std::array nouns{"addition", "removal", "address change", "promotion", "start"};
  const auto& [kind, id, url] = key;
  report_.fail(now, Guarantee::membership_results,
               fmt::format("The {} of {} {}.", nouns.at(static_cast<std::size_t>(kind)),
                           id == 0 ? url : fmt::format("member {:x}", id), why));
}

}  // namespace raft::member_sim
