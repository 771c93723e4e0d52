// The Maintenance service.

#include <rpc.grpc.pb.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raftd/rpc/backend.h"
#include "raftd/rpc/services.h"
#include "raftd/rpc/snapshot_stream.h"

namespace raft::service {
namespace {

// "3.4" or "3.4.23"
bool is_version(const std::string& text) {
  const auto dots = std::ranges::count(text, '.');
  return (dots == 1 || dots == 2) && text.find_first_not_of("0123456789.") == std::string::npos &&
         !("." + text + ".").contains("..");
}

void fill_status(const member::Result&, const member::Member& local,
                 etcdserverpb::StatusResponse& out) {
  const member::Status status = local.status();
  const auto bytes = static_cast<std::int64_t>(local.state().store().bytes());
  out.set_version(interface_version);
  out.set_dbsize(bytes);
  out.set_dbsizeinuse(bytes);
  out.set_leader(status.leader);
  out.set_raftindex(status.commit_index.value);
  out.set_raftterm(status.term.value);
  out.set_raftappliedindex(status.applied_index.value);
  out.set_islearner(local.configuration().learners.contains(status.slot));
  if (status.leader == 0) {
    out.add_errors(std::string(store::describe(store::Error::no_leader).text));
  }
  if (const auto missing = local.describe_missing_founders()) out.add_errors(*missing);
  for (const store::Alarm& alarm : local.state().store().alarms()) {
    const auto type = static_cast<etcdserverpb::AlarmType>(alarm.type);
    out.add_errors("memberID:" + std::to_string(alarm.member) +
                   " alarm:" + etcdserverpb::AlarmType_Name(type));
  }
}

class MaintenanceService final : public etcdserverpb::Maintenance::CallbackService {
 public:
  explicit MaintenanceService(Backend& backend) : backend_(backend) {}

 private:
  Unary* Alarm(CallContext* context, const etcdserverpb::AlarmRequest* request,
               etcdserverpb::AlarmResponse* response) override {
    if (!etcdserverpb::AlarmRequest::AlarmAction_IsValid(request->action()) ||
        !etcdserverpb::AlarmType_IsValid(request->alarm())) {
      return reject(*context, grpc::Status(grpc::StatusCode::INVALID_ARGUMENT,
                                           "etcdserver: invalid alarm action or type"));
    }
    ClientCall& call = counted(context, request);
    const store::Alarm alarm{request->memberid(), static_cast<store::AlarmType>(request->alarm())};
    if (request->action() == etcdserverpb::AlarmRequest::ACTIVATE) {
      return backend_.serve(call, member::WriteRequest{store::RaiseAlarm{alarm}}, response,
                            fill_from_store);
    }
    if (request->action() == etcdserverpb::AlarmRequest::DEACTIVATE) {
      return backend_.serve(call, member::WriteRequest{store::ClearAlarm{alarm}}, response,
                            fill_from_store);
    }
    const auto list = [alarm](const member::Result&, const member::Member& local, auto& out) {
      store::AlarmResponse active{local.state().store().alarms()};
      if (alarm.type != store::AlarmType::none) {
        std::erase_if(active.alarms, [&](const auto& other) { return other.type != alarm.type; });
      }
      translate(store::Response{.body = std::move(active)}, out);
    };
    const member::InspectRequest inspect{member::Privilege::any_user, /*linearizable=*/true};
    return backend_.serve(call, inspect, response, list);
  }

  Unary* Status(CallContext* context, const etcdserverpb::StatusRequest* request,
                etcdserverpb::StatusResponse* response) override {
    return backend_.serve(counted(context, request),
                          member::InspectRequest{member::Privilege::any_user}, response,
                          fill_status);
  }

  Unary* Hash(CallContext* context, const etcdserverpb::HashRequest* request,
              etcdserverpb::HashResponse* response) override {
    return backend_.serve(counted(context, request), member::HashRequest{}, response,
                          [](const member::Result& result, const member::Member&, auto& out) {
                            out.set_hash(std::get<store::StateHash>(result).hash);
                          });
  }

  Unary* HashKV(CallContext* context, const etcdserverpb::HashKVRequest* request,
                etcdserverpb::HashKVResponse* response) override {
    const auto fill = [](const member::Result& result, const member::Member&, auto& out) {
      const auto& hash = std::get<store::StateHash>(result);
      out.set_hash(hash.hash);
      out.set_hash_revision(hash.revision);
      out.set_compact_revision(hash.compacted);
    };
    return backend_.serve(counted(context, request), member::HashRequest{request->revision()},
                          response, fill);
  }

  grpc::ServerWriteReactor<etcdserverpb::SnapshotResponse>* Snapshot(
      CallContext* context, const etcdserverpb::SnapshotRequest* request) override {
    return new SnapshotStream(backend_, counted(context, request));
  }

  Unary* MoveLeader(CallContext* context, const etcdserverpb::MoveLeaderRequest* request,
                    etcdserverpb::MoveLeaderResponse* response) override {
    return backend_.serve(counted(context, request), member::MoveLeaderRequest{request->targetid()},
                          response);
  }

  // There is nothing to defragment: the store is in memory, and a snapshot is written whole.
  Unary* Defragment(CallContext* context, const etcdserverpb::DefragmentRequest* request,
                    etcdserverpb::DefragmentResponse* response) override {
    return backend_.serve(counted(context, request),
                          member::InspectRequest{member::Privilege::root}, response);
  }

  // raftd supports no downgrade, so no target is valid.
  Unary* Downgrade(CallContext* context, const etcdserverpb::DowngradeRequest* request,
                   etcdserverpb::DowngradeResponse* response) override {
    const auto fail = [request](const auto&...) -> grpc::Status {
      if (request->action() == etcdserverpb::DowngradeRequest::CANCEL) {
        return {grpc::StatusCode::FAILED_PRECONDITION, "etcdserver: no inflight downgrade job"};
      }
      return {grpc::StatusCode::INVALID_ARGUMENT,
              is_version(request->version()) ? "etcdserver: invalid downgrade target version"
                                             : "etcdserver: wrong downgrade target version format"};
    };
    return backend_.serve(counted(context, request),
                          member::InspectRequest{member::Privilege::root}, response, fail);
  }

  Backend& backend_;
};

}  // namespace

std::unique_ptr<grpc::Service> make_maintenance_service(Backend& backend) {
  return std::make_unique<MaintenanceService>(backend);
}

}  // namespace raft::service
