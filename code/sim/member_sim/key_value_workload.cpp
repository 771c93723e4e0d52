// Generates key-value requests. Clients checks their responses.

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "sim/member_sim/workloads.h"

namespace raft::member_sim {
namespace {

class KeyValueWorkload final : public Workload {
 public:
  KeyValueWorkload(World& world, std::optional<SavedState>& backup)
      : Workload(world), backup_(backup) {}

  void perform(Action action, Dice& dice) override {
    switch (action) {
      case Action::put:
        return write(any_put(world_.any_key(dice), dice), dice);
      case Action::delete_keys: {
        auto [key, range_end] = world_.any_keys(dice);
        return write(store::DeleteRange{std::move(key), std::move(range_end), dice.chance(50)},
                     dice);
      }
      case Action::transaction:
        return write(any_txn(dice), dice);
      case Action::compact:
        return write(store::Compact{recent_revision(dice, dice.chance(60) ? 1 : 10)}, dice);
      case Action::read:
        return read(dice);
      case Action::hash:
        return hash(dice);
      case Action::disarm:
        return disarm(dice);
      case Action::change_roles:
        return change_roles(dice);
      case Action::backup:
        return back_up(dice);
      default:
        return;
    }
  }

 private:
  void write(store::Request request, Dice& dice) {
    send(member::WriteRequest{std::move(request)}, dice);
  }

  void send(member::Request request, Dice& dice, Clients::Then then = {}) {
    Host& host = world_.any_host(dice);
    world_.send(host, std::move(request), std::move(then), world_.any_options(dice));
  }

  // It may be one ahead of the latest.
  store::Revision recent_revision(Dice& dice, std::uint64_t max_age) const {
    const auto age = static_cast<store::Revision>(dice.number(0, max_age + 1)) - 1;
    return std::max<store::Revision>(1, world_.model().revision() - age);
  }

  store::Put any_put(std::string key, Dice& dice) {
    store::Put put{.key = std::move(key), .prev_kv = dice.chance(30)};
    put.ignore_value = dice.chance(4);
    put.ignore_lease = dice.chance(4);
    if (!put.ignore_value) put.value = fmt::format("v{}", ++last_value_);
    if (!put.ignore_lease && dice.chance(20)) put.lease = world_.any_lease(dice);
    return put;
  }

  store::Range any_range(Dice& dice, unsigned percent_past) const {
    auto [key, range_end] = world_.any_keys(dice);
    store::Range range{std::move(key), std::move(range_end)};
    if (range.key == "k" && dice.chance(30)) range.range_end = std::string(1, '\0');
    if (dice.chance(percent_past)) range.revision = recent_revision(dice, 12);
    if (dice.chance(70)) return range;
    range.limit = static_cast<std::int64_t>(dice.number(0, 3));
    range.sort_order = static_cast<store::SortOrder>(dice.number(0, 2));
    range.sort_target = static_cast<store::SortTarget>(dice.number(0, 4));
    range.keys_only = dice.chance(20);
    range.count_only = dice.chance(20);
    if (dice.chance(20)) range.min_mod_revision = recent_revision(dice, 12);
    if (dice.chance(20)) range.max_create_revision = recent_revision(dice, 12);
    return range;
  }

  // Most compare a key with what the client last knew, as a compare-and-swap does.
  store::Compare any_compare(Dice& dice) const {
    store::Compare compare{.target = static_cast<store::CompareTarget>(dice.number(0, 4))};
    std::tie(compare.key, compare.range_end) = world_.any_keys(dice);
    if (dice.chance(30)) compare.result = static_cast<store::CompareResult>(dice.number(1, 3));
    const Model::Keys& keys = world_.model().keys_at(world_.model().revision());
    const auto known = keys.lower_bound(compare.key);
    if (known == keys.end()) return compare;
    const store::KeyValue& kv = *known->second;
    using enum store::CompareTarget;
    if (compare.target == value) compare.value = kv.value;
    if (compare.target == version) compare.number = kv.version;
    if (compare.target == create) compare.number = kv.create_revision;
    if (compare.target == mod) compare.number = kv.mod_revision;
    if (compare.target == lease) compare.number = kv.lease;
    return compare;
  }

  // A branch may not write a key twice, so it goes through the keys in order.
  std::vector<store::Operation> any_branch(Dice& dice) {
    std::vector<store::Operation> branch;
    const unsigned density = dice.chance(30) ? 90 : 30;
    for (std::uint64_t i = 0; i < world_.plan.keys; ++i) {
      if (!dice.chance(density)) continue;
      const std::string key = fmt::format("k{}", i);
      if (dice.chance(15)) branch.push_back({any_range(dice, 10)});
      if (dice.chance(80)) {
        branch.push_back({any_put(key, dice)});
      } else if (dice.chance(30)) {
        store::Txn nested{.compare = {any_compare(dice)}};
        nested.success.push_back({any_put(key, dice)});
        branch.push_back({std::move(nested)});
      } else {
        i = dice.number(i, world_.plan.keys - 1);
        branch.push_back({store::DeleteRange{key, fmt::format("k{}~", i), dice.chance(50)}});
      }
    }
    if (dice.chance(20)) branch.push_back({any_range(dice, 10)});
    return branch;
  }

  store::Txn any_txn(Dice& dice) {
    store::Txn txn;
    for (auto count = dice.number(0, 2); count > 0; --count) {
      txn.compare.push_back(any_compare(dice));
    }
    txn.success = any_branch(dice);
    if (!txn.compare.empty()) txn.failure = any_branch(dice);
    return txn;
  }

  void read(Dice& dice) {
    member::ReadRequest request{any_range(dice, 30), dice.chance(40)};
    if (dice.chance(15)) {
      request.question = store::Txn{{any_compare(dice)},
                                    {{any_range(dice, 0)}, {any_range(dice, 0)}},
                                    {{any_range(dice, 0)}}};
    }
    send(std::move(request), dice);
  }

  void hash(Dice& dice) {
    const store::Revision revision = dice.chance(50) ? 0 : recent_revision(dice, 3);
    const member::HashRequest request{revision, dice.chance(50)};
    const auto check = [this](const Call& call, const member::Response& response) {
      if (response.result) check_hash(*call.host, std::get<store::StateHash>(*response.result));
    };
    const CallOptions options = world_.any_options(dice);
    for (Host& host : world_.cluster.hosts()) {
      if (host.member) world_.send(host, request, check, options);
      // A plan's own backup is too rare to meet a member that is cut off.
      if (host.member) world_.send(host, member::BackupRequest{}, {}, options);
    }
  }

  void check_hash(const Host& host, const store::StateHash& hash) {
    const auto [first, is_new] = hashes_.try_emplace({hash.revision, hash.compacted}, hash.hash);
    if (is_new) return;
    world_.count("hashes compared");
    if (first->second == hash.hash) return;
    world_.fail(Guarantee::identical_state, "{} has another hash for revision {} than before.",
                host.name, hash.revision);
  }

  void disarm(Dice& dice) {
    for (const store::Alarm& alarm : world_.model().alarms()) write(store::ClearAlarm{alarm}, dice);
  }

  // This makes every write in flight fail with an old auth revision.
  void change_roles(Dice& dice) {
    const bool exists = world_.model().auth().roles.contains("extra");
    using security::UsersRequest;
    send(member::AuthRequest{exists ? UsersRequest(security::DeleteRole{"extra"})
                                    : UsersRequest(security::AddRole{"extra"})},
         dice);
  }

  void back_up(Dice& dice) {
    const auto keep = [this](const Call& call, const member::Response& response) {
      if (!response.result) return;
      world_.count("backups");
      const auto& state = std::get<member::Backup>(*response.result);
      if (auto model = world_.history.prefix_with(*state)) {
        backup_ = {state, *std::move(model)};
      } else {
        world_.fail(Guarantee::identical_state, "The backup from {} matches no prefix of the log.",
                    call.host->name);
      }
    };
    world_.send(world_.any_host(dice), member::BackupRequest{}, keep);
  }

  std::optional<SavedState>& backup_;
  std::uint64_t last_value_ = 0;
  // By revision and compacted revision.
  std::map<std::pair<store::Revision, store::Revision>, std::uint32_t> hashes_;
};

}  // namespace

std::unique_ptr<Workload> key_value_workload(World& world, std::optional<SavedState>& backup) {
  return std::make_unique<KeyValueWorkload>(world, backup);
}

}  // namespace raft::member_sim
