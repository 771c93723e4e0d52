#include "raftd/security/words.h"

#include <variant>

#include "raftd/security/caller.h"
#include "raftd/security/requests.h"
#include "raftd/store/encoding.h"
#include "raftd/store/words.h"

namespace raft::security {
namespace {

struct Teller {
  std::string operator()(const EnableAuth&) const { return "enable authentication"; }
  std::string operator()(const DisableAuth&) const { return "disable authentication"; }
  std::string operator()(const AddUser& add) const { return "new user " + add.name; }
  std::string operator()(const ChangePassword& change) const {
    return "new password for " + change.name;
  }
  std::string operator()(const DeleteUser& removed) const { return "delete user " + removed.name; }
  std::string operator()(const GrantRole& grant) const {
    return "role " + grant.role + " for " + grant.user;
  }
  std::string operator()(const RevokeRole& revoke) const {
    return "revoke role " + revoke.role + " from " + revoke.user;
  }
  std::string operator()(const AddRole& add) const { return "new role " + add.name; }
  std::string operator()(const DeleteRole& removed) const { return "delete role " + removed.name; }
  std::string operator()(const GrantPermission& grant) const {
    return "permission for role " + grant.role;
  }
  std::string operator()(const RevokePermission& revoke) const {
    return "revoke permission from role " + revoke.role;
  }
  std::string operator()(const KeepSession&) const { return "log in"; }
};

std::string with_caller(const Caller& caller, const std::string& words) {
  const auto* const known = std::get_if<Recognised>(&caller);
  return known == nullptr ? words : known->user + ": " + words;
}

}  // namespace

std::string command_in_words(std::string_view command) {
  const auto [caller, bytes] = signed_in(command);
  if (about_users(bytes)) {
    const auto request = users_request_in(bytes);
    return request ? with_caller(caller, std::visit(Teller{}, *request)) : request.error();
  }
  const auto request = store::request_in(bytes);
  return request ? with_caller(caller, store::in_words(*request)) : request.error();
}

}  // namespace raft::security
