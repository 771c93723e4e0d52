// The Lock and Election services. Both keep their clients in a queue of keys (member/queue.h).

#include <election.grpc.pb.h>
#include <lock.grpc.pb.h>

#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "raftd/member/election_observer.h"
#include "raftd/member/lock_waiter.h"
#include "raftd/rpc/backend.h"
#include "raftd/rpc/services.h"
#include "raftd/rpc/stream_context.h"

namespace raft::service {
namespace {

// etcd gives these errors no code.
grpc::Status queue_error(const char* text) { return {grpc::StatusCode::UNKNOWN, text}; }

// A call that finishes when the client is first in the queue. A client that cancels leaves it.
class WaitCall final : public Unary {
 public:
  using Fill = std::function<void(const member::LockResult&)>;

  static Unary* start(Backend& backend, ClientCall& call, member::Place place,
                      const google::protobuf::Message& response, Fill fill) {
    if (call.refused()) return reject(call, store::Error::too_many_requests);
    auto* const self = new WaitCall(backend.runtime(), call, response, std::move(fill));
    call.delay_shutdown();
    self->runtime_.post([self, place = std::move(place), stop = backend.waiters_stop_token(),
                         context = backend.context_of(call)](member::Member& member) {
      self->waiter_ = member::LockWaiter::start(
          member, place, context, [self](const auto& result) { self->finish(result); });
      self->on_stop_.emplace(stop, [self] { self->waiter_->stop_waiting(); });
    });
    return self;
  }

 private:
  WaitCall(Runtime& runtime, ClientCall& call, const google::protobuf::Message& response, Fill fill)
      : runtime_(runtime), call_(call), response_(response), fill_(std::move(fill)) {}

  void finish(const std::expected<member::LockResult, store::Error>& result) {
    if (!result) return call_.finish(*this, failure_status(result.error()));
    if (result->revision == 0) {
      return call_.finish(
          *this, queue_error("the lease expired or was revoked while the request was waiting"));
    }
    fill_(*result);
    call_.count_sent(response_.ByteSizeLong());
    call_.finish(*this, grpc::Status::OK);
  }
  grpc::Status failure_status(store::Error error) const {
    member::Response failed{.result = std::unexpected(error)};
    if (error == store::Error::unfounded) {
      failed.message = runtime_.member().describe_missing_founders().value_or("");
    }
    return status_of(failed);
  }
  void OnCancel() override {
    runtime_.post([this](member::Member&) { waiter_->cancel(); });
  }
  void OnDone() override {
    runtime_.post([this](member::Member&) { delete this; });
  }

  Runtime& runtime_;
  ClientCall& call_;  // valid until the call is finished
  const google::protobuf::Message& response_;
  Fill fill_;
  std::shared_ptr<member::LockWaiter> waiter_;
  StopCallback on_stop_;
};

// All of its state belongs to the loop's thread.
class ObserveStream final : public grpc::ServerWriteReactor<v3electionpb::LeaderResponse> {
 public:
  ObserveStream(Backend& backend, ClientCall& call, std::string election)
      : runtime_(backend.runtime()), call_(call) {
    runtime_.post([this, election = std::move(election), stop = backend.streams_stop_token(),
                   context = backend.context_of(call)](member::Member& member) {
      observer_ = member::ElectionObserver::start(
          member, election, context,
          {[this](const member::Header& header, const store::KeyValue& kv) { write(header, kv); },
           [this](store::Error error) { end(status_of(error)); },
           [this](store::Error error) { end(resumable_status(error)); }});
      if (call_.refused()) end(status_of(store::Error::too_many_requests));
      on_stop_.emplace(stop, [this] { end(status_of(store::Error::stopped)); });
    });
  }

 private:
  void write(const member::Header& header, const store::KeyValue& leader) {
    if (!call_.hold(copies_of_a_message * leader.bytes())) return end(no_room_for_stream());
    set_header(header, *response_.mutable_header());
    translate(leader, *response_.mutable_kv());
    writing_ = true;
    call_.count_sent(response_.ByteSizeLong());
    StartWrite(&response_);
  }
  void end(const grpc::Status& status) {
    if (end_) return;
    end_ = status;
    observer_->stop();
    if (!writing_) call_.finish(*this, status);
  }
  void OnWriteDone(bool) override {
    runtime_.post([this](member::Member&) {
      writing_ = false;
      if (end_) return call_.finish(*this, *end_);
      response_ = {};
      call_.hold(0);
      observer_->next();
    });
  }
  void OnCancel() override {
    runtime_.post([this](member::Member&) { end(grpc::Status::CANCELLED); });
  }
  void OnDone() override {
    runtime_.post([this](member::Member&) { delete this; });
  }

  Runtime& runtime_;
  ClientCall& call_;  // valid until the stream has ended
  std::shared_ptr<member::ElectionObserver> observer_;
  v3electionpb::LeaderResponse response_;
  bool writing_ = false;
  std::optional<grpc::Status> end_;
  StopCallback on_stop_;
};

class LockService final : public v3lockpb::Lock::CallbackService {
 public:
  explicit LockService(Backend& backend) : backend_(backend) {}

 private:
  Unary* Lock(CallContext* context, const v3lockpb::LockRequest* request,
              v3lockpb::LockResponse* response) override {
    return WaitCall::start(backend_, counted(context, request),
                           {.queue = request->name(), .lease = request->lease()}, *response,
                           [response](const member::LockResult& result) {
                             set_header(result.header, *response->mutable_header());
                             response->set_key(result.place.key());
                           });
  }

  Unary* Unlock(CallContext* context, const v3lockpb::UnlockRequest* request,
                v3lockpb::UnlockResponse* response) override {
    return backend_.serve(counted(context, request),
                          member::WriteRequest{store::DeleteRange{request->key()}}, response);
  }

  Backend& backend_;
};

class ElectionService final : public v3electionpb::Election::CallbackService {
 public:
  explicit ElectionService(Backend& backend) : backend_(backend) {}

 private:
  Unary* Campaign(CallContext* context, const v3electionpb::CampaignRequest* request,
                  v3electionpb::CampaignResponse* response) override {
    return WaitCall::start(backend_, counted(context, request),
                           {request->name(), request->value(), request->lease()}, *response,
                           [response](const member::LockResult& result) {
                             set_header(result.header, *response->mutable_header());
                             v3electionpb::LeaderKey& leader = *response->mutable_leader();
                             leader.set_name(result.place.queue);
                             leader.set_key(result.place.key());
                             leader.set_rev(result.revision);
                             leader.set_lease(result.place.lease);
                           });
  }

  Unary* Proclaim(CallContext* context, const v3electionpb::ProclaimRequest* request,
                  v3electionpb::ProclaimResponse* response) override {
    if (!request->has_leader()) return reject(*context, missing_leader_key());
    const v3electionpb::LeaderKey& leader = request->leader();
    const store::Put put{leader.key(), request->value(), leader.lease()};
    const auto check = [](const member::Result& result, const auto&...) {
      const auto& txn = std::get<store::TxnResponse>(std::get<store::Response>(result).body);
      return txn.succeeded ? grpc::Status::OK : queue_error("election: not leader");
    };
    return backend_.serve(counted(context, request),
                          member::WriteRequest{member::if_kept(leader.key(), leader.rev(), {put})},
                          response, check);
  }

  Unary* Leader(CallContext* context, const v3electionpb::LeaderRequest* request,
                v3electionpb::LeaderResponse* response) override {
    const auto fill = [](const member::Result& result, const member::Member&, auto& out) {
      const auto& range = std::get<store::RangeResponse>(std::get<store::Response>(result).body);
      if (range.kvs.empty()) return queue_error("election: no leader");
      translate(*range.kvs.front(), *out.mutable_kv());
      return grpc::Status::OK;
    };
    return backend_.serve(counted(context, request),
                          member::ReadRequest{member::first_in(request->name())}, response, fill);
  }

  grpc::ServerWriteReactor<v3electionpb::LeaderResponse>* Observe(
      CallContext* context, const v3electionpb::LeaderRequest* request) override {
    return new ObserveStream(backend_, counted(context, request), request->name());
  }

  // It is no error to resign after losing the leadership.
  Unary* Resign(CallContext* context, const v3electionpb::ResignRequest* request,
                v3electionpb::ResignResponse* response) override {
    if (!request->has_leader()) return reject(*context, missing_leader_key());
    const v3electionpb::LeaderKey& leader = request->leader();
    const store::Txn resign =
        member::if_kept(leader.key(), leader.rev(), {store::DeleteRange{leader.key()}});
    return backend_.serve(counted(context, request), member::WriteRequest{resign}, response);
  }

  static grpc::Status missing_leader_key() {
    return queue_error("\"leader\" field must be provided");
  }

  Backend& backend_;
};

}  // namespace

std::unique_ptr<grpc::Service> make_lock_service(Backend& backend) {
  return std::make_unique<LockService>(backend);
}

std::unique_ptr<grpc::Service> make_election_service(Backend& backend) {
  return std::make_unique<ElectionService>(backend);
}

}  // namespace raft::service
