#include "raftd/security/guarded_store.h"

#include <expected>
#include <utility>

#include "raftd/security/guard.h"
#include "raftd/store/encoding.h"
#include "raftd/store/request_check.h"

namespace raft::security {
namespace {

constexpr auto no_command = store::Error::no_command;

}  // namespace

std::string GuardedStore::apply(std::string_view command) {
  const auto [caller, request] = signed_in(command);
  // A member checks its own limit on operations before it gives a command a proposal ID. Commands
  // without one may never have been checked, and must have the same result in every release.
  const std::size_t limit =
      proposal_id_of(command) ? store::any_operations : store::most_operations;
  return store::encoded(execute_encoded(caller, request, limit));
}

store::Answer GuardedStore::execute_encoded(const Caller& caller, std::string_view bytes,
                                            std::size_t max_operations) {
  if (about_users(bytes)) {
    const auto request = users_request_in(bytes);
    if (!request) return std::unexpected(no_command);
    return execute(caller, *request);
  }
  auto request = store::request_in(bytes);
  if (!request) return std::unexpected(no_command);
  return execute(caller, *std::move(request), {.max_operations = max_operations});
}

store::Answer GuardedStore::execute(const Caller& caller, const UsersRequest& request) {
  const auto done = users_.execute(caller, request);
  if (!done) return std::unexpected(done.error());
  return store::Response{.revision = store_.revision()};
}

store::Answer GuardedStore::execute(const Caller& caller, store::Request&& request,
                                    const store::ExecuteOptions& options) {
  // The guard must not see keys that are deleted but still attached to a lease.
  if (store_.blocks(request)) store_.finish_backlog();
  const Guard guard(caller, users_, store_.leases());
  if (const auto objection = guard.objection_to(request)) return std::unexpected(*objection);
  return store_.execute(std::move(request), options);
}

std::string GuardedStore::get(std::string_view signed_question) const {
  const auto [caller, bytes] = signed_in(signed_question);
  const auto question = store::question_in(bytes);
  if (!question) return store::encoded(store::Answer(std::unexpected(no_command)));
  const Guard guard(caller, users_, store_.leases());
  if (const auto objection = guard.objection_to(*question)) {
    return store::encoded(store::Answer(std::unexpected(*objection)));
  }
  return store_.get(bytes);
}

}  // namespace raft::security
