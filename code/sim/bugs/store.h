#pragma once
/// @file
/// Bugs of the store of chapter 11, each of which has been in a real one. The stage has no such
/// store, so no scenario shows them; tests/raftd/store/known_bugs_test.cpp does.

#include <optional>
#include <set>
#include <utility>
#include <variant>

#include "raftd/store/store.h"
#include "raftd/store/watches.h"

namespace raft::store {

/// "You have been told all", it says as soon as it is asked, and some of it is still on its way. A
/// client that then loses its connection goes on behind what it has never heard
/// (k3s-io/kine#731; compare etcd-io/etcd#15220).
struct SaysAllTooEarly : Watches {
  using Watches::Watches;

  void request_progress(StreamId stream) { asked_.insert(stream); }
  std::optional<WatchResponse> next(StreamId stream, const Store& store) {
    if (asked_.erase(stream) == 0) return Watches::next(stream, store);
    return WatchResponse{.revision = store.revision()};
  }

 private:
  std::set<StreamId> asked_;
};

/// The store with what `keeps` says yes to of its history, as if it had been compacted at
/// `compacted`.
template <class Keeps>
Store with_history(const Store& store, Revision compacted, Keeps keeps) {
  Keyspace keys(store.revision(), compacted);
  for (const Shared<KeyValue>& change : store.keys().history()) {
    if (keeps(*change)) keys.restore(change);
  }
  return {std::move(keys), store.leases(), store.alarms()};
}

/// A watch that is too far behind is told what is left, as if nothing had been there
/// (etcd-io/etcd#17529).
struct SkipsForgotten : Watches {
  using Watches::Watches;

  std::optional<WatchResponse> next(StreamId stream, const Store& store) {
    const auto all = [](const KeyValue&) { return true; };
    return Watches::next(stream, with_history(store, 0, all));
  }
};

/// That a key was deleted at the very revision of a compaction is forgotten, too, though a watch
/// may begin there (etcd-io/etcd#18089, etcd-io/etcd#19179).
struct ForgetsDeletion : Store {
  Answer execute(const Request& request) {
    const Answer answer = Store::execute(request);
    const auto* const compact = std::get_if<Compact>(&request);
    if (compact == nullptr || !answer) return answer;
    static_cast<Store&>(*this) =
        with_history(*this, compact->revision, [&](const KeyValue& change) {
          return !change.deleted() || change.mod_revision > compact->revision;
        });
    return answer;
  }
};

}  // namespace raft::store
