#include "raft/coordination/admission.h"

#include <algorithm>
#include <variant>

namespace raft::coordination {
namespace {

std::vector<Incarnations::Member> founders_of(const Configuration& initial) {
  std::vector<Incarnations::Member> founders;
  for (const ServerId slot : initial.voters) {
    founders.push_back({.slot = slot, .id = initial.roster.holder(slot).value});
  }
  return founders;
}

bool is_removed_in(const Removals& removals, Incarnations::Member member) {
  const auto found = removals.find(member.slot);
  return found != removals.end() && member.id <= found->second;
}

void merge_removals(Removals& ours, const Removals& theirs) {
  for (const auto& [slot, id] : theirs) ours[slot] = std::max(ours[slot], id);
}

// A pre-vote promises nothing, so no server comes to depend on it.
bool belongs_to_pre_vote(const Message& message) {
  return message.is<RequestPreVote>() || message.is<RequestPreVoteReply>();
}

Acknowledged acknowledged_in(const Message& message) {
  const auto* const reply = std::get_if<AppendEntriesReply>(&message.body);
  const bool has_entries = reply != nullptr && reply->success;
  return {.term = message.term, .index = has_entries ? reply->match_index : LogIndex{}};
}

// The starts that the sender's directory has stored.
StartHistory recorded_starts(const Announcement& announcement) {
  const StartHistory starts = announcement.own_starts.value_or(StartHistory{});
  return announcement.stage == Announcement::Stage::active ? starts : starts.without_latest();
}

}  // namespace

Admission::Admission(const LocalServer& server, const Log& log, Member self,
                     const Configuration& initial, Settings settings)
    : server_(server),
      self_(self),
      store_(std::move(settings.store)),
      known_(std::move(settings.stored)),
      starts_(known_.own_starts.with(settings.start)) {
  // A restored or recovered directory has a log before it has met any peer.
  const bool has_log = log.last_index() != LogIndex{};
  bool is_founded = true;
  // rule: await-founders
  is_founded = has_log || initial.voters.size() == 1;

  if (known_.numbers.knows_peers(self) || known_.own_starts.count > 0) {
    stage_ = Stage::established;
  } else if (is_founded) {
    stage_ = Stage::provisional;
  } else if (!initial.voters.empty()) {
    founding_.emplace(founders_of(initial), self, known_.numbers.find(self).value_or(0));
  }
  if (has_log && log.entries().empty() && log.last().term < server.term()) {
    emptied_in_ = server.term();
  }
  if (known_.refused_by != 0) refusal_ = Refusal{.outdated = true, .peer = known_.refused_by};
}

Announcement Admission::announcement_for(Member peer) const {
  Announcement ours{.stage = stage_,
                    .numbers = known_.numbers,
                    .own_starts = starts_,
                    .peer_starts = known_.peer_starts,
                    .removals = removals(),
                    .progress = progress_};
  if (founding_) ours.founders_met = founding_->met();
  const auto found = acknowledged_.find(peer.slot);
  if (found != acknowledged_.end() && found->second.first == peer.id) {
    ours.acknowledged = found->second.second;
  }
  return ours;
}

// A leader acknowledges nothing, and neither does one follower to another. So each server announces
// its progress too, but only now and then, because that changes with every entry.
bool Admission::take_changed() {
  const bool is_due = server_.ticks() >= announced_at_ + server_.timing().election_timeout_min;
  // rule: announce-progress
  changed_ = changed_ || (is_due && progress_ != announced_progress_);
  if (!std::exchange(changed_, false)) return false;
  announced_progress_ = progress_;
  announced_at_ = server_.ticks();
  return true;
}

std::expected<void, Admission::Rejection> Admission::admit(Member peer,
                                                           const Announcement& theirs) {
  std::optional<Rejection> conflict;
  // rule: check-directories
  conflict = find_conflict(peer, theirs);
  if (conflict) return std::unexpected(*conflict);

  remember(peer, theirs.progress);
  const auto stored = shows_founding(peer, theirs) ? learn(peer, theirs) : meet(peer, theirs);
  if (stored) return {};
  return std::unexpected(Rejection{.kind = Rejection::Kind::disk_error, .error = stored.error()});
}

// ---- Finding the wrong directory

// A server stops only if the evidence points at its directory alone. Otherwise one forgotten
// machine of an earlier cluster could stop every server of today's.
std::optional<Admission::Rejection> Admission::find_conflict(Member peer,
                                                             const Announcement& theirs) {
  using Kind = Rejection::Kind;
  if (refusal_) return Rejection{.kind = Kind::self_refused};

  const std::set<Member> replaced = known_.numbers.differences(theirs.numbers);
  const bool peer_is_unused =
      theirs.stage < Stage::established || !theirs.numbers.knows_peers(peer);
  if (replaced.contains(self_) && is_unused()) return refuse({.peer = peer.id});
  if (replaced.contains(peer) && peer_is_unused) return Rejection{.kind = Kind::peer_replaced};

  std::set<Member> disputed = replaced;
  // rule: check-starts
  disputed.merge(diverging_starts(peer, theirs));
  // Servers of one cluster that have both removed a member have also outlived any dispute over it.
  if (known_.numbers.shares_a_number(theirs.numbers)) {
    std::erase_if(disputed, [&, ours = removals()](Member member) {
      return is_removed_in(ours, member) && is_removed_in(theirs.removals, member);
    });
  }
  // rule: check-acknowledgments
  if (lacks(theirs.acknowledged)) disputed.insert(self_);
  if (disputed.empty()) return std::nullopt;

  const Member member = *disputed.begin();
  const bool went_back = disputed.size() == 1 && !replaced.contains(member);
  // If two copies have both taken part, the operator may choose either, so no verdict is stored.
  if (went_back && member == self_) {
    const bool has_forked = known_.own_starts.diverges_from(theirs.peer_starts.of(self_));
    return refuse({.outdated = !has_forked, .peer = peer.id});
  }
  if (went_back && member == peer &&
      !recorded_starts(theirs).diverges_from(known_.peer_starts.of(peer))) {
    return Rejection{.kind = Kind::peer_outdated};
  }
  return Rejection{.kind = Kind::two_histories, .member = member};
}

// A server's own history is complete, whereas its peers may have missed its latest starts.
std::set<Admission::Member> Admission::diverging_starts(Member peer,
                                                        const Announcement& theirs) const {
  std::set<Member> members = known_.peer_starts.differences(theirs.peer_starts);
  if (starts_.lacks(theirs.peer_starts.of(self_))) members.insert(self_);
  if (theirs.own_starts && theirs.own_starts->lacks(known_.peer_starts.of(peer))) {
    members.insert(peer);
  }
  return members;
}

// Only a leader of a higher term can delete what we have acknowledged. So this needs no fresh
// message, and the peer need not still lead.
bool Admission::lacks(Acknowledged acknowledged) const {
  // That leader's snapshot can reach the disk before its term does. Recovery then empties the log.
  if (emptied_in_ == acknowledged.term) return false;
  return Acknowledged{.term = server_.term(), .index = server_.last_index()} < acknowledged;
}

// A new member needs its peers' removals, because it may meet a dispute before it has their log.
Removals Admission::removals() const {
  const Configuration& latest = server_.configuration();
  Removals all;
  for (const Roster::Place& place : latest.roster.places()) {
    const bool is_member = latest.everyone().contains(place.seat);
    all[place.seat] = is_member ? place.member.value - 1 : place.member.value;
  }
  merge_removals(all, announced_removals_);
  return all;
}

// Whether no other server can depend on this directory.
bool Admission::is_unused() const {
  return stage_ < Stage::established || !known_.numbers.knows_peers(self_);
}

// Release 0.9 rejects a peer as replaced even if that peer has a history of its own.
void Admission::rejected_by(std::uint64_t peer, Rejection::Kind kind) {
  const bool outdated = kind == Rejection::Kind::peer_outdated;
  if (!refusal_ && (outdated || is_unused())) refuse({.outdated = outdated, .peer = peer});
}

Admission::Rejection Admission::refuse(Refusal refusal) {
  refusal_ = refusal;
  if (refusal.outdated) {
    known_.refused_by = refusal.peer;
    if (const auto stored = store_(known_); !stored) error_ = stored.error();
  }
  return {.kind = Rejection::Kind::self_refused};
}

// ---- Learning from an admitted peer

// Release 0.9 has no founding. But a server that has met a third member has probably had a quorum.
bool Admission::shows_founding(Member peer, const Announcement& theirs) const {
  if (theirs.own_starts || !founding_) return theirs.stage != Stage::unfounded;
  Incarnations others = theirs.numbers;
  others.erase(self_);
  return others.knows_peers(peer);
}

std::expected<void, std::string> Admission::meet(Member peer, const Announcement& theirs) {
  const auto number = theirs.numbers.find(peer);
  if (!founding_ || !number) return {};
  const Incarnations& met = theirs.own_starts ? theirs.founders_met : theirs.numbers;
  if (founding_->meet(peer, *number, met)) changed_ = true;
  if (!founding_->missing().empty()) return {};
  DirectoryRecords records = known_;
  records.numbers.merge(founding_->met(), self_);
  return advance(Stage::established, std::move(records));
}

std::expected<void, std::string> Admission::learn(Member peer, const Announcement& theirs) {
  Incarnations numbers = theirs.numbers;
  StartHistory starts = theirs.own_starts.value_or(StartHistory{});
  if (theirs.stage < Stage::established) numbers.erase(peer);
  // rule: defer-unused-start
  starts = recorded_starts(theirs);

  DirectoryRecords records = known_;
  records.numbers.merge(numbers, self_);
  records.peer_starts.merge(peer, starts);
  // rule: share-starts
  records.peer_starts.merge(theirs.peer_starts, self_);
  merge_removals(announced_removals_, theirs.removals);
  const Stage stage = theirs.numbers.find(self_) ? Stage::established : Stage::provisional;
  return advance(std::max(stage_, stage), std::move(records));
}

// A provisional directory stores nothing, so that it is still provisional after a restart.
std::expected<void, std::string> Admission::advance(Stage stage, DirectoryRecords records) {
  if (stage == stage_ && records == known_) return {};
  if (stage >= Stage::established) {
    if (auto stored = store_(records); !stored) return stored;
  }
  stage_ = stage;
  known_ = std::move(records);
  founding_.reset();
  changed_ = true;
  return {};
}

// ---- Messages

bool Admission::may_receive(const Message& message) {
  if (!takes_part(message)) return false;
  // The sender may not have announced its start yet, and could still turn out to be a copy.
  if (belongs_to_pre_vote(message)) return true;
  remember({.slot = message.from, .id = message.from_member.value}, acknowledged_in(message));
  return true;
}

bool Admission::may_send(const Message& message) {
  if (!takes_part(message)) return false;
  if (belongs_to_pre_vote(message)) return true;
  Acknowledged sent = acknowledged_in(message);
  if (server_.leads() && server_.term() == message.term) sent.index = server_.durable_index();
  progress_ = std::max(progress_, sent);
  return true;
}

void Admission::remember(Member peer, Acknowledged acknowledged) {
  auto& latest = acknowledged_[peer.slot];
  latest = std::max(latest, {peer.id, acknowledged});
}

// Records this start before the first message on which another server could come to depend.
bool Admission::takes_part(const Message& message) {
  if (refusal_ || founding_) return false;
  if (stage_ == Stage::active || belongs_to_pre_vote(message)) return true;
  DirectoryRecords records = known_;
  records.own_starts = starts_;
  const auto stored = advance(Stage::active, std::move(records));
  if (!stored && !std::exchange(reported_error_, true)) error_ = stored.error();
  return stored.has_value();
}

// ---- Waiting for the founders

std::vector<std::uint64_t> Admission::missing_founders() const {
  return founding_ ? founding_->missing() : std::vector<std::uint64_t>{};
}

// Founders that start together meet within an election timeout, and log nothing.
bool Admission::should_report_founders() {
  if (!founding_ || server_.ticks() < server_.timing().election_timeout_min) return false;
  const std::vector<std::uint64_t> missing = founding_->missing();
  return std::exchange(reported_founders_, missing) != missing && !missing.empty();
}

}  // namespace raft::coordination
