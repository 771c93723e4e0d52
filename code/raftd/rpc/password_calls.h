#pragma once
/// @file
/// The calls that involve a password. bcrypt is slow on purpose, so each of them goes from the
/// member to the password thread and back.

#include <functional>
#include <string>

#include "raftd/auth/passwords.h"
#include "raftd/rpc/backend.h"

namespace raft::service {

/// Thread-safe. It must outlive its calls, and each request and response must outlive its call.
class PasswordCalls {
 public:
  /// Builds the change that stores a password's hash.
  using MakeChange = std::function<security::UsersRequest(std::string hash)>;

  PasswordCalls(Backend& backend, unsigned bcrypt_cost)
      : backend_(backend), passwords_(bcrypt_cost) {}

  /// Exchanges a password for a token.
  Unary* authenticate(ClientCall& call, const etcdserverpb::AuthenticateRequest& request,
                      etcdserverpb::AuthenticateResponse& response);
  /// Hashes the password, and applies the change. Only root gets as far as the hashing.
  Unary* set_password(ClientCall& call, const std::string& password, MakeChange make_change,
                      etcdserverpb::ResponseHeader& header);

 private:
  void issue_token(const security::Recognised& user, const member::RequestContext& context,
                   etcdserverpb::AuthenticateResponse& response, ClientCall& call);

  Backend& backend_;
  PasswordThread passwords_;
};

}  // namespace raft::service
