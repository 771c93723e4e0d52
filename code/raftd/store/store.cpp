#include "raftd/store/store.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "raft/core/checksum.h"
#include "raft/core/ensure.h"
#include "raftd/store/encoding.h"
#include "raftd/store/fields_as_bytes.h"
#include "raftd/store/range.h"
#include "raftd/store/request_check.h"
#include "raftd/store/transaction.h"

namespace raft::store {

Store::Store(Keyspace keys, Leases leases, std::vector<Alarm> alarms)
    : keys_(std::move(keys)), leases_(std::move(leases)), alarms_(std::move(alarms)) {}

std::string Store::apply(std::string_view command) {
  auto request = request_in(command);
  if (!request) return encoded(Answer(std::unexpected(Error::no_command)));
  return encoded(execute(*std::move(request), {}));
}

Answer Store::execute(Request&& request, const ExecuteOptions& options) {
  if (const auto error = refusal_of(request, options.max_operations))
    return std::unexpected(*error);
  if (blocks(request)) finish_backlog();
  const std::size_t changes = keys_.history().size();
  Answer answer =
      std::visit([&](auto& inner) { return perform(std::move(inner), options); }, request);
  keys_.commit();
  if (keys_.needs_tidy()) tidy_debt_ += std::max(keys_.history().size(), changes) - changes;
  if (answer) answer->revision = keys_.revision();
  return answer;
}

// What an alarm forbids, and then what no store would do.
std::optional<Error> Store::refusal_of(const Request& request, std::size_t max_operations) const {
  const bool about_alarms =
      std::holds_alternative<RaiseAlarm>(request) || std::holds_alternative<ClearAlarm>(request);
  if (alarmed(AlarmType::corrupt) && !about_alarms) return Error::corrupt;
  if (alarmed(AlarmType::no_space) && space_for(request) > 0) return Error::no_space;
  return objection_to(request, max_operations);
}

Answer Store::execute(const Request& request) { return execute(Request(request), {}); }

Answer Store::execute(const Request& request, const ExecuteOptions& options) {
  return execute(Request(request), options);
}

Answer Store::preview(const Request& request, std::uint64_t max_response_bytes) const {
  return preview(request, max_response_bytes, most_operations);
}

// This is safe on a thread that has borrowed this store. Every node that `copy` shares with another
// thread also belongs to this store, so neither thread changes it in place or frees it.
Answer Store::preview(const Request& request, std::uint64_t max_response_bytes,
                      std::size_t max_operations) const {
  Store copy = *this;
  return copy.execute(request, {.max_response_bytes = max_response_bytes,
                                .max_inline_deletes = DeleteBacklog::max_slice,
                                .max_operations = max_operations});
}

bool Store::response_would_exceed(const Request& request, std::uint64_t max_bytes) const {
  return store::response_would_exceed(request, keys_, max_bytes);
}

template <class KeyRequest>
Answer Store::perform(KeyRequest request, const ExecuteOptions& options) {
  Transaction transaction(keys_, leases_);
  if (const auto error = transaction.objection_to(request)) return std::unexpected(*error);
  transaction.set_budget(ResponseBudget(options.max_response_bytes, options.want_response));
  transaction.defer_deletes(backlog_, options.max_inline_deletes);
  Response response = transaction.perform(std::move(request));
  if (transaction.response_too_large()) return std::unexpected(Error::response_too_large);
  return response;
}

Answer Store::perform(const Compact& request, const ExecuteOptions&) {
  if (request.revision > keys_.revision()) return std::unexpected(Error::future_revision);
  if (request.revision <= keys_.compacted()) return std::unexpected(Error::compacted);
  keys_.compact(request.revision);
  tidy();
  return Response{};
}

Answer Store::perform(const LeaseGrant& request, const ExecuteOptions&) {
  if (leases_.find(request.id) != nullptr) return std::unexpected(Error::lease_exists);
  const Lease lease{.id = request.id == 0 ? leases_.choose_id() : request.id,
                    .ttl = std::max(request.ttl, std::int64_t{1})};
  leases_.grant(lease);
  return Response{.body = LeaseGrantResponse{.id = lease.id, .ttl = lease.ttl}};
}

Answer Store::perform(const LeaseRevoke& request, const ExecuteOptions& options) {
  if (leases_.find(request.id) == nullptr) return std::unexpected(Error::lease_not_found);
  if (const auto count = leases_.count_keys(request.id); count > options.max_inline_deletes) {
    backlog_.add(request.id, count, options.max_inline_deletes, keys_);
    leases_.end_before_keys(request.id);
    return Response{};
  }
  Transaction transaction(keys_, leases_);
  for (const std::string& key : leases_.keys_of(request.id)) {
    transaction.perform(DeleteRange{.key = key});
  }
  leases_.end(request.id);
  return Response{};
}

Answer Store::perform(const LeaseCheckpoint& request, const ExecuteOptions&) {
  for (const RemainingTime& one : request.remaining) leases_.set_remaining(one.id, one.ttl);
  return Response{};
}

Answer Store::perform(const RaiseAlarm& request, const ExecuteOptions&) {
  if (request.alarm.type == AlarmType::none) return Response{.body = AlarmResponse{}};
  const auto place = std::ranges::lower_bound(alarms_, request.alarm);
  if (place == alarms_.end() || *place != request.alarm) alarms_.insert(place, request.alarm);
  return Response{.body = AlarmResponse{.alarms = {request.alarm}}};
}

Answer Store::perform(const ClearAlarm& request, const ExecuteOptions&) {
  const bool cleared = std::erase(alarms_, request.alarm) > 0;
  return Response{.body = cleared ? AlarmResponse{.alarms = {request.alarm}} : AlarmResponse{}};
}

// A step is short, so that requests do not wait long for it. It grows with the writes that arrive
// meanwhile, or else large batches could add changes faster than the steps remove them.
void Store::tidy() {
  if (has_backlog()) return backlog_.advance(keys_, leases_);
  constexpr std::size_t min_step = 1'000;
  constexpr std::size_t max_step = 16'000;
  const std::size_t extra = std::min(tidy_debt_, max_step - min_step);
  keys_.tidy(min_step + extra);
  tidy_debt_ = needs_tidy() ? tidy_debt_ - extra : 0;
}

Store Store::without_backlog() const {
  Store copy = *this;
  copy.finish_backlog();
  return copy;
}

bool Store::alarmed(AlarmType type) const {
  return std::ranges::find(alarms_, type, &Alarm::type) != alarms_.end();
}

std::string Store::get(std::string_view question) const {
  const auto asked = question_in(question);
  const bool reads =
      asked && (std::holds_alternative<Range>(*asked) || only_reads(std::get<Txn>(*asked)));
  return encoded(reads ? read(*asked) : Answer(std::unexpected(Error::no_command)));
}

Answer Store::read(const Question& question) const { return read(question, unlimited); }

Answer Store::read(const Question& question, std::uint64_t max_response_bytes) const {
  return read(question, max_response_bytes, most_operations);
}

Answer Store::read(const Question& question, std::uint64_t max_response_bytes,
                   std::size_t max_operations) const {
  if (alarmed(AlarmType::corrupt)) return std::unexpected(Error::corrupt);
  if (const auto error = objection_to(question, max_operations)) return std::unexpected(*error);
  if (blocks(question)) return without_backlog().read(question, max_response_bytes, max_operations);
  return std::visit(
      [&](const auto& request) -> Answer {
        Transaction transaction(keys_);
        if (const auto error = transaction.objection_to(request)) return std::unexpected(*error);
        transaction.set_budget(ResponseBudget(max_response_bytes));
        Response response = transaction.perform(request);
        if (transaction.response_too_large()) return std::unexpected(Error::response_too_large);
        return response;
      },
      question);
}

std::uint64_t Store::bytes() const {
  constexpr std::uint64_t numbers = 3 * 8;  // revision, compacted, chosen
  return numbers + keys_.bytes() + leases_.all().size() * sizeof(Lease);
}

std::expected<StateHash, Error> Store::hash(Revision revision) const {
  if (const auto error = objection_to(revision, keys_)) return std::unexpected(*error);
  if (has_backlog()) return without_backlog().hash(revision);
  StateHash hash{.revision = revision > 0 ? revision : keys_.revision(),
                 .compacted = keys_.compacted()};
  std::string bytes;
  for (const Shared<KeyValue>& change : keys_.history()) {
    if (change->mod_revision > hash.revision) break;
    if (keys_.is_forgotten(*change)) continue;
    bytes.clear();
    FieldWriter(bytes).add(change);
    hash.hash = crc32c(bytes, hash.hash);
  }
  return hash;
}

}  // namespace raft::store
