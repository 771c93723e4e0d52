// The part of Watches that buffers events, so that they outlive a compaction.

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "raftd/store/watches.h"

namespace raft::store {
namespace {

std::size_t buffered_bytes(const WatchResponse& response) {
  std::size_t bytes = response.events.empty() ? 0 : sizeof(WatchResponse);
  for (const Event& event : response.events) bytes += sizeof(Event) + event.bytes();
  return bytes;
}

}  // namespace

std::vector<StreamId> Watches::before_compaction(const Store& before, Revision revision) {
  std::vector<StreamId> woken = applied(before);
  std::vector<std::pair<Revision, Name>> at_risk;
  for (auto& [number, stream] : streams_) {
    for (const Turn& turn : stream.behind) {
      const Watch* const watch = stream.watch_of(turn);
      if (watch == nullptr || watch->next > revision) continue;
      if (watch->next < before.keys().compacted()) continue;
      at_risk.push_back({before.revision() - watch->next, {number, turn.id}});
    }
  }
  // The least behind go first. Failed attempts use up the total too, which bounds the work.
  std::ranges::sort(at_risk);
  std::size_t used = buffered_;
  for (const auto& [lag, name] : at_risk) {
    const std::size_t of_stream = streams_.at(name.first).buffered;
    if (used >= limits_.total || of_stream >= limits_.per_stream) continue;
    const std::size_t room = std::min(limits_.total - used, limits_.per_stream - of_stream);
    used += buffer(name, before, revision, room);
    woken.push_back(name.first);
  }
  return without_duplicates(std::move(woken));
}

// Buffers all of the watch's events up to revision `last`, or none. Returns the bytes it has read.
std::size_t Watches::buffer(const Name& name, const Store& store, Revision last,
                            std::size_t max_bytes) {
  Stream& stream = streams_.at(name.first);
  Watch& watch = stream.watches.at(name.second);
  Watch advanced = watch;
  std::vector<WatchResponse> responses;
  std::size_t bytes = 0;
  while (advanced.behind && advanced.next <= last) {
    if (bytes >= max_bytes) return bytes;
    responses.push_back(tell(name.second, advanced, store));
    bytes += buffered_bytes(responses.back());
  }
  watch = std::move(advanced);
  for (WatchResponse& response : responses) {
    if (!response.events.empty()) split(std::move(response), watch.wanted.fragment, stream);
  }
  if (!watch.behind) {
    watch.turn = 0;
    add_to_index(name, watch);
  }
  return bytes;
}

WatchResponse Watches::pop_ready(Stream& stream) {
  WatchResponse response = std::move(stream.ready.front());
  stream.ready.pop_front();
  const std::size_t bytes = buffered_bytes(response);
  stream.buffered -= bytes;
  buffered_ -= bytes;
  return response;
}

}  // namespace raft::store
