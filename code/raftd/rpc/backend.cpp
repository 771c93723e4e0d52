#include "raftd/rpc/backend.h"

#include <chrono>
#include <variant>

#include "raftd/tls/tls_relay.h"

namespace raft::service {

Backend::Backend(Runtime& runtime, bool certificate_users, bool insecure)
    : runtime_(runtime), certificate_users_(certificate_users), insecure_(insecure) {
  encoder_.start({});
}

std::string Backend::token_of(const CallContext& call) {
  const auto& metadata = call.client_metadata();
  auto token = metadata.find("token");
  if (token == metadata.end()) token = metadata.find("authorization");
  return token == metadata.end() ? "" : std::string(token->second.data(), token->second.size());
}

// JSON requests arrive through an in-process channel, so their certificates never count as users.
member::RequestContext Backend::context_of(const ClientCall& call) {
  member::RequestContext context{runtime_.tokens().credentials_for(token_of(call))};
  context.connection = call.client();
  context.connection.insecure = insecure_;
  if (certificate_users_ && std::holds_alternative<member::Anonymous>(context.credentials)) {
    const auto client = relayed_client(call.peer());
    if (client && !client->common_name.empty()) {
      context.credentials = member::CommonName{client->common_name};
    }
  }
  const auto& metadata = call.client_metadata();
  const auto has_leader = metadata.find("hasleader");
  context.require_leader = has_leader != metadata.end() && has_leader->second == "true";
  using WallClock = std::chrono::system_clock;
  if (const auto deadline = call.deadline(); deadline != WallClock::time_point::max()) {
    context.timeout = std::chrono::ceil<std::chrono::milliseconds>(deadline - WallClock::now());
  }
  return context;
}

void Backend::submit(const ClientCall& call, member::Request request, member::Callback callback) {
  runtime_.submit(std::move(request), context_of(call), std::move(callback));
}

Unary* Backend::serve(ClientCall& call, member::Request request, Responder respond) {
  if (call.refused()) return reject(call, store::Error::too_many_requests);
  Unary* const reactor = call.unary_reactor();
  submit(call, std::move(request),
         [&call, respond = std::move(respond)](const member::Response& done) mutable {
           call.finish(done.result ? respond(done) : status_of(done));
         });
  return reactor;
}

void Backend::stop_waiters() {
  runtime_.query([this](member::Member&) { waiters_stop_.request_stop(); });
}

// If gRPC's shutdown has to end a stream, it may send CANCELLED as a second status.
void Backend::stop_serving() {
  runtime_.query([this](member::Member& member) {
    member.stop_serving();
    streams_stop_.request_stop();
  });
}

void set_header(const member::Header& header, etcdserverpb::ResponseHeader& message) {
  message.set_cluster_id(header.cluster_id);
  message.set_member_id(header.member_id);
  message.set_revision(header.revision);
  message.set_raft_term(header.raft_term);
}

Unary* reject(CallContext& call, const grpc::Status& status) {
  auto& client_call = dynamic_cast<ClientCall&>(call);
  Unary* const reactor = client_call.unary_reactor();
  client_call.finish(status);
  return reactor;
}

}  // namespace raft::service
