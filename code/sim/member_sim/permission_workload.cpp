// Users with limited roles, and an administrator who changes users, roles and permissions. Clients
// checks the responses.

#include <cstdint>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "sim/member_sim/workloads.h"

namespace raft::member_sim {
namespace {

class PermissionWorkload final : public Workload {
 public:
  using Workload::Workload;

  void perform(Action action, Dice& dice) override {
    if (action == Action::change_permissions) {
      send(member::AuthRequest{any_permission_change(dice)}, dice);
    } else if (action == Action::change_users) {
      send(member::AuthRequest{any_user_change(dice)}, dice);
    } else if (action == Action::inspect) {
      send_as_limited_user(any_inspection(dice), dice);
    } else if (action == Action::limited_request) {
      send_as_limited_user(any_request(dice), dice);
    }
  }

 private:
  // Other workloads add and delete the role "extra".
  static std::string any_role(Dice& dice) {
    return one_of(dice, {limited_user, limited_user, limited_user, "extra", "root"});
  }
  static std::string any_user(Dice& dice) {
    return one_of(dice, {limited_user, other_user, other_user, "root"});
  }

  security::UsersRequest any_permission_change(Dice& dice) const {
    const AuthModel& auth = world_.model().auth();
    if (!auth.users.contains(limited_user)) return security::AddUser{limited_user, "hash"};
    if (!auth.roles.contains(limited_user)) return security::AddRole{limited_user};
    const auto& roles = auth.users.at(limited_user).roles;
    if (!roles.contains(limited_user)) return security::GrantRole{limited_user, limited_user};
    if (roles.contains("root")) return security::RevokeRole{limited_user, "root"};
    if (dice.chance(10)) return security::RevokeRole{limited_user, limited_user};

    const std::string role = dice.chance(85) ? limited_user : "extra";
    const AuthModel::Role& granted = auth.roles.at(limited_user);
    if (!granted.empty() && dice.chance(35)) {
      const auto index = static_cast<std::ptrdiff_t>(dice.number(0, 59) % granted.size());
      const auto& [key, range_end] = std::next(granted.begin(), index)->first;
      return security::RevokePermission{role, key, range_end};
    }
    auto [key, range_end] = world_.any_keys(dice);
    if (dice.chance(10)) range_end = dice.chance(70) ? std::string(1, '\0') : world_.any_key(dice);
    if (dice.chance(5)) key = std::string(dice.number(0, 1), '\0');
    const auto access = static_cast<security::Access>(dice.number(0, 2));
    return security::GrantPermission{role, {access, std::move(key), std::move(range_end)}};
  }

  // Many of these are invalid. The user root can lose its role only while authentication is off.
  security::UsersRequest any_user_change(Dice& dice) const {
    const AuthModel& auth = world_.model().auth();
    const std::string user = any_user(dice);
    const std::string role = any_role(dice);
    if (!auth.enabled && dice.chance(60)) {
      if (dice.chance(30)) return security::EnableAuth{};
      if (!auth.users.contains("root")) return security::AddUser{"root", "hash"};
      if (!auth.users.at("root").roles.contains("root")) return security::GrantRole{"root", "root"};
      return security::EnableAuth{};
    }
    security::AddUser add{user, dice.chance(70) ? "hash" : ""};
    if (!auth.users.contains(user) && dice.chance(60)) return add;
    if (dice.chance(20)) return security::ChangePassword{user, "other hash"};
    const security::GrantRole grant{user, role};
    return one_of<security::UsersRequest>(
        dice, {add, grant, grant, grant, security::RevokeRole{user, role},
               security::DeleteUser{user}, security::AddRole{role}, security::DeleteRole{role},
               security::EnableAuth{}, security::DisableAuth{}});
  }

  static member::Request any_inspection(Dice& dice) {
    if (dice.chance(10)) return member::BackupRequest{};
    const auto privilege = static_cast<member::Privilege>(dice.number(0, 6));
    return member::InspectRequest{privilege, dice.chance(50), any_user(dice)};
  }

  // These are small, so that often only one of their parts lacks permission.
  member::Request any_request(Dice& dice) {
    const std::string key = world_.any_key(dice);
    if (dice.chance(30)) return member::ReadRequest{any_range(dice), dice.chance(40)};
    if (dice.chance(10)) {
      const store::Txn txn{{any_compare(dice)}, {{store::Range{key}}}, {{any_range(dice)}}};
      return member::ReadRequest{txn, dice.chance(40)};
    }
    if (dice.chance(50)) return member::WriteRequest{any_txn(key, dice)};
    if (dice.chance(70)) return member::WriteRequest{any_put(key, dice)};
    const store::Range range = any_range(dice);
    return member::WriteRequest{store::DeleteRange{range.key, range.range_end, dice.chance(50)}};
  }

  store::Range any_range(Dice& dice) const {
    if (dice.chance(50)) return {world_.any_key(dice)};
    auto [key, range_end] = world_.any_keys(dice);
    return {std::move(key), dice.chance(10) ? std::string(1, '\0') : std::move(range_end)};
  }

  store::Put any_put(const std::string& key, Dice& dice) {
    return {.key = key,
            .value = fmt::format("a{}", ++last_value_),
            .lease = dice.chance(30) ? world_.any_lease(dice) : 0,
            .prev_kv = dice.chance(30)};
  }

  store::Compare any_compare(Dice& dice) const {
    const store::Range range = any_range(dice);
    return {.result = static_cast<store::CompareResult>(dice.number(0, 3)),
            .key = range.key,
            .range_end = range.range_end,
            .number = 1};
  }

  std::vector<store::Operation> any_branch(const std::string& key, Dice& dice) {
    if (dice.chance(20)) return {};
    if (dice.chance(50)) return {{any_put(key, dice)}};
    if (dice.chance(40)) return {{any_range(dice)}};
    if (dice.chance(50)) return {{store::DeleteRange{key, "", dice.chance(50)}}};
    return {{any_txn(key, dice)}};
  }

  store::Txn any_txn(const std::string& key, Dice& dice) {
    store::Txn txn{.success = any_branch(key, dice)};
    if (dice.chance(80)) txn.compare = {any_compare(dice)};
    txn.failure = any_branch(dice.chance(50) ? key : world_.any_key(dice), dice);
    return txn;
  }

  void send(member::Request request, Dice& dice) {
    Host& host = world_.any_host(dice);
    world_.send(host, std::move(request), {}, {{world_.any_caller(dice, 10)}});
  }

  void send_as_limited_user(member::Request request, Dice& dice) {
    Host& host = world_.any_host(dice);
    CallOptions options = world_.any_options(dice);
    options.context.credentials = world_.any_caller(dice, 100);
    const auto count = [this](const Call&, const member::Response& response) {
      if (response.result) world_.count("requests with a limited role allowed");
    };
    world_.send(host, std::move(request), count, std::move(options));
  }

  std::uint64_t last_value_ = 0;
};

}  // namespace

std::unique_ptr<Workload> permission_workload(World& world) {
  return std::make_unique<PermissionWorkload>(world);
}

}  // namespace raft::member_sim
