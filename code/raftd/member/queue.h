#pragma once
/// @file
/// A lock has one holder, and an office one leader. Whoever else wants it queues. The queue is made
/// of keys: each client has one, `name/lease`, and it is the turn of the one whose key is the
/// oldest. A key ends with its lease, so that a client that has died holds up the others for no
/// longer than that.
///
/// etcd's client libraries make the same keys by themselves, and stand in the same queue.

#include <optional>
#include <string>

#include "raftd/store/store.h"

namespace raft::member {

/// A client's place in a queue.
struct Place {
  std::string queue = {};
  std::string value = {};    ///< for the others to read
  store::LeaseId lease = 0;  ///< with which it ends

  std::string key() const;
};

/// Takes the place. A client that has it already keeps it, and gives it this value.
store::Txn taking(const Place& place);
/// Does this to a place, if it is still the one that was taken in this revision.
store::Txn if_kept(std::string key, store::Revision taken, store::Operation then);

/// The keys of a queue.
store::Range all_in(const std::string& queue);
/// Whose turn it is, first of all; or was, after this revision.
store::Range first_in(const std::string& queue, store::Revision revision = 0);
/// Reads the key that is right before the one created at revision `taken`.
store::Range predecessor_in(const std::string& queue, store::Revision taken);
/// Who stands right before the place that was taken in this revision; empty, if nobody does.
std::optional<std::string> next_before(const std::string& queue, store::Revision taken,
                                       const store::Store& store);

}  // namespace raft::member
