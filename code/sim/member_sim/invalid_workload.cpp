// Requests that a member must reject, whatever its state. Clients checks that they have no effect.

#include <string>
#include <utility>

#include "sim/member_sim/workloads.h"

namespace raft::member_sim {
namespace {

class InvalidWorkload final : public Workload {
 public:
  using Workload::Workload;

  void perform(Action action, Dice& dice) override {
    if (action != Action::invalid_request) return;
    auto [request, error] = any_request(dice);
    world_.send(world_.any_host(dice), std::move(request), {}, {.rejection = error});
  }

 private:
  std::pair<member::Request, store::Error> any_request(Dice& dice) const {
    using member::MemberChange;
    using store::Error;
    const member::Settings& limits = world_.plan.cluster.member;
    const store::Put put{world_.any_key(dice), "invalid"};
    const std::string too_large(limits.max_request_bytes, 'x');
    store::Txn txn{.success = {{put}}};
    switch (dice.number(0, 9)) {
      case 0:
        return {member::WriteRequest{store::Put{put.key, too_large}}, Error::request_too_large};
      case 1:
        txn.success.push_back({put});
        return {member::WriteRequest{txn}, Error::duplicate_key};
      case 2:
        txn.failure.resize(limits.max_txn_ops + 1, {store::Range{put.key}});
        return {member::WriteRequest{txn}, Error::too_many_operations};
      case 3:
        return {member::ReadRequest{txn}, Error::no_command};
      case 4:
        return {member::ReadRequest{store::Range{}}, Error::empty_key};
      case 5:
        return {member::AuthRequest{security::AddUser{"eve", too_large}}, Error::request_too_large};
      case 6:
        return {member::AuthRequest{security::AddUser{}}, Error::user_empty};
      case 7:
        return {member::AuthRequest{security::AddRole{}}, Error::role_empty};
      case 8:
        return {member::MemberChangeRequest{{MemberChange::Kind::add, {.peer_urls = {too_large}}}},
                Error::bad_member_urls};
      default:
        return {member::MemberChangeRequest{{MemberChange::Kind::remove, {.id = 2}}},
                Error::member_not_found};
    }
  }
};

}  // namespace

std::unique_ptr<Workload> invalid_workload(World& world) {
  return std::make_unique<InvalidWorkload>(world);
}

}  // namespace raft::member_sim
