// The Lease service.

#include <rpc.grpc.pb.h>

#include <cstddef>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "raftd/rpc/backend.h"
#include "raftd/rpc/services.h"
#include "raftd/rpc/stream_context.h"

namespace raft::service {
namespace {

using KeepAliveReactor = grpc::ServerBidiReactor<etcdserverpb::LeaseKeepAliveRequest,
                                                 etcdserverpb::LeaseKeepAliveResponse>;

// Keeps many renewals in flight, so that they share round trips, and responds in request order.
class KeepAliveStream final : public KeepAliveReactor {
 public:
  KeepAliveStream(Backend& backend, ClientCall& call)
      : runtime_(backend.runtime()), call_(call), context_(backend, call), self_(this) {
    {
      const std::lock_guard lock(mutex_);
      call.refused() ? finish(status_of(store::Error::too_many_requests)) : pump();
    }
    on_stop_.emplace(backend.streams_stop_token(), [this] {
      const std::lock_guard lock(mutex_);
      stopping_ = true;
      pump();
    });
  }

 private:
  struct Renewal {
    store::LeaseId lease = 0;
    std::optional<member::Response> response = {};
  };

  static constexpr std::size_t max_in_flight = 4096;
  static constexpr std::size_t bytes_per_renewal = 1024;
  static constexpr std::size_t renewals_per_reservation = 8;

  void OnReadDone(bool ok) override {
    const std::lock_guard lock(mutex_);
    reading_ = false;
    client_done_ = !ok;
    if (ok && !finished_) {
      call_.count_received(request_.ByteSizeLong());
      // Besides the ID, the request may have megabytes of unknown fields.
      Renewal& renewal = renewals_.emplace_back(std::exchange(request_, {}).id());
      runtime_.submit(member::KeepAliveRequest{renewal.lease}, context_.next(),
                      [self = self_, &renewal](member::Response response) {
                        const std::lock_guard inner(self->mutex_);
                        renewal.response = std::move(response);
                        self->pump();
                      });
    }
    pump();
  }

  void OnWriteDone(bool ok) override {
    const std::lock_guard lock(mutex_);
    writing_ = false;
    ok ? pump() : finish(grpc::Status::CANCELLED);
  }

  void OnDone() override {
    std::shared_ptr<KeepAliveStream> self;
    const std::lock_guard lock(mutex_);
    self.swap(self_);
  }

  // Starts whatever can start now. The caller holds the mutex.
  void pump() {
    if (finished_) return;
    if (!writing_ && !renewals_.empty() && renewals_.front().response) write_first();
    if (finished_) return;
    if (stopping_ && !writing_) return finish(status_of(store::Error::stopped));
    if (client_done_) {
      if (!writing_ && renewals_.empty()) finish(grpc::Status::OK);
    } else if (!reading_ && has_room()) {
      reading_ = true;
      StartRead(&request_);
    }
  }

  bool has_room() {
    const std::size_t wanted =
        renewals_.size() / renewals_per_reservation * renewals_per_reservation;
    if (wanted != reserved_ && !call_.hold(wanted * bytes_per_renewal)) return false;
    reserved_ = wanted;
    return renewals_.size() < max_in_flight;
  }

  void write_first() {
    const member::Response& done = *renewals_.front().response;
    if (!done.result) return finish(status_of(done));
    set_header(done.header, *response_.mutable_header());
    response_.set_id(renewals_.front().lease);
    response_.set_ttl(std::get<member::LeaseStatus>(*done.result).ttl);
    renewals_.pop_front();
    writing_ = true;
    call_.count_sent(response_.ByteSizeLong());
    StartWrite(&response_);
  }

  void finish(const grpc::Status& status) {
    finished_ = true;
    call_.finish(*this, status);
  }

  Runtime& runtime_;
  ClientCall& call_;  // valid until finished_
  const StreamContext context_;
  std::mutex mutex_;                       // guards the rest
  std::shared_ptr<KeepAliveStream> self_;  // pending renewals may outlive the call
  std::deque<Renewal> renewals_;
  std::size_t reserved_ = 0;
  etcdserverpb::LeaseKeepAliveRequest request_;
  etcdserverpb::LeaseKeepAliveResponse response_;
  bool reading_ = false;
  bool writing_ = false;
  bool client_done_ = false;
  bool stopping_ = false;
  bool finished_ = false;
  StopCallback on_stop_;  // last, because its destructor waits for a callback that uses the rest
};

class LeaseService final : public etcdserverpb::Lease::CallbackService {
 public:
  explicit LeaseService(Backend& backend) : backend_(backend) {}

 private:
  Unary* LeaseGrant(CallContext* context, const etcdserverpb::LeaseGrantRequest* request,
                    etcdserverpb::LeaseGrantResponse* response) override {
    const store::LeaseGrant grant{.id = request->id(), .ttl = request->ttl()};
    return backend_.serve(counted(context, request), member::WriteRequest{grant}, response,
                          fill_from_store);
  }

  Unary* LeaseRevoke(CallContext* context, const etcdserverpb::LeaseRevokeRequest* request,
                     etcdserverpb::LeaseRevokeResponse* response) override {
    return backend_.serve(counted(context, request),
                          member::WriteRequest{store::LeaseRevoke{request->id()}}, response);
  }

  KeepAliveReactor* LeaseKeepAlive(CallContext* context) override {
    return new KeepAliveStream(backend_, counted(context, nullptr));
  }

  Unary* LeaseTimeToLive(CallContext* context, const etcdserverpb::LeaseTimeToLiveRequest* request,
                         etcdserverpb::LeaseTimeToLiveResponse* response) override {
    response->set_id(request->id());
    const auto fill = [](const member::Result& result, const member::Member&, auto& out) {
      const auto& status = std::get<member::LeaseStatus>(result);
      out.set_ttl(status.ttl);
      out.set_grantedttl(status.granted_ttl);
      for (const std::string& key : status.keys) out.add_keys(key);
    };
    return backend_.serve(counted(context, request),
                          member::TimeToLiveRequest{request->id(), request->keys()}, response,
                          fill);
  }

  Unary* LeaseLeases(CallContext* context, const etcdserverpb::LeaseLeasesRequest* request,
                     etcdserverpb::LeaseLeasesResponse* response) override {
    const auto fill = [](const member::Result&, const member::Member& member, auto& out) {
      for (const store::Lease& lease : member.state().store().leases().all()) {
        out.add_leases()->set_id(lease.id);
      }
    };
    const member::InspectRequest inspect{member::Privilege::read_leased_keys,
                                         /*linearizable=*/true};
    return backend_.serve(counted(context, request), inspect, response, fill);
  }

  Backend& backend_;
};

}  // namespace

std::unique_ptr<grpc::Service> make_lease_service(Backend& backend) {
  return std::make_unique<LeaseService>(backend);
}

}  // namespace raft::service
