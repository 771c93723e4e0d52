#include "raft/replica/result_comparison.h"

#include <algorithm>
#include <cstddef>
#include <set>
#include <utility>

#include "raft/coordination/change_queue.h"

namespace raft::net {
namespace {

constexpr std::uint64_t max_checksums_per_frame = std::uint64_t{1} << 17;

}  // namespace

// ---- This replica's results

void ResultComparison::restored(LogIndex last) {
  checksums_.clear();
  first_ = last.next();
}

void ResultComparison::applied(std::span<const std::uint32_t> checksums) {
  checksums_.insert(checksums_.end(), checksums.begin(), checksums.end());
  if (checksums_.size() <= max_entries) return;
  const std::uint64_t excess = checksums_.size() - max_entries;
  checksums_.erase(checksums_.begin(), checksums_.begin() + static_cast<std::ptrdiff_t>(excess));
  first_ = first_.after(excess);
}

std::deque<std::uint32_t>::const_iterator ResultComparison::position_of(LogIndex index) const {
  return checksums_.begin() + static_cast<std::ptrdiff_t>(index.value - first_.value);
}

std::optional<std::uint32_t> ResultComparison::checksum_at(LogIndex index) const {
  if (index < first_ || index >= end()) return std::nullopt;
  return *position_of(index);
}

void ResultComparison::serve(ReplicaId sender, const ChecksumRequest& request) {
  if (!replica_.machine.has_deterministic_results) return;
  // The sender may dispute that entry, after a replay that we have not compared.
  if (const auto peer = peers_.find(sender); peer != peers_.end() && request.count == 1) {
    peer->second.next = std::min(peer->second.next, request.first);
  }
  ChecksumResponse response{agreeing_peers(), std::clamp(request.first, first_, end())};
  const std::uint64_t count = std::min<std::uint64_t>(request.count, max_checksums_per_frame);
  const LogIndex last = std::clamp(request.first.after(count), response.first, end());
  response.checksums.assign(position_of(response.first), position_of(last));
  if (response.checksums.empty()) response.first = first_;
  if (replica_.speaks(sender, extended_protocol)) replica_.send(sender, response);
}

ServerSet ResultComparison::agreeing_peers() const {
  ServerSet slots;
  for (const auto& [id, peer] : peers_) {
    if (peer.responded_at && !differs_from_.contains(id)) slots.add(slot_of(id));
  }
  return slots;
}

// ---- Asking the peers

void ResultComparison::tick() {
  if (!replica_.machine.has_deterministic_results || replica_.now < next_round_) return;
  next_round_ = replica_.now + replica_.timing().heartbeat_interval;
  // A peer that has stopped or restarted must show a difference anew.
  for (auto& [id, peer] : peers_) {
    const bool is_recent = peer.responded_at && replica_.now - *peer.responded_at <
                                                    replica_.timing().election_timeout_min;
    if (is_recent && replica_.is_connected(id)) continue;
    peer = {.next = peer.next, .logged = peer.logged};
    differs_from_.erase(id);
  }
  std::erase_if(differs_from_, [this](const auto& peer) { return !checksum_at({peer.second}); });
  for (const ServerId slot : replica_.current_peers()) {
    const ReplicaId id = replica_.id_in(slot);
    if (replica_.speaks(id, extended_protocol)) ask(id, peers_[id]);
  }
}

void ResultComparison::ask(ReplicaId id, Peer& peer) {
  if (!differs_from_.contains(id)) {
    peer.next = std::max(peer.next, first_);
    const std::uint64_t count = end().value - std::min(end(), peer.next).value;
    replica_.send(id, ChecksumRequest{peer.next, static_cast<std::uint32_t>(count)});
  }
  std::set<LogIndex> disputed;
  for (const auto& [other, index] : differs_from_) disputed.insert({index});
  std::erase_if(peer.checksums, [&](const auto& known) { return !disputed.contains(known.first); });
  for (const LogIndex index : disputed) replica_.send(id, ChecksumRequest{index, 1});
}

void ResultComparison::receive(ReplicaId sender, const ChecksumResponse& response) {
  const auto found = peers_.find(sender);
  if (found == peers_.end()) return;
  Peer& peer = found->second;
  peer.responded_at = replica_.now;
  peer.agrees_with = response.agrees_with;
  // A snapshot may have replaced the state that differed.
  const auto dispute = differs_from_.find(sender);
  if (dispute != differs_from_.end() && response.checksums.empty() &&
      response.first.value > dispute->second) {
    differs_from_.erase(dispute);
  }
  if (!differs_from_.contains(sender)) compare(sender, peer, response);

  for (const auto& [other, value] : differs_from_) {
    const std::uint64_t offset = value - response.first.value;
    if (offset >= response.checksums.size()) continue;
    const LogIndex index{value};
    const std::uint32_t theirs = peer.checksums[index] = response.checksums[offset];
    if (checksum_at(index).value_or(theirs) == theirs) continue;
    const ServerSet majority = outvoting_majority(index, theirs);
    if (!majority.empty()) return stop(index, majority);
  }
}

void ResultComparison::compare(ReplicaId id, Peer& peer, const ChecksumResponse& response) {
  if (response.checksums.empty() || response.first >= end()) return;
  // A response about one disputed entry must not make us skip those before it.
  if (response.checksums.size() == 1 && response.first > peer.next && !differs_from_.empty())
    return;
  const LogIndex last = std::min(end(), response.first.after(response.checksums.size()));
  const LogIndex first = std::max({peer.next, first_, response.first});
  if (first >= last) return;
  const auto theirs = std::span(response.checksums).subspan(first.value - response.first.value);
  const auto equal =
      std::mismatch(position_of(first), position_of(last), theirs.begin()).second - theirs.begin();
  const LogIndex index = first.after(static_cast<std::uint64_t>(equal));
  peer.next = index;
  if (index == last) return;
  differs_from_[id] = index.value;
  if (std::exchange(peer.logged, index) == index) return;
  replica_.log("replica " + std::to_string(id) + " has another result for entry " +
               to_string(index) + ", so one of the two has diverged. Check that the state " +
               "machine is deterministic, and that each change to it has a new machine_version()");
}

// ---- The verdict

ServerSet ResultComparison::outvoting_majority(LogIndex index, std::uint32_t theirs) const {
  const Configuration& members = replica_.configuration();
  if (members.joint() || !replica_.node().configuration_committed()) return {};
  ServerSet candidates;
  for (const ServerId slot : members.voters.without(replica_.slot())) {
    const auto peer = peers_.find(replica_.id_in(slot));
    if (peer == peers_.end() || peer->second.agrees_with.contains(replica_.slot())) continue;
    const auto known = peer->second.checksums.find(index);
    if (known != peer->second.checksums.end() && known->second == theirs) candidates.add(slot);
  }
  ServerSet majority;
  for (const ServerId slot : candidates) {
    const ServerSet allies = peers_.at(replica_.id_in(slot)).agrees_with.with(slot) & candidates;
    if (coordination::has_quorum(members.voters, allies)) majority.add(slot);
  }
  return coordination::has_quorum(members.voters, majority) ? majority : ServerSet{};
}

void ResultComparison::stop(LogIndex index, ServerSet majority) {
  std::string ids;
  for (const ServerId slot : majority) {
    ids += (ids.empty() ? "" : ", ") + std::to_string(replica_.id_in(slot));
  }
  std::string verdict =
      "this replica has diverged: its result for entry " + to_string(index) +
      " differs from that of a majority (replicas " + ids +
      "). The state machine is not deterministic, or was changed without a new machine_version(). "
      "Correct the program, remove this member, and add one with a new ID and an empty directory";
  const auto& store = replica_.settings.store_verdict;
  if (const auto stored = store ? store(verdict) : std::expected<void, std::string>(); !stored) {
    verdict += ". Do not restart it, because this verdict could not be stored: " + stored.error();
  }
  replica_.fail(std::move(verdict));
}

}  // namespace raft::net
