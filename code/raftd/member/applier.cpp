#include "raftd/member/applier.h"

#include <algorithm>

#include "raftd/store/encoding.h"
#include "raftd/store/read_cost.h"

namespace raft::member {
namespace {

// Costs are rough, and counted in writes of one key. Each entry and each operation also costs 1.
constexpr std::uint64_t bytes_per_cost = 1024;
constexpr std::uint64_t keys_read_per_cost = 8;
constexpr std::uint64_t compaction_cost = 1000;  // it frees a first slice of the history
constexpr std::uint64_t auth_cost = 16;

std::uint64_t scan_cost(const store::KeyRange& range, const store::Keyspace& keys) {
  if (range.one_key()) return 1;
  const auto count = static_cast<std::uint64_t>(keys.count(range, store::Keyspace::latest));
  return 1 + count / keys_read_per_cost;
}

// Every member evaluates the comparisons, but only the one that responds reads the ranges.
std::uint64_t txn_cost(const store::Txn& txn, const store::Keyspace& keys, bool responds) {
  std::uint64_t cost = txn.success.size() + txn.failure.size();
  for (const store::Compare& compare : txn.compare) {
    cost += scan_cost({compare.key, compare.range_end}, keys);
  }
  for (const auto* const branch : {&txn.success, &txn.failure}) {
    for (const store::Operation& operation : *branch) {
      const auto* const range = std::get_if<store::Range>(&operation.request);
      if (range != nullptr && responds) cost += scan_cost({range->key, range->range_end}, keys);
      const auto* const nested = std::get_if<store::Txn>(&operation.request);
      if (nested != nullptr) cost += txn_cost(*nested, keys, responds);
    }
  }
  return cost;
}

// The cost apart from the request's bytes and the keys that it changes.
std::uint64_t request_cost(const store::Request& request, const store::Keyspace& keys,
                           bool responds) {
  if (const auto* txn = std::get_if<store::Txn>(&request)) return txn_cost(*txn, keys, responds);
  if (const auto* checkpoint = std::get_if<store::LeaseCheckpoint>(&request)) {
    return checkpoint->remaining.size();
  }
  return std::holds_alternative<store::Compact>(request) ? compaction_cost : 0;
}

}  // namespace

bool Applier::can_apply(const Entry& entry, const security::GuardedStore& state) {
  stalled_ = stalled_ || cost_ >= max_cost_;
  if (stalled_) return false;
  if (!state.has_backlog() || entry.kind != EntryKind::command) return true;
  const auto request = store::request_in(security::signed_in(entry.command.bytes()).request);
  stalled_ = request && state.store().blocks(*request);
  return !stalled_;
}

std::optional<std::string> Applier::apply(const Entry& entry, security::GuardedStore& state) {
  cost_ += 1 + entry.command.bytes().size() / bytes_per_cost;
  if (entry.kind != EntryKind::command) return std::nullopt;
  const auto id = security::proposal_id_of(entry.command.bytes());
  const bool own = id && id->origin == origin_;
  ProposalApplied proposal{own ? id->request : 0};
  // The same limits as in GuardedStore::apply().
  proposal.answer = execute(security::signed_in(entry.command.bytes()), own ? &proposal : nullptr,
                            id ? store::any_operations : store::most_operations, state);
  if (own) events_.emplace_back(std::move(proposal));
  return std::string();
}

store::Answer Applier::execute(const security::Signed& command, ProposalApplied* own,
                               std::size_t max_operations, security::GuardedStore& state) {
  if (security::about_users(command.request)) {
    const auto request = security::users_request_in(command.request);
    if (!request) return std::unexpected(store::Error::no_command);
    cost_ += auth_cost;
    return state.execute(command.caller, *request);
  }
  auto request = store::request_in(command.request);
  if (!request) return std::unexpected(store::Error::no_command);

  std::optional<ApplyEvent> event;
  if (const auto* revoke = std::get_if<store::LeaseRevoke>(&*request)) {
    event = LeaseChanged{revoke->id};
  } else if (std::holds_alternative<store::Compact>(*request)) {
    event = HistoryCompacted{state.store()};
  }
  const bool grants = std::holds_alternative<store::LeaseGrant>(*request);
  store::ExecuteOptions options = options_;
  options.max_operations = max_operations;
  options.want_response = own != nullptr || grants;
  if (own != nullptr && store::has_large_response(*request, state.store(), max_inline_reads_)) {
    own->deferred = std::make_shared<const DeferredResponse>(state.store(), *request);
    options.want_response = false;
  }
  cost_ += request_cost(*request, state.store().keys(), own != nullptr);
  const std::size_t changes = state.store().keys().history().size();
  store::Answer answer = state.execute(command.caller, *std::move(request), options);
  cost_ += std::max(state.store().keys().history().size(), changes) - changes;
  if (!answer) return answer;
  if (grants) event = LeaseChanged{std::get<store::LeaseGrantResponse>(answer->body).id};
  if (event) events_.push_back(*std::move(event));
  return answer;
}

}  // namespace raft::member
