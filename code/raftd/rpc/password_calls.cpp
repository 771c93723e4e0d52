#include "raftd/rpc/password_calls.h"

#include <utility>
#include <variant>

namespace raft::service {
namespace {

// etcd's Go client logs in before it reopens a watch stream. It retries that only after UNAVAILABLE
// with a text that is none of etcd's, and otherwise closes its watches for good.
grpc::Status login_status(store::Error error) {
  grpc::Status status = status_of(error);
  const bool temporary = error == store::Error::timeout || error == store::Error::stopped ||
                         error == store::Error::too_many_requests;
  if (!temporary) return status;
  return {grpc::StatusCode::UNAVAILABLE, status.error_message() + "; retry the login"};
}

grpc::Status login_status(const member::Response& failed) {
  return failed.message.empty() ? login_status(failed.result.error()) : status_of(failed);
}

// The call is canceled when its client disconnects or its deadline passes.
PasswordThread::Job password_job(ClientCall& call, Task run) {
  return {.abandoned = [&call] { return call.IsCancelled(); },
          .run = std::move(run),
          .discard = [&call] { call.finish(status_of(store::Error::canceled)); }};
}

}  // namespace

Unary* PasswordCalls::authenticate(ClientCall& call,
                                   const etcdserverpb::AuthenticateRequest& request,
                                   etcdserverpb::AuthenticateResponse& response) {
  if (call.refused()) return reject(call, login_status(store::Error::too_many_requests));
  Unary* const reactor = call.unary_reactor();
  // A client may send its expired token along with the password.
  member::RequestContext context = backend_.context_of(call);
  context.credentials = member::Anonymous{};
  // As in etcd, `hasleader` counts only when the call arrives.
  const member::RequestContext on_arrival = context;
  context.require_leader = false;
  const auto look_up = [this, &request, &response, &call,
                        context](const member::Response& caught_up) {
    if (!caught_up.result) return call.finish(login_status(caught_up));
    const security::Users& users = backend_.runtime().member().state().users();
    if (!users.enabled()) return call.finish(status_of(store::Error::auth_not_enabled));
    const auto found = users.users().find(request.name());
    const std::string hash = found == users.users().end() ? "" : found->second.password_hash;
    const security::Recognised user{request.name(), users.revision()};
    const auto check = [this, &request, &response, &call, context, hash, user] {
      if (fits(request.password(), hash)) return issue_token(user, context, response, call);
      call.finish(status_of(store::Error::auth_failed));
    };
    if (passwords_.add(password_job(call, check))) return;
    call.finish(login_status(store::Error::too_many_requests));
  };
  const member::InspectRequest catch_up{
      .privilege = member::Privilege::anyone, .linearizable = true, .starts_login = true};
  backend_.runtime().submit(catch_up, on_arrival, look_up);
  return reactor;
}

void PasswordCalls::issue_token(const security::Recognised& user,
                                const member::RequestContext& context,
                                etcdserverpb::AuthenticateResponse& response, ClientCall& call) {
  Tokens& tokens = backend_.runtime().tokens();
  member::LoginRequest login{user};
  if (tokens.are_simple()) {
    response.set_token(Tokens::new_simple_token());
    login.token_hash = Tokens::hash_of(response.token());
  }
  const auto respond = [&tokens, &response, &call](const member::Response& done) {
    if (!done.result) return call.finish(login_status(done.result.error()));
    if (const auto* const caller = std::get_if<security::Caller>(&*done.result)) {
      const auto token = tokens.new_web_token(std::get<security::Recognised>(*caller));
      if (!token) {
        return call.finish({grpc::StatusCode::FAILED_PRECONDITION,
                            "this member has no private key, so it cannot issue tokens"});
      }
      response.set_token(*token);
    }
    set_header(done.header, *response.mutable_header());
    call.count_sent(response.ByteSizeLong());
    call.finish(grpc::Status::OK);
  };
  backend_.runtime().submit(std::move(login), context, respond);
}

Unary* PasswordCalls::set_password(ClientCall& call, const std::string& password,
                                   MakeChange make_change, etcdserverpb::ResponseHeader& header) {
  if (call.refused()) return reject(call, store::Error::too_many_requests);
  Unary* const reactor = call.unary_reactor();
  const member::RequestContext context = backend_.context_of(call);
  const auto respond = [&header, &call](const member::Response& done) {
    set_header(done.header, header);
    if (done.result) call.count_sent(header.ByteSizeLong());
    call.finish(done.result ? grpc::Status::OK : status_of(done));
  };
  const auto hash_and_store = [this, &password, &call, context, respond,
                               make_change = std::move(make_change)] {
    auto hash = password_hash(password, passwords_.cost());
    if (!hash) return call.finish(status_of(store::Error::unusable_password));
    backend_.runtime().submit(member::AuthRequest{make_change(*std::move(hash))}, context, respond);
  };
  const auto enqueue = [this, &call, hash_and_store](const member::Response& permitted) {
    if (!permitted.result) return call.finish(status_of(permitted));
    if (passwords_.add(password_job(call, hash_and_store))) return;
    call.finish(status_of(store::Error::too_many_requests));
  };
  backend_.runtime().submit(member::InspectRequest{member::Privilege::root}, context, enqueue);
  return reactor;
}

}  // namespace raft::service
