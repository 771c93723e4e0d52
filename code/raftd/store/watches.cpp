#include "raftd/store/watches.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "raftd/store/change_search.h"

namespace raft::store {
namespace {

KeyRange range_of(const WatchCreate& wanted) { return {wanted.key, wanted.range_end}; }

std::string_view common_prefix(std::string_view a, std::string_view b) {
  return {a.begin(), std::ranges::mismatch(a, b).in1};
}

// A prefix of every key that the watch covers: its key in a WatchIndex.
std::string_view index_key_of(const WatchCreate& wanted) {
  if (range_of(wanted).one_key()) return wanted.key;
  if (range_of(wanted).unbounded()) return "";
  const std::size_t size = common_prefix(wanted.key, wanted.range_end).size();
  // The range from "a/" to "a0" is the prefix "a/", because '0' follows '/'.
  const bool one_more = size < wanted.key.size() && size + 1 == wanted.range_end.size() &&
                        static_cast<char>(wanted.key[size] + 1) == wanted.range_end[size];
  return std::string_view(wanted.key).substr(0, one_more ? size + 1 : size);
}

std::size_t bytes_of(const WatchCreate& wanted) {
  constexpr std::size_t bookkeeping = 400;
  return bookkeeping + 2 * wanted.key.size() + wanted.range_end.size();
}

// Whether the watch is told of this change, if it is one of its time.
bool is_told(const KeyValue& change, const WatchCreate& wanted) {
  return !(change.deleted() ? wanted.no_delete : wanted.no_put) &&
         range_of(wanted).contains(change.key);
}

std::optional<Shared<KeyValue>> before(const KeyValue& change, const Keyspace& keys) {
  const Revision revision = change.mod_revision - 1;
  if (revision < keys.compacted()) return std::nullopt;
  const Shared<KeyValue>* const found = keys.find(change.key, revision);
  return found == nullptr ? std::nullopt : std::optional(*found);
}

}  // namespace

std::vector<StreamId> Watches::without_duplicates(std::vector<StreamId> streams) {
  if (!std::ranges::is_sorted(streams)) std::ranges::sort(streams);
  streams.erase(std::unique(streams.begin(), streams.end()), streams.end());
  return streams;
}

void Watches::create(StreamId number, WatchCreate wanted, const Store& store) {
  Stream& stream = streams_[number];
  newest_ = store.revision();
  if (wanted.key.empty()) wanted.key = std::string(1, '\0');
  if (!range_of(wanted).reaches(wanted.key)) {
    return refuse(number, "mvcc: watcher range is empty", store);
  }
  if (wanted.start_revision < 0) return refuse(number, describe(Error::compacted).text, store);
  if (wanted.id != 0 && stream.watches.contains(wanted.id)) {
    return refuse(number, "mvcc: duplicate watch ID provided on the WatchStream", store);
  }
  if (size_++ == 0) seen_ = store.complete_revision();
  while (wanted.id == 0 && stream.watches.contains(stream.next_id)) ++stream.next_id;
  const WatchId id = wanted.id == 0 ? stream.next_id++ : wanted.id;
  const Revision next = wanted.start_revision == 0 ? store.revision() + 1 : wanted.start_revision;
  const bool behind = next <= seen_;
  stream.ready.push_back({.revision = store.revision(), .id = id, .created = true});
  stream.bytes += bytes_of(wanted);
  Watch& watch = stream.watches[id] = {.wanted = std::move(wanted), .next = next, .behind = behind};
  watch.progress_from = watch.wanted.start_revision == 0 ? store.revision() : next;
  stream.progress_from.insert(watch.progress_from);
  add_to_index({number, id}, watch);
  if (behind) stream.enqueue(id, watch);
}

void Watches::cancel(StreamId number, WatchId id) {
  const auto stream = streams_.find(number);
  if (stream == streams_.end() || !stream->second.watches.contains(id)) return;
  forget(number, id);
  stream->second.ready.push_back({.revision = newest_, .id = id, .canceled = true});
}

void Watches::refuse(StreamId stream, std::string_view reason, const Store& store) {
  newest_ = store.revision();
  streams_[stream].ready.push_back({.revision = store.revision(),
                                    .created = true,
                                    .canceled = true,
                                    .cancel_reason = std::string(reason)});
}

std::vector<StreamId> Watches::end_where(
    const std::function<std::optional<std::string>(StreamId, const WatchCreate&)>& objection) {
  std::vector<StreamId> woken;
  for (auto& [number, stream] : streams_) {
    std::vector<std::pair<WatchId, std::string>> ended;
    for (const auto& [id, watch] : stream.watches) {
      if (auto reason = objection(number, watch.wanted)) ended.emplace_back(id, *std::move(reason));
    }
    for (auto& [id, reason] : ended) {
      forget(number, id);
      stream.ready.push_back(
          {.revision = newest_, .id = id, .canceled = true, .cancel_reason = std::move(reason)});
    }
    if (!ended.empty()) woken.push_back(number);
  }
  return woken;
}

void Watches::request_progress(StreamId stream) { streams_[stream].progress_requested = true; }

std::size_t Watches::waiting(StreamId number) const {
  const auto stream = streams_.find(number);
  return stream == streams_.end() ? 0 : stream->second.ready.size();
}

std::size_t Watches::bytes(StreamId number) const {
  const auto stream = streams_.find(number);
  return stream == streams_.end() ? 0 : stream->second.bytes + stream->second.buffered;
}

void Watches::close(StreamId number) {
  const auto stream = streams_.find(number);
  if (stream == streams_.end()) return;
  while (!stream->second.watches.empty()) forget(number, stream->second.watches.begin()->first);
  buffered_ -= stream->second.buffered;
  awaiting_start_.erase(number);
  streams_.erase(stream);
}

std::set<Watches::Name>& Watches::neighbours_of(const WatchCreate& wanted) {
  WatchIndex& index = range_of(wanted).one_key() ? of_one_key_ : of_ranges_;
  const std::string_view key = index_key_of(wanted);
  const auto found = index.find(key);
  return found != index.end() ? found->second : index[std::string(key)];
}

void Watches::add_to_index(const Name& name, Watch& watch) {
  if (!std::exchange(watch.indexed, true)) neighbours_of(watch.wanted).insert(name);
}

void Watches::forget(StreamId number, WatchId id) {
  Stream& stream = streams_.at(number);
  const Watch& watch = stream.watches.at(id);
  const WatchCreate& wanted = watch.wanted;
  std::set<Name>& neighbours = neighbours_of(wanted);
  neighbours.erase({number, id});
  if (neighbours.empty()) {
    (range_of(wanted).one_key() ? of_one_key_ : of_ranges_)
        .erase(std::string(index_key_of(wanted)));
  }
  stream.progress_from.erase(stream.progress_from.find(watch.progress_from));
  stream.bytes -= bytes_of(wanted);
  stream.watches.erase(id);
  --size_;
}

void Watches::Stream::enqueue(WatchId id, Watch& watch) {
  watch.turn = ++turns;
  behind.push_back({.number = watch.turn, .id = id});
  if (behind.size() > 2 * watches.size()) {
    std::erase_if(behind, [&](const Turn& turn) { return watch_of(turn) == nullptr; });
  }
}

Watches::Watch* Watches::Stream::watch_of(const Turn& turn) {
  const auto found = watches.find(turn.id);
  return found != watches.end() && found->second.turn == turn.number ? &found->second : nullptr;
}

std::vector<StreamId> Watches::applied(const Store& store) {
  std::vector<StreamId> woken;
  const Revision first = seen_ + 1;
  seen_ = store.complete_revision();
  newest_ = store.revision();
  if (size_ == 0 || first > seen_) return {};
  if (first < store.keys().compacted()) return skipped(first);
  const Keyspace::History& history = store.keys().history();
  for (auto change = history.from(first); change != history.end(); ++change) {
    if (change->revision() > seen_) break;
    if (change->is_tombstone() && search_instead(change, store.keys(), woken)) continue;
    const auto is_behind = [&](const Name& name) { return fall_behind(name, **change, woken); };
    const auto of_key = of_one_key_.find((*change)->key);
    if (of_key != of_one_key_.end()) std::erase_if(of_key->second, is_behind);
    wake_ranges(**change, woken);
  }
  wake_for_progress(woken);
  return without_duplicates(std::move(woken));
}

// Returns true if the watch was behind already, and is to be removed from its index.
bool Watches::fall_behind(const Name& name, const KeyValue& change, std::vector<StreamId>& woken) {
  Stream& stream = streams_.at(name.first);
  Watch& watch = stream.watches.at(name.second);
  if (watch.behind || change.mod_revision < watch.next || !is_told(change, watch.wanted)) {
    watch.indexed = !watch.behind;
    return watch.behind;
  }
  watch.next = change.mod_revision;
  watch.behind = true;
  stream.enqueue(name.second, watch);
  woken.push_back(name.first);
  return false;
}

// If `change` starts a delete of far more keys than there are watches, each watch searches those
// keys, and `change` moves to the last of them.
bool Watches::search_instead(Keyspace::History::Iterator& change, const Keyspace& keys,
                             std::vector<StreamId>& woken) {
  constexpr std::size_t changes_per_search = 32;
  const SortedRun run = keys.run_from(*change);
  if (run.size <= changes_per_search * size_) return false;
  for (const auto& [number, stream] : streams_) {
    for (const auto& [id, watch] : stream.watches) {
      if (!watch.behind)
        fall_behind({number, id}, **search_run(keys, run, watch.wanted.key), woken);
    }
  }
  change = keys.history().partition_point(
      [&](const Change& one) { return one.sequence() < run.first + run.size - 1; });
  return true;
}

void Watches::wake_for_progress(std::vector<StreamId>& woken) {
  std::erase_if(awaiting_start_, [&](StreamId number) {
    const bool reached = streams_.at(number).earliest_progress() <= seen_;
    if (reached) woken.push_back(number);
    return reached;
  });
}

void Watches::wake_ranges(const KeyValue& change, std::vector<StreamId>& woken) {
  std::vector<std::pair<Name, std::set<Name>*>> candidates;
  // Finds the indexed prefixes of the key, longest first. Each step shortens `rest`.
  for (std::string_view rest = change.key;;) {
    const auto after = of_ranges_.upper_bound(rest);
    if (after == of_ranges_.begin()) break;
    auto& [prefix, names] = *std::prev(after);
    rest = common_prefix(rest, prefix);
    if (rest.size() < prefix.size()) continue;
    for (const Name& name : names) candidates.emplace_back(name, &names);
    if (rest.empty()) break;
    rest.remove_suffix(1);
  }
  std::sort(candidates.begin(), candidates.end());  // watches take their turns in order of ID
  for (const auto& [name, names] : candidates) {
    if (fall_behind(name, change, woken)) names->erase(name);
  }
}

// A snapshot has brought changes from `first` on that are not all known any more. Who was to be
// told of them is behind, and will find out.
std::vector<StreamId> Watches::skipped(Revision first) {
  std::vector<StreamId> woken;
  for (auto& [number, stream] : streams_) {
    for (auto& [id, watch] : stream.watches) {
      if (watch.behind || watch.next > seen_) continue;
      watch.next = std::max(watch.next, first);
      watch.behind = true;
      stream.enqueue(id, watch);
    }
    if (!stream.behind.empty()) woken.push_back(number);
  }
  wake_for_progress(woken);
  return without_duplicates(std::move(woken));
}

std::optional<WatchResponse> Watches::next(StreamId number, const Store& store) {
  const auto found = streams_.find(number);
  if (found == streams_.end()) return std::nullopt;
  Stream& stream = found->second;
  while (stream.ready.empty() && !stream.behind.empty()) {
    const Turn turn = stream.behind.front();
    stream.behind.pop_front();
    Watch* const watch = stream.watch_of(turn);
    if (watch == nullptr) continue;
    WatchResponse response = tell(turn.id, *watch, store);
    if (response.canceled) {
      forget(number, turn.id);
      return response;
    }
    if (watch->behind) stream.enqueue(turn.id, *watch);
    if (!watch->behind) add_to_index({number, turn.id}, *watch);
    if (response.events.empty()) continue;
    if (!watch->wanted.fragment) return response;
    split(std::move(response), true, stream);
  }
  if (!stream.ready.empty()) return pop_ready(stream);
  if (!stream.progress_requested) return std::nullopt;
  if (seen_ < stream.earliest_progress()) {
    awaiting_start_.insert(number);
    return std::nullopt;
  }
  stream.progress_requested = false;
  return WatchResponse{.revision = seen_};
}

WatchResponse Watches::tell(WatchId id, Watch& watch, const Store& store) const {
  WatchResponse response{.revision = seen_, .id = id};
  if (watch.next < store.keys().compacted()) {
    response.canceled = true;
    response.compact_revision = store.keys().compacted();
    return response;
  }
  std::size_t bytes = 0;
  Revision last = 0;  // that has an event in the response
  watch.behind = false;
  const auto collect = [&](const Change& found) {
    const KeyValue& change = *found;
    if (change.mod_revision > seen_) return false;
    if (!is_told(change, watch.wanted)) return true;
    if (bytes >= enough_ && change.mod_revision > last) {
      watch.behind = true;
      watch.next = change.mod_revision;
      response.revision = change.mod_revision - 1;
      return false;
    }
    last = change.mod_revision;
    response.events.push_back({.kv = found});
    if (watch.wanted.prev_kv) response.events.back().prev_kv = before(change, store.keys());
    bytes += response.events.back().bytes();
    return true;
  };
  visit_changes(store.keys(), range_of(watch.wanted), watch.next, std::ref(collect));
  watch.heard = watch.heard || !response.events.empty();
  return response;
}

void Watches::split(WatchResponse whole, bool may_split, Stream& stream) {
  std::vector<Event> events = std::exchange(whole.events, {});
  stream.ready.push_back(whole);
  std::size_t buffered = sizeof(WatchResponse);
  std::size_t bytes = 0;
  for (Event& event : events) {
    if (may_split && bytes >= enough_ && bytes > 0) {
      stream.ready.back().fragment = true;
      stream.ready.push_back(whole);
      buffered += sizeof(WatchResponse);
      bytes = 0;
    }
    bytes += event.bytes();
    buffered += sizeof(Event) + event.bytes();
    stream.ready.back().events.push_back(std::move(event));
  }
  stream.buffered += buffered;
  buffered_ += buffered;
}

std::vector<StreamId> Watches::notify_progress() {
  std::vector<StreamId> woken;
  for (auto& [number, stream] : streams_) {
    const std::size_t before = stream.ready.size();
    for (auto& [id, watch] : stream.watches) {
      const bool heard = std::exchange(watch.heard, false);
      const bool waits = !watch.behind && watch.progress_from <= seen_;
      if (watch.wanted.progress_notify && waits && !heard) {
        stream.ready.push_back({.revision = seen_, .id = id});
      }
    }
    if (stream.ready.size() > before) woken.push_back(number);
  }
  return woken;
}

}  // namespace raft::store
