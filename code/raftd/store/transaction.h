#pragma once
/// @file
/// A transaction that is executed: the operations that read and change keys, all at one revision.
///
/// It must not fail halfway, as nothing is taken back. So objection_to() finds everything that
/// could go wrong before perform() begins. Both go through the same branches, since the conditions
/// are asked of the state before the transaction; that state is still there, one revision back.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "raftd/store/delete_backlog.h"
#include "raftd/store/error.h"
#include "raftd/store/keyspace.h"
#include "raftd/store/leases.h"
#include "raftd/store/requests.h"
#include "raftd/store/response_size.h"
#include "raftd/store/responses.h"

namespace raft::store {

/// For one request, which has passed the check of store/request_check.h. Who changed anything calls
/// Keyspace::commit() in the end.
class Transaction {
 public:
  Transaction(Keyspace& keys, Leases& leases) : keys_(keys), changing_(&keys), leases_(&leases) {}
  /// For requests that only read.
  explicit Transaction(const Keyspace& keys) : keys_(keys) {}

  std::optional<Error> objection_to(const Range& request) const;
  std::optional<Error> objection_to(const Put& request) const;
  std::optional<Error> objection_to(const DeleteRange&) const { return std::nullopt; }
  std::optional<Error> objection_to(const Txn& request) const;

  Response perform(const Range& request);
  Response perform(const Put& request);
  Response perform(const DeleteRange& request);
  Response perform(const Txn& request);
  /// These move the values of puts into the keyspace.
  Response perform(Put&& request);
  Response perform(Txn&& request);

  /// Limits the response. Writes are performed even when the budget is exceeded.
  void set_budget(ResponseBudget budget) { budget_ = budget; }
  /// Whether the response is incomplete because it exceeded the budget.
  bool response_too_large() const { return budget_.exceeded(); }
  /// Leaves a range delete to the backlog if it would bring the deleted keys above `max_inline`.
  /// The backlog must not block the request.
  void defer_deletes(DeleteBacklog& backlog, std::size_t max_inline);

 private:
  const std::vector<Operation>& branch_of(const Txn& request) const;
  bool holds(const Compare& compare) const;
  Response answer(decltype(Response::body) body);
  bool already_deleted(const KeyRange& range, Revision revision);
  std::uint64_t try_defer(const KeyRange& range);
  template <class Operations>
  Response perform_all(Operations& branch, bool succeeded);

  const Keyspace& keys_;
  Keyspace* changing_ = nullptr;
  Leases* leases_ = nullptr;
  ResponseBudget budget_;
  DeleteBacklog* backlog_ = nullptr;  // null if all deletes are inline
  std::size_t max_inline_ = 0;
  std::size_t deleted_inline_ = 0;
};

}  // namespace raft::store
