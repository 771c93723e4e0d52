// The Cluster service.

#include <rpc.grpc.pb.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raftd/rpc/backend.h"
#include "raftd/rpc/services.h"

namespace raft::service {
namespace {

using ChangeKind = member::MemberChange::Kind;

void describe_member(const member::Member& local, const AddressBook::Entry& entry,
                     etcdserverpb::Member& out) {
  out.set_id(entry.id);
  out.set_name(entry.name);
  out.set_islearner(local.configuration().learners.contains(entry.seat));
  for (const std::string& url : entry.peer_urls) out.add_peerurls(url);
  for (const std::string& url : entry.client_urls) out.add_clienturls(url);
}

template <class Response>
void list_members(const member::Member& local, Response& response) {
  const ServerSet current = local.configuration().everyone();
  for (const AddressBook::Entry& entry : local.book().members()) {
    if (!current.empty() && !current.contains(entry.seat)) continue;
    describe_member(local, entry, *response.add_members());
  }
}

// Sorted, as in --initial-cluster. Nothing if there is none, or one is invalid.
std::optional<std::vector<std::string>> valid_peer_urls(
    const google::protobuf::RepeatedPtrField<std::string>& field) {
  std::vector<std::string> urls(field.begin(), field.end());
  std::ranges::sort(urls);
  const auto valid = [](const std::string& url) { return host_and_port(url).has_value(); };
  if (urls.empty() || !std::ranges::all_of(urls, valid)) return std::nullopt;
  return urls;
}

class ClusterService final : public etcdserverpb::Cluster::CallbackService {
 public:
  explicit ClusterService(Backend& backend) : backend_(backend) {}

 private:
  Unary* MemberList(CallContext* context, const etcdserverpb::MemberListRequest* request,
                    etcdserverpb::MemberListResponse* response) override {
    const member::InspectRequest inspect{member::Privilege::any_user, request->linearizable()};
    return backend_.serve(counted(context, request), inspect, response,
                          [](const member::Result&, const member::Member& local, auto& out) {
                            list_members(local, out);
                          });
  }

  Unary* MemberAdd(CallContext* context, const etcdserverpb::MemberAddRequest* request,
                   etcdserverpb::MemberAddResponse* response) override {
    auto urls = valid_peer_urls(request->peerurls());
    if (!urls) return reject(*context, store::Error::bad_member_urls);
    const AddressBook::Entry added{.peer_urls = *std::move(urls),
                                   .stays_learner = request->islearner()};
    return change(counted(context, request), {ChangeKind::add, added}, response);
  }

  Unary* MemberRemove(CallContext* context, const etcdserverpb::MemberRemoveRequest* request,
                      etcdserverpb::MemberRemoveResponse* response) override {
    return change(counted(context, request), {ChangeKind::remove, {.id = request->id()}}, response);
  }

  Unary* MemberUpdate(CallContext* context, const etcdserverpb::MemberUpdateRequest* request,
                      etcdserverpb::MemberUpdateResponse* response) override {
    auto urls = valid_peer_urls(request->peerurls());
    if (!urls) return reject(*context, store::Error::bad_member_urls);
    const AddressBook::Entry updated{.peer_urls = *std::move(urls), .id = request->id()};
    return change(counted(context, request), {ChangeKind::update, updated}, response);
  }

  Unary* MemberPromote(CallContext* context, const etcdserverpb::MemberPromoteRequest* request,
                       etcdserverpb::MemberPromoteResponse* response) override {
    return change(counted(context, request), {ChangeKind::promote, {.id = request->id()}},
                  response);
  }

  template <class Response>
  Unary* change(ClientCall& call, member::MemberChange wanted, Response* response) {
    const auto fill = [](const member::Result& result, const member::Member& local, Response& out) {
      list_members(local, out);
      if constexpr (requires { out.mutable_member(); }) {
        const AddressBook::Entry* const added = local.book().find(std::get<MemberId>(result).value);
        if (added != nullptr) describe_member(local, *added, *out.mutable_member());
      }
    };
    return backend_.serve(call, member::MemberChangeRequest{std::move(wanted)}, response, fill);
  }

  Backend& backend_;
};

}  // namespace

std::unique_ptr<grpc::Service> make_cluster_service(Backend& backend) {
  return std::make_unique<ClusterService>(backend);
}

}  // namespace raft::service
