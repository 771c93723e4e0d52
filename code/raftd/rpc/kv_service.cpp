// The KV service. Its responses can be large, so it encodes them itself.

#include <rpc.grpc.pb.h>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <string>
#include <utility>
#include <variant>

#include "raftd/rpc/backend.h"
#include "raftd/rpc/raw_message.h"
#include "raftd/rpc/response_encoder.h"
#include "raftd/rpc/services.h"
#include "raftd/store/request_check.h"

namespace raft::service {
namespace {

// Passes the encoded response to `finish`, from another thread if encoding takes long.
template <class Finish>
void encode(Backend& backend, member::Response done, Finish finish) {
  const auto& response = std::get<store::Response>(*done.result);
  if (is_quick_to_encode(response)) return finish(encode_response(done.header, response));
  backend.encode_in_background([done = std::move(done), finish]() mutable {
    finish(encode_response(done.header, std::get<store::Response>(*done.result)));
  });
}

// A read that may return many keys. It waits while its connection has too much left to receive,
// and is dropped if the client cancels it.
class RangeCall final : public Unary {
 public:
  RangeCall(Backend& backend, CallContext& call, member::ReadRequest read,
            grpc::ByteBuffer& response)
      : backend_(backend),
        call_(dynamic_cast<ClientCall&>(call)),
        connection_(call_.connection()),
        read_(std::move(read)),
        context_(backend.context_of(call_)),
        response_(response) {
    call_.delay_shutdown();
    backend_.runtime().post([this](member::Member& member) {
      backend_.shares().ask(connection_, [this, &member] { start(member); });
    });
  }

 private:
  static constexpr std::size_t negligible_bytes = 16 << 10;

  void start(member::Member& member) {
    if (canceled_) return fail(status_of(store::Error::canceled));
    const auto callback = [this](member::Response done) {
      if (!done.result) return fail(status_of(done));
      encode(backend_, std::move(done), [this](grpc::ByteBuffer bytes) { respond(bytes); });
    };
    id_ = member.submit(std::move(read_), std::move(context_), callback);
  }

  void fail(const grpc::Status& status) {
    backend_.shares().answered(connection_, 0);
    call_.finish(*this, status);
  }

  // On any thread.
  void respond(grpc::ByteBuffer& bytes) {
    held_ = bytes.Length() < negligible_bytes ? 0 : bytes.Length();
    call_.count_sent(bytes.Length());
    response_.Swap(&bytes);
    backend_.runtime().post(
        [this](member::Member&) { backend_.shares().answered(connection_, held_); });
    call_.finish(*this, grpc::Status::OK);
  }

  void OnCancel() override {
    backend_.runtime().post([this](member::Member& member) {
      canceled_ = true;
      member.cancel(id_);
    });
  }

  void OnDone() override {
    backend_.runtime().post([this](member::Member&) {
      if (held_ > 0) backend_.shares().taken(connection_, held_);
      delete this;
    });
  }

  Backend& backend_;
  ClientCall& call_;  // valid until the call is finished
  const std::string connection_;
  member::ReadRequest read_;
  member::RequestContext context_;
  grpc::ByteBuffer& response_;
  member::RequestId id_ = 0;
  std::size_t held_ = 0;
  bool canceled_ = false;
};

// As in etcd, a transaction is serializable only if all of its operations are serializable reads.
bool all_serializable(const etcdserverpb::TxnRequest& txn) {
  const auto serializable = [](const etcdserverpb::RequestOp& operation) {
    return operation.has_request_range() && operation.request_range().serializable();
  };
  return std::ranges::all_of(txn.success(), serializable) &&
         std::ranges::all_of(txn.failure(), serializable);
}

bool has_valid_sort_options(const etcdserverpb::RangeRequest& range) {
  return etcdserverpb::RangeRequest::SortOrder_IsValid(range.sort_order()) &&
         etcdserverpb::RangeRequest::SortTarget_IsValid(range.sort_target());
}

// Rejects what the store's types cannot represent: unknown enum values and empty operations.
grpc::Status check_txn(const etcdserverpb::TxnRequest& txn, std::size_t max_ops) {
  // The member would reject this too, but only after it had been translated at great cost.
  const int most = std::max({txn.compare_size(), txn.success_size(), txn.failure_size()});
  if (static_cast<std::size_t>(most) > max_ops) return status_of(store::Error::too_many_operations);
  for (const etcdserverpb::Compare& compare : txn.compare()) {
    if (!etcdserverpb::Compare::CompareResult_IsValid(compare.result()) ||
        !etcdserverpb::Compare::CompareTarget_IsValid(compare.target())) {
      return {grpc::StatusCode::INVALID_ARGUMENT, "etcdserver: invalid compare result or target"};
    }
  }
  for (const auto* branch : {&txn.success(), &txn.failure()}) {
    for (const etcdserverpb::RequestOp& operation : *branch) {
      if (operation.request_case() == etcdserverpb::RequestOp::REQUEST_NOT_SET) {
        return status_of(store::Error::key_not_found);  // etcd's choice of error
      }
      if (operation.has_request_range() && !has_valid_sort_options(operation.request_range())) {
        return status_of(store::Error::invalid_sort_option);
      }
      if (!operation.has_request_txn()) continue;
      if (auto status = check_txn(operation.request_txn(), max_ops); !status.ok()) return status;
    }
  }
  return grpc::Status::OK;
}

using KV = etcdserverpb::KV;
using RawKvService = KV::WithRawCallbackMethod_Range<
    KV::WithRawCallbackMethod_Put<KV::WithRawCallbackMethod_DeleteRange<
        KV::WithRawCallbackMethod_Txn<KV::WithCallbackMethod_Compact<KV::Service>>>>>;

class KvService final : public RawKvService {
 public:
  KvService(Backend& backend, std::size_t max_txn_ops)
      : backend_(backend), max_txn_ops_(max_txn_ops) {}

 private:
  using Bytes = grpc::ByteBuffer;

  Unary* Put(CallContext* context, const Bytes* bytes, Bytes* response) override {
    etcdserverpb::PutRequest request;
    if (Unary* const rejected = admit(*context, *bytes, request)) return rejected;
    std::string value = std::exchange(*request.mutable_value(), {});  // saves a copy
    store::Put put = translated(request);
    put.value = std::move(value);
    return submit(*context, member::WriteRequest{std::move(put)}, response);
  }

  Unary* submit(CallContext& context, member::Request request, Bytes* response) {
    auto& call = dynamic_cast<ClientCall&>(context);
    Unary* const reactor = call.unary_reactor();
    const auto respond = [this, &call, response](member::Response done) {
      if (!done.result) return call.finish(status_of(done));
      encode(backend_, std::move(done), [&call, response](Bytes encoded) {
        call.count_sent(encoded.Length());
        response->Swap(&encoded);
        call.finish(grpc::Status::OK);
      });
    };
    backend_.submit(call, std::move(request), respond);
    return reactor;
  }

  Unary* Range(CallContext* context, const Bytes* bytes, Bytes* response) override {
    etcdserverpb::RangeRequest request;
    if (Unary* const rejected = admit(*context, *bytes, request)) return rejected;
    if (!has_valid_sort_options(request)) {
      return reject(*context, store::Error::invalid_sort_option);
    }
    member::ReadRequest read{translated(request), request.serializable()};
    if (request.range_end().empty()) return submit(*context, std::move(read), response);
    return new RangeCall(backend_, *context, std::move(read), *response);
  }

  Unary* DeleteRange(CallContext* context, const Bytes* bytes, Bytes* response) override {
    etcdserverpb::DeleteRangeRequest request;
    if (Unary* const rejected = admit(*context, *bytes, request)) return rejected;
    return submit(*context, member::WriteRequest{translated(request)}, response);
  }

  Unary* Txn(CallContext* context, const Bytes* bytes, Bytes* response) override {
    etcdserverpb::TxnRequest request;
    if (Unary* const rejected = admit(*context, *bytes, request)) return rejected;
    const grpc::Status status = check_txn(request, max_txn_ops_);
    if (!status.ok()) return reject(*context, status);
    store::Txn txn = translated(request);
    if (!store::only_reads(txn)) {
      return submit(*context, member::WriteRequest{std::move(txn)}, response);
    }
    return new RangeCall(backend_, *context, {std::move(txn), all_serializable(request)},
                         *response);
  }

  Unary* Compact(CallContext* context, const etcdserverpb::CompactionRequest* request,
                 etcdserverpb::CompactionResponse* response) override {
    return backend_.serve(counted(context, request),
                          member::WriteRequest{store::Compact{request->revision()}}, response);
  }

  // Parses the request and reserves its memory. Returns null if the call may go on.
  static Unary* admit(CallContext& call, const Bytes& bytes, google::protobuf::Message& request) {
    if (!parse_message(bytes, request)) return reject(call, malformed_message());
    if (counted(&call, &request).refused()) return reject(call, store::Error::too_many_requests);
    return nullptr;
  }

  Backend& backend_;
  std::size_t max_txn_ops_;
};

}  // namespace

std::unique_ptr<grpc::Service> make_kv_service(Backend& backend, std::size_t max_txn_ops) {
  return std::make_unique<KvService>(backend, max_txn_ops);
}

}  // namespace raft::service
