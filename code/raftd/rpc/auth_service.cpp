// The Auth service.

#include <rpc.grpc.pb.h>

#include <memory>
#include <string>
#include <utility>

#include "raftd/rpc/backend.h"
#include "raftd/rpc/password_calls.h"
#include "raftd/rpc/services.h"

namespace raft::service {
namespace {

void describe_permission(const security::Permission& permission, authpb::Permission& out) {
  out.set_permtype(static_cast<authpb::Permission::Type>(permission.access));
  out.set_key(permission.key);
  out.set_range_end(permission.range_end);
}

class AuthService final : public etcdserverpb::Auth::CallbackService {
 public:
  AuthService(Backend& backend, unsigned bcrypt_cost)
      : backend_(backend), passwords_(backend, bcrypt_cost) {}

 private:
  using Privilege = member::Privilege;

  template <class Response>
  Unary* change(ClientCall& call, security::UsersRequest request, Response* response) {
    return backend_.serve(call, member::AuthRequest{std::move(request)}, response);
  }

  // Responds from the latest users and roles.
  template <class Response, class Fill>
  Unary* read(ClientCall& call, Privilege privilege, const std::string& name, Response* response,
              Fill fill) {
    return backend_.serve(call, member::InspectRequest{privilege, /*linearizable=*/true, name},
                          response,
                          [fill](const member::Result&, const member::Member& local,
                                 Response& out) { return fill(local.state().users(), out); });
  }

  Unary* Authenticate(CallContext* context, const etcdserverpb::AuthenticateRequest* request,
                      etcdserverpb::AuthenticateResponse* response) override {
    return passwords_.authenticate(counted(context, request), *request, *response);
  }

  Unary* AuthEnable(CallContext* context, const etcdserverpb::AuthEnableRequest* request,
                    etcdserverpb::AuthEnableResponse* response) override {
    return change(counted(context, request), security::EnableAuth{}, response);
  }

  Unary* AuthDisable(CallContext* context, const etcdserverpb::AuthDisableRequest* request,
                     etcdserverpb::AuthDisableResponse* response) override {
    return change(counted(context, request), security::DisableAuth{}, response);
  }

  Unary* AuthStatus(CallContext* context, const etcdserverpb::AuthStatusRequest* request,
                    etcdserverpb::AuthStatusResponse* response) override {
    const auto fill = [](const security::Users& users, auto& out) {
      out.set_enabled(users.enabled());
      out.set_authrevision(users.revision());
    };
    return read(counted(context, request), Privilege::anyone, "", response, fill);
  }

  Unary* UserAdd(CallContext* context, const etcdserverpb::AuthUserAddRequest* request,
                 etcdserverpb::AuthUserAddResponse* response) override {
    if (request->name().empty()) return reject(*context, store::Error::user_empty);
    ClientCall& call = counted(context, request);
    if (request->options().no_password()) {
      return change(call, security::AddUser{request->name()}, response);
    }
    const auto add = [request](std::string hash) {
      return security::AddUser{request->name(), std::move(hash)};
    };
    return passwords_.set_password(call, request->password(), add, *response->mutable_header());
  }

  Unary* UserChangePassword(CallContext* context,
                            const etcdserverpb::AuthUserChangePasswordRequest* request,
                            etcdserverpb::AuthUserChangePasswordResponse* response) override {
    const auto update = [request](std::string hash) {
      return security::ChangePassword{request->name(), std::move(hash)};
    };
    return passwords_.set_password(counted(context, request), request->password(), update,
                                   *response->mutable_header());
  }

  Unary* UserGet(CallContext* context, const etcdserverpb::AuthUserGetRequest* request,
                 etcdserverpb::AuthUserGetResponse* response) override {
    const auto fill = [request](const security::Users& users, auto& out) {
      const auto found = users.users().find(request->name());
      if (found == users.users().end()) return status_of(store::Error::user_not_found);
      for (const std::string& role : found->second.roles) out.add_roles(role);
      return grpc::Status::OK;
    };
    return read(counted(context, request), Privilege::root_or_user, request->name(), response,
                fill);
  }

  Unary* UserList(CallContext* context, const etcdserverpb::AuthUserListRequest* request,
                  etcdserverpb::AuthUserListResponse* response) override {
    const auto fill = [](const security::Users& users, auto& out) {
      for (const auto& entry : users.users()) out.add_users(entry.first);
    };
    return read(counted(context, request), Privilege::root, "", response, fill);
  }

  Unary* RoleList(CallContext* context, const etcdserverpb::AuthRoleListRequest* request,
                  etcdserverpb::AuthRoleListResponse* response) override {
    const auto fill = [](const security::Users& users, auto& out) {
      for (const auto& entry : users.roles()) out.add_roles(entry.first);
    };
    return read(counted(context, request), Privilege::root, "", response, fill);
  }

  Unary* UserDelete(CallContext* context, const etcdserverpb::AuthUserDeleteRequest* request,
                    etcdserverpb::AuthUserDeleteResponse* response) override {
    return change(counted(context, request), security::DeleteUser{request->name()}, response);
  }

  Unary* UserGrantRole(CallContext* context, const etcdserverpb::AuthUserGrantRoleRequest* request,
                       etcdserverpb::AuthUserGrantRoleResponse* response) override {
    return change(counted(context, request), security::GrantRole{request->user(), request->role()},
                  response);
  }

  Unary* UserRevokeRole(CallContext* context,
                        const etcdserverpb::AuthUserRevokeRoleRequest* request,
                        etcdserverpb::AuthUserRevokeRoleResponse* response) override {
    return change(counted(context, request), security::RevokeRole{request->name(), request->role()},
                  response);
  }

  Unary* RoleAdd(CallContext* context, const etcdserverpb::AuthRoleAddRequest* request,
                 etcdserverpb::AuthRoleAddResponse* response) override {
    return change(counted(context, request), security::AddRole{request->name()}, response);
  }

  Unary* RoleGet(CallContext* context, const etcdserverpb::AuthRoleGetRequest* request,
                 etcdserverpb::AuthRoleGetResponse* response) override {
    const auto fill = [request](const security::Users& users, auto& out) {
      const auto found = users.roles().find(request->role());
      if (found == users.roles().end()) return status_of(store::Error::role_not_found);
      // Root's permission for all keys is implicit.
      if (request->role() == security::root) {
        const std::string zero(1, '\0');
        describe_permission({security::Access::read_write, "", zero}, *out.add_perm());
        return grpc::Status::OK;
      }
      for (const auto& one : found->second.permissions) describe_permission(one, *out.add_perm());
      return grpc::Status::OK;
    };
    return read(counted(context, request), Privilege::root_or_role, request->role(), response,
                fill);
  }

  Unary* RoleDelete(CallContext* context, const etcdserverpb::AuthRoleDeleteRequest* request,
                    etcdserverpb::AuthRoleDeleteResponse* response) override {
    return change(counted(context, request), security::DeleteRole{request->role()}, response);
  }

  Unary* RoleGrantPermission(CallContext* context,
                             const etcdserverpb::AuthRoleGrantPermissionRequest* request,
                             etcdserverpb::AuthRoleGrantPermissionResponse* response) override {
    const authpb::Permission& granted = request->perm();
    if (!request->has_perm() || !authpb::Permission::Type_IsValid(granted.permtype())) {
      return reject(*context, store::Error::permission_not_given);
    }
    const security::Permission permission{static_cast<security::Access>(granted.permtype()),
                                          granted.key(), granted.range_end()};
    return change(counted(context, request), security::GrantPermission{request->name(), permission},
                  response);
  }

  Unary* RoleRevokePermission(CallContext* context,
                              const etcdserverpb::AuthRoleRevokePermissionRequest* request,
                              etcdserverpb::AuthRoleRevokePermissionResponse* response) override {
    return change(counted(context, request),
                  security::RevokePermission{request->role(), request->key(), request->range_end()},
                  response);
  }

  Backend& backend_;
  PasswordCalls passwords_;
};

}  // namespace

std::unique_ptr<grpc::Service> make_auth_service(Backend& backend, unsigned bcrypt_cost) {
  return std::make_unique<AuthService>(backend, bcrypt_cost);
}

}  // namespace raft::service
