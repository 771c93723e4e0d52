#include "raftd/member/cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace raft::member {

Cluster::Cluster(Core& core) : core_(core), logged_(core.settings.book) {
  AddressBook::Entry me = *logged_.find(core.settings.me);
  me.client_urls = core.settings.client_urls;
  me.http_url = core.settings.http_url;
  logged_.put(std::move(me));
  follow_configuration();
  rebuild_book();
}

bool Cluster::update() {
  const bool in_sync = core_.raft.leader() && core_.raft.log().last().term == core_.raft.term();
  const LogIndex committed = core_.raft.committed_configuration_index();
  if (follow_configuration() || in_sync != in_sync_ || committed != committed_index_) {
    in_sync_ = in_sync;
    if (std::exchange(committed_index_, committed) != committed) committed_at_ = core_.ticks;
    if (in_sync) reported_.clear();
    rebuild_book();
  }
  removed_ = removed_ || was_removed(core_.settings.me, core_.id);
  const auto leader = core_.raft.leader();
  if (!leader || core_.raft.term() == leader_term_) return false;
  leader_term_ = core_.raft.term();
  ++leader_changes_;
  const AddressBook::Entry* const known = book_.find(*leader);
  core_.log(
      LogLevel::info,
      fmt::format("elected leader {} in term {}{}", known != nullptr ? known->name : "(new member)",
                  leader_term_.value, core_.raft.leads() ? " (this member)" : ""));
  return true;
}

// A new member replays configurations from before it joined. It keeps the addresses that it was
// given until it reaches the entry that added it. Returns whether the configuration has changed.
bool Cluster::follow_configuration() {
  const Configuration& latest = core_.raft.configuration();
  const MemberId holder = latest.roster.holder(core_.settings.me);
  if (holder.value != core_.id || latest == configuration_) return false;
  configuration_ = latest;
  if (Tracer* const tracer = core_.raft.tracer()) {
    tracer->add(trace::MembersChanged{core_.raft.configuration_index(), configuration_});
  }
  // rule: forget-overwritten-members
  logged_.retain(configuration_.roster);
  logged_.follow(configuration_.roster, core_.raft.peers().with(core_.settings.me));
  return true;
}

void Cluster::rebuild_book() {
  const Roster& committed = core_.raft.committed_configuration().roster;
  book_ = logged_;
  for (const EntriesBySlot* const source : {&reported_, &introduced_}) {
    for (const auto& [slot, peer] : *source) {
      if (const AddressBook::Entry* const logged = logged_.find(peer.id)) {
        AddressBook::Entry entry = *logged;
        if (source == &introduced_) {
          entry.client_urls = peer.client_urls;
          entry.http_url = peer.http_url;
        }
        book_.put(std::move(entry));
      } else if (peer.id > committed.holder(slot).value) {
        book_.put(peer);
      }
    }
  }
  core_.out.peers_changed = true;
}

// This is long enough for the leader to tell a running member that its removal is committed. One
// that misses it asks, and gets the reply on its own connection.
std::uint64_t Cluster::removal_notice_ticks() const {
  return core_.settings.raft.timing.election_timeout_max;
}

// The leader cannot correct a wrong address in this log unless it receives this member's replies.
std::vector<std::string> Cluster::urls_of(const AddressBook::Entry& peer) const {
  const bool notified = core_.ticks >= committed_at_ + removal_notice_ticks();
  if (notified && was_removed(peer.seat, peer.id)) return {};
  std::vector<std::string> urls = peer.peer_urls;
  const auto add = [&](const AddressBook::Entry& other) {
    if (other.id != peer.id) return;
    for (const std::string& url : other.peer_urls) {
      if (std::ranges::count(urls, url) == 0) urls.push_back(url);
    }
  };
  for (const Roster::Place& place : core_.raft.committed_configuration().roster.places()) {
    if (place.seat == peer.seat) add(entry_of(place));
  }
  if (in_sync_) return urls;
  for (const EntriesBySlot* const source : {&introduced_, &reported_}) {
    const auto found = source->find(peer.seat);
    // rule: try-announced-urls
    if (found != source->end()) add(found->second);
  }
  return urls;
}

bool Cluster::settled() const {
  return core_.raft.applied_index() >= core_.raft.configuration_index() &&
         !configuration_.joint() && configuration_ == core_.raft.configuration();
}

bool Cluster::was_removed(ServerId slot, std::uint64_t id) const {
  // NOLINTNEXTLINE(clang-analyzer-deadcode.DeadStores): it is read when the rule is deleted
  const Configuration* known = &core_.raft.configuration();
  // rule: removal-is-committed
  known = &core_.raft.committed_configuration();
  return member::was_removed(slot, {id}, *known);
}

void Cluster::tick() {
  if (core_.ticks == committed_at_ + removal_notice_ticks()) core_.out.peers_changed = true;
  leaderless_ticks_ = core_.raft.leader() ? 0 : leaderless_ticks_ + 1;
  ticks_out_of_sync_ = in_sync_ ? 0 : ticks_out_of_sync_ + 1;
  const std::uint64_t interval = std::uint64_t{2} * core_.settings.raft.timing.election_timeout_max;
  if (leaderless_ticks_ == interval) {
    // This member cannot tell a stopped peer from a one-way link or a slow disk.
    const unsigned voters = configuration_.voters.size();
    const std::string situation =
        configuration_.voters.contains(core_.settings.me)
            ? fmt::format("an election needs {} of the {} voting members", voters / 2 + 1, voters)
            : "this member has no vote, and no leader has contacted it";
    core_.log(LogLevel::warning,
              fmt::format("no leader: {}. Check that the voters are running, and look for "
                          "connection and disk warnings in each one's log",
                          situation));
  }
  if (ticks_out_of_sync_ == 0 || ticks_out_of_sync_ % interval != 0) return;
  // This member may have been removed while it was down, or the leader may have moved.
  broadcast(MembershipQuery{core_.settings.me.value});
}

bool Cluster::is_other_slot(ServerId slot) const {
  return slot.value >= 1 && slot.value <= ServerId::highest && slot != core_.settings.me;
}

// A peer whose entry has not reached this log yet may still need this member's vote.
void Cluster::introduce(const AddressBook::Entry& peer) {
  if (!is_other_slot(peer.seat) || peer.id < introduced_[peer.seat].id) return;
  introduced_[peer.seat] = peer;
  rebuild_book();
}

void Cluster::receive(std::uint64_t from, const MembershipQuery& query) {
  if (query.slot < 1 || query.slot > ServerId::highest) return;
  if (was_removed({static_cast<std::uint8_t>(query.slot)}, from)) {
    return core_.send(from, MembershipNews{.removed = true});
  }
  const Configuration& committed = core_.raft.committed_configuration();
  Roster members;
  for (const Roster::Place& place : committed.roster.places()) {
    if (committed.everyone().contains(place.seat)) members.give(place);
  }
  core_.send(from, MembershipNews{.roster = encode(members)});
}

// The leader may have joined while this member was down. Its certificate is accepted only once a
// known member has supplied its address.
void Cluster::receive(const MembershipNews& news) {
  removed_ = removed_ || news.removed;
  const auto roster = decode_roster(news.roster);
  if (!roster || in_sync_) return;
  const auto committed = core_.raft.committed_configuration().roster.places();
  const auto latest = core_.raft.configuration().roster.places();
  for (const Roster::Place& place : roster->places()) {
    // A peer that is no further than this member must not undo the report of one that is.
    if (std::ranges::count(committed, place) + std::ranges::count(latest, place) > 0) continue;
    if (is_other_slot(place.seat)) reported_[place.seat] = entry_of(place);
  }
  rebuild_book();
}

void Cluster::broadcast(const PeerMessage& message) {
  for (const AddressBook::Entry& peer : book_.members()) {
    if (peer.id != core_.id) core_.send(peer.id, message);
  }
}

}  // namespace raft::member
