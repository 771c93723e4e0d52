#include "raftd/rpc/translation.h"

#include <algorithm>
#include <string>
#include <variant>

namespace raft::service {
namespace {

// The interface and the store count the members of an enumeration alike. What is no member of one
// must not become a member of the other.
template <class To, class From>
To same_number(From value) {
  return static_cast<To>(std::clamp(static_cast<int>(value), 0, 255));
}

store::Compare condition_in(const etcdserverpb::Compare& compare) {
  store::Compare condition{.result = same_number<store::CompareResult>(compare.result()),
                           .target = same_number<store::CompareTarget>(compare.target()),
                           .key = compare.key(),
                           .range_end = compare.range_end()};
  switch (compare.target()) {
    case etcdserverpb::Compare::CREATE:
      condition.number = compare.create_revision();
      break;
    case etcdserverpb::Compare::MOD:
      condition.number = compare.mod_revision();
      break;
    case etcdserverpb::Compare::VALUE:
      condition.value = compare.value();
      break;
    case etcdserverpb::Compare::LEASE:
      condition.number = compare.lease();
      break;
    default:
      condition.number = compare.version();
  }
  return condition;
}

store::Operation operation_in(const etcdserverpb::RequestOp& operation) {
  switch (operation.request_case()) {
    case etcdserverpb::RequestOp::kRequestPut:
      return {translated(operation.request_put())};
    case etcdserverpb::RequestOp::kRequestDeleteRange:
      return {translated(operation.request_delete_range())};
    case etcdserverpb::RequestOp::kRequestTxn:
      return {translated(operation.request_txn())};
    default:
      return {translated(operation.request_range())};
  }
}

// One of the answers in a transaction's answer.
void translate_part(const store::Response& answer, etcdserverpb::ResponseOp& response) {
  if (std::holds_alternative<store::RangeResponse>(answer.body)) {
    translate(answer, *response.mutable_response_range());
  } else if (std::holds_alternative<store::PutResponse>(answer.body)) {
    translate(answer, *response.mutable_response_put());
  } else if (std::holds_alternative<store::DeleteRangeResponse>(answer.body)) {
    translate(answer, *response.mutable_response_delete_range());
  } else if (std::holds_alternative<store::TxnResponse>(answer.body)) {
    translate(answer, *response.mutable_response_txn());
  }
}

}  // namespace

// ---- to the store

store::Range translated(const etcdserverpb::RangeRequest& request) {
  return {.key = request.key(),
          .range_end = request.range_end(),
          .limit = request.limit(),
          .revision = request.revision(),
          .sort_order = same_number<store::SortOrder>(request.sort_order()),
          .sort_target = same_number<store::SortTarget>(request.sort_target()),
          .keys_only = request.keys_only(),
          .count_only = request.count_only(),
          .min_mod_revision = request.min_mod_revision(),
          .max_mod_revision = request.max_mod_revision(),
          .min_create_revision = request.min_create_revision(),
          .max_create_revision = request.max_create_revision()};
}

store::Put translated(const etcdserverpb::PutRequest& request) {
  return {.key = request.key(),
          .value = request.value(),
          .lease = request.lease(),
          .prev_kv = request.prev_kv(),
          .ignore_value = request.ignore_value(),
          .ignore_lease = request.ignore_lease()};
}

store::DeleteRange translated(const etcdserverpb::DeleteRangeRequest& request) {
  return {.key = request.key(), .range_end = request.range_end(), .prev_kv = request.prev_kv()};
}

store::Txn translated(const etcdserverpb::TxnRequest& request) {
  store::Txn txn;
  for (const auto& compare : request.compare()) txn.compare.push_back(condition_in(compare));
  for (const auto& operation : request.success()) txn.success.push_back(operation_in(operation));
  for (const auto& operation : request.failure()) txn.failure.push_back(operation_in(operation));
  return txn;
}

// ---- and back

void translate(const store::KeyValue& key_value, mvccpb::KeyValue& message) {
  message.set_key(key_value.key);
  message.set_create_revision(key_value.create_revision);
  message.set_mod_revision(key_value.mod_revision);
  message.set_version(key_value.version);
  message.set_value(key_value.value);
  message.set_lease(key_value.lease);
}

void translate(const store::Event& event, mvccpb::Event& message) {
  message.set_type(event.kv->deleted() ? mvccpb::Event::DELETE : mvccpb::Event::PUT);
  translate(*event.kv, *message.mutable_kv());
  if (event.prev_kv) translate(**event.prev_kv, *message.mutable_prev_kv());
}

void translate(const store::Response& answer, etcdserverpb::RangeResponse& response) {
  const auto& range = std::get<store::RangeResponse>(answer.body);
  response.mutable_header()->set_revision(answer.revision);
  for (const auto& key_value : range.kvs) translate(*key_value, *response.add_kvs());
  response.set_more(range.more);
  response.set_count(range.count);
}

void translate(const store::Response& answer, etcdserverpb::PutResponse& response) {
  const auto& put = std::get<store::PutResponse>(answer.body);
  response.mutable_header()->set_revision(answer.revision);
  if (put.prev_kv) translate(**put.prev_kv, *response.mutable_prev_kv());
}

void translate(const store::Response& answer, etcdserverpb::DeleteRangeResponse& response) {
  const auto& deletion = std::get<store::DeleteRangeResponse>(answer.body);
  response.mutable_header()->set_revision(answer.revision);
  response.set_deleted(deletion.deleted);
  for (const auto& key_value : deletion.prev_kvs) translate(*key_value, *response.add_prev_kvs());
}

void translate(const store::Response& answer, etcdserverpb::TxnResponse& response) {
  const auto& txn = std::get<store::TxnResponse>(answer.body);
  response.mutable_header()->set_revision(answer.revision);
  response.set_succeeded(txn.succeeded);
  for (const auto& part : txn.responses) translate_part(part, *response.add_responses());
}

void translate(const store::Response& answer, etcdserverpb::CompactionResponse& response) {
  response.mutable_header()->set_revision(answer.revision);
}

void translate(const store::Response& answer, etcdserverpb::LeaseGrantResponse& response) {
  const auto& lease = std::get<store::LeaseGrantResponse>(answer.body);
  response.mutable_header()->set_revision(answer.revision);
  response.set_id(lease.id);
  response.set_ttl(lease.ttl);
}

void translate(const store::Response& answer, etcdserverpb::LeaseRevokeResponse& response) {
  response.mutable_header()->set_revision(answer.revision);
}

void translate(const store::Response& answer, etcdserverpb::AlarmResponse& response) {
  response.mutable_header()->set_revision(answer.revision);
  for (const store::Alarm& alarm : std::get<store::AlarmResponse>(answer.body).alarms) {
    etcdserverpb::AlarmMember* const member = response.add_alarms();
    member->set_memberid(alarm.member);
    member->set_alarm(same_number<etcdserverpb::AlarmType>(alarm.type));
  }
}

grpc::Status status_of(store::Error error) {
  const store::ErrorText told = store::describe(error);
  return {same_number<grpc::StatusCode>(told.code), std::string(told.text)};
}

grpc::Status status_of(const member::Response& failed) {
  const grpc::Status status = status_of(failed.result.error());
  return failed.message.empty() ? status : grpc::Status(status.error_code(), failed.message);
}

}  // namespace raft::service
