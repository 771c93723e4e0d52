#include "raftd/store/delete_backlog.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <variant>

#include "raft/core/ensure.h"
#include "raftd/store/prefetch.h"

namespace raft::store {
namespace {

// Calls `visit` in key order with the existing keys of the range, until it returns false. Unless
// `lease` is 0, it visits only the keys attached to that lease.
template <class Visit>
void visit_keys(const KeyRange& range, LeaseId lease, const Keyspace& keys, const Leases& leases,
                Visit visit) {
  if (lease == 0) {
    keys.visit(range, Keyspace::latest, [&](const Shared<KeyValue>& kv) { return visit(*kv); });
    return;
  }
  leases.visit_keys(lease, range.first(), [&](const std::string& key) {
    return range.reaches(key) && visit(**keys.find(key));
  });
}

}  // namespace

// Finds out whether requests involve pending keys.
class DeleteBacklog::Conflicts {
 public:
  Conflicts(const DeleteBacklog& backlog, const Keyspace& keys, const Leases& leases)
      : deletes_(backlog.deletes_), keys_(keys), leases_(leases) {}

  bool in_range(const KeyRange& range, Revision revision = 0) const {
    return std::ranges::any_of(deletes_, [&](const Delete& deferred) {
      if (revision > 0 && revision < deferred.revision) return false;
      if (range.one_key()) {
        return deferred.rest().contains(range.first()) &&
               has_pending(deferred, range, deferred.lease);
      }
      const bool ends_first = deferred.rest().unbounded() ||
                              (!range.unbounded() && range.end() < deferred.rest().end());
      const KeyRange overlap(std::max(range.first(), deferred.rest().first()),
                             ends_first ? range.end() : deferred.rest().end());
      return has_pending(deferred, overlap, deferred.lease);
    });
  }

  template <class... Requests>
  bool with(const std::variant<Requests...>& request) const {
    return std::visit([this](const auto& inner) { return this->with(inner); }, request);
  }

 private:
  bool with(const Range& range) const {
    return in_range({range.key, range.range_end}, range.revision);
  }
  // Authorization depends on all keys of the put's lease.
  bool with(const Put& put) const { return in_range({put.key, ""}) || in_lease(put.lease); }
  bool with(const DeleteRange& range) const { return in_range({range.key, range.range_end}); }
  bool with(const Txn& txn) const {
    const auto compare = [&](const Compare& one) { return in_range({one.key, one.range_end}); };
    const auto operation = [&](const Operation& one) { return with(one.request); };
    return std::ranges::any_of(txn.compare, compare) ||
           std::ranges::any_of(txn.success, operation) ||
           std::ranges::any_of(txn.failure, operation);
  }
  bool with(const LeaseRevoke& revoke) const { return in_lease(revoke.id); }
  // Watches must get the tombstones before those can be compacted.
  bool with(const Compact&) const { return !deletes_.empty(); }
  static bool with(const LeaseGrant&) { return false; }
  static bool with(const LeaseCheckpoint&) { return false; }
  static bool with(const RaiseAlarm&) { return false; }
  static bool with(const ClearAlarm&) { return false; }

  bool in_lease(LeaseId lease) const {
    return lease != 0 && std::ranges::any_of(deletes_, [&](const Delete& deferred) {
             return (deferred.lease == 0 || deferred.lease == lease) &&
                    has_pending(deferred, deferred.rest(), lease);
           });
  }

  // Keys written after the delete are not pending. If there are many, it stops and assumes that
  // pending keys follow.
  bool has_pending(const Delete& deferred, const KeyRange& range, LeaseId lease) const {
    constexpr int max_newer_keys = 256;
    int newer = 0;
    bool pending = false;
    visit_keys(range, lease, keys_, leases_, [&](const KeyValue& kv) {
      pending = kv.mod_revision < deferred.revision || ++newer > max_newer_keys;
      return !pending;
    });
    return pending;
  }

  const std::vector<Delete>& deletes_;
  const Keyspace& keys_;
  const Leases& leases_;
};

void DeleteBacklog::add(const KeyRange& range, std::uint64_t count, std::size_t slice,
                        Keyspace& keys) {
  add({.first = std::string(range.first()),
       .end = std::string(range.end()),
       .keys_left = count,
       .slice = slice},
      keys);
}

void DeleteBacklog::add(LeaseId lease, std::uint64_t count, std::size_t slice, Keyspace& keys) {
  add({.lease = lease, .end = std::string(1, '\0'), .keys_left = count, .slice = slice}, keys);
}

void DeleteBacklog::add(Delete deferred, Keyspace& keys) {
  deferred.revision = keys.revision() + 1;
  deferred.next_sequence = keys.reserve(deferred.keys_left);
  deferred.slice = std::clamp(deferred.slice, std::size_t{1}, max_slice);
  deletes_.push_back(std::move(deferred));
}

void DeleteBacklog::advance(Keyspace& keys, Leases& leases) {
  Delete& deferred = deletes_.front();
  std::vector<const KeyValue*> slice;  // the history keeps them alive
  visit_keys(deferred.rest(), deferred.lease, keys, leases, [&](const KeyValue& kv) {
    slice.push_back(&kv);
    return slice.size() < deferred.slice;
  });
  ensure(!slice.empty(), "the remaining keys of a deferred delete");
  for (std::size_t i = 0; i < slice.size(); ++i) {
    prefetch_after(i, slice.size(), [&](std::size_t n) -> const KeyValue& { return *slice[n]; });
    const KeyValue& kv = *slice[i];
    if (kv.mod_revision >= deferred.revision) continue;
    keys.remove_reserved(kv.key, deferred.revision, deferred.next_sequence++);
    leases.move(kv.key, kv.lease, 0);
    --deferred.keys_left;
  }
  deferred.first = slice.back()->key + '\0';
  if (deferred.keys_left == 0) deletes_.erase(deletes_.begin());
}

void DeleteBacklog::finish(Keyspace& keys, Leases& leases) {
  while (!empty()) advance(keys, leases);
}

bool DeleteBacklog::touches(const KeyRange& range, Revision revision, const Keyspace& keys,
                            const Leases& leases) const {
  return Conflicts(*this, keys, leases).in_range(range, revision);
}

// A transaction cannot put a key into a range that it deletes.
bool DeleteBacklog::covers(const KeyRange& range, const Keyspace& keys) const {
  return std::ranges::any_of(deletes_, [&](const Delete& deferred) {
    const KeyRange deleted = deferred.rest();
    return deferred.revision > keys.revision() && deferred.lease == 0 &&
           deleted.contains(range.first()) &&
           (deleted.unbounded() || (!range.unbounded() && range.end() <= deleted.end()));
  });
}

bool DeleteBacklog::blocks(const Request& request, const Keyspace& keys,
                           const Leases& leases) const {
  return !empty() && Conflicts(*this, keys, leases).with(request);
}

bool DeleteBacklog::blocks(const Question& question, const Keyspace& keys,
                           const Leases& leases) const {
  return !empty() && Conflicts(*this, keys, leases).with(question);
}

}  // namespace raft::store
