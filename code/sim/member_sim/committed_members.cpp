#include "sim/member_sim/committed_members.h"

#include <algorithm>
#include <utility>

namespace raft::member_sim {

CommittedMembers::CommittedMembers(World& world) : world_(world) {
  Configuration founders{.roster = world.cluster.hosts().front().settings.book.roster()};
  for (const Roster::Place& place : founders.roster.places()) founders.voters.add(place.seat);
  adopt(std::move(founders));
}

void CommittedMembers::adopt(Configuration configuration) {
  for (const Roster::Place& place : configuration.roster.places()) {
    const bool is_new = ever_committed_.insert(place.member.value).second;
    if (is_new && configuration_.roster.holder(place.seat) != MemberId{}) {
      world_.count("slots reused");
    }
  }
  configuration_ = std::move(configuration);
}

// The first member to commit an entry is the leader, which still has it in its log.
void CommittedMembers::observe(const Host& host) {
  if (host.member->status().commit_index > commit_index_) {
    const View view = host.member->view();
    for (commit_index_ = std::max(commit_index_, view.log->start());
         commit_index_ < view.commit_index;) {
      commit_index_ = commit_index_.next();
      const Entry& entry = (*view.log)[commit_index_];
      if (entry.kind == EntryKind::configuration) {
        Configuration next = decode_configuration(entry.command).value();
        ledger_.committed(configuration_, next, world_.now());
        adopt(std::move(next));
      }
      const auto doomed = doomed_.extract(commit_index_);
      if (doomed && doomed.mapped() != entry.term) world_.count("membership changes overwritten");
    }
  }
  const auto failure = host.member->failure();
  if (failure && failure->permanent && is_member(host)) {
    world_.fail(Guarantee::membership_results, "{} stopped, although no removal has committed.",
                host.name);
  }
}

void CommittedMembers::expect_overwrite(const View& leader) {
  doomed_[leader.members_since] = leader.log->term_at(leader.members_since);
}

void CommittedMembers::check_address_book(const Host& host) {
  if (world_.health.served_for(host) == Millis(0)) return;
  if (host.member->configuration() != configuration_) return;
  world_.count("address books checked");
  const member::AddressBook& book = host.member->book();
  for (const member::AddressBook::Entry& entry : book.members()) {
    if (ever_committed_.contains(entry.id)) continue;
    return world_.fail(Guarantee::address_books,
                       "{} has caught up, but gives {} to a member that was never added.",
                       host.name, to_string(entry.seat));
  }
  for (const Roster::Place& place : configuration_.roster.places()) {
    if (!configuration_.everyone().contains(place.seat)) continue;
    const member::AddressBook::Entry* const known = book.find(place.seat);
    if (known != nullptr && known->id == place.member.value &&
        known->peer_urls == member::entry_of(place).peer_urls) {
      continue;
    }
    return world_.fail(Guarantee::address_books,
                       "{} has caught up, but has the wrong ID or address for {}.", host.name,
                       to_string(place.seat));
  }
}

}  // namespace raft::member_sim
