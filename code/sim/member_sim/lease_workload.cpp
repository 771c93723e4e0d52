// Lease clients, and the checks that a lease lasts neither too short nor too long.

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "sim/member_sim/authorization_check.h"
#include "sim/member_sim/request_words.h"
#include "sim/member_sim/workloads.h"

namespace raft::member_sim {
namespace {

using std::chrono::seconds;
using store::LeaseId;

// A leader that works for this long has checkpointed at least one second of each idle lease.
constexpr Millis checkpoint_period{2000};
// From the end of a lease's time until its revocation is applied, in a healthy cluster.
constexpr Millis revocation_delay{1500};
// A leader responds to a renewal within this time, or never.
constexpr Millis max_renewal_wait{6000};
// A longer lease would outlast the recovery, so its client revokes it.
constexpr std::int64_t max_abandoned_ttl = 10;

// What is known about the timer of one of the model's leases.
struct Timer {
  Millis promised_until{0};  // by the responses to its clients
  Millis touched{0};         // the latest time at which it may have been granted or renewed
  Millis counted_until{0};
  std::int64_t idle_periods = 0;  // checkpoint periods since it was touched
  bool ended = false;
};

class LeaseWorkload final : public Workload {
 public:
  LeaseWorkload(World& world, std::set<LeaseId>& issued) : Workload(world), issued_(issued) {
    // A renewal can reach the leader long after its client has given up.
    world.cluster.hooks.received.emplace_back([this](const member::PeerMessage& message) {
      const auto* const request = std::get_if<member::LeaderRequest>(&message);
      const auto* const query =
          request != nullptr ? std::get_if<member::QueryLease>(&request->operation) : nullptr;
      if (query != nullptr && query->renew) {
        touch_if_permitted(*query, world_.now() + max_renewal_wait);
      }
    });
    world.clients.observer = [this](const Call& call, const member::Response& response) {
      observe(call, response);
    };
  }

  void perform(Action action, Dice& dice) override {
    if (action == Action::grant_lease) return grant(dice);
    if (action == Action::regrant_lease) return regrant(dice);
    if (action < Action::renew_lease || action > Action::query_lease) return;
    const LeaseId lease = world_.any_lease(dice);
    Host& host = world_.any_host(dice);
    if (lease == 0) return;
    CallOptions options = world_.any_options(dice);
    options.context.credentials = world_.any_caller(dice, 60);
    if (action == Action::renew_lease) {
      world_.send(host, member::KeepAliveRequest{lease}, {}, options);
    } else if (action == Action::query_lease) {
      world_.send(host, member::TimeToLiveRequest{lease, dice.chance(50)}, {}, options);
    } else {
      revoke(host, lease, options, dice);
    }
  }

  void poll() override {
    const std::vector<Model::Lease>& leases = world_.model().leases();
    for (std::size_t i = 0; i < leases.size(); ++i) {
      if (!leases[i].revocation) {
        check_expiry(leases[i], timer(i));
        if (world_.ending() && leases[i].ttl > max_abandoned_ttl) clean_up(leases[i].id);
      } else if (!std::exchange(timer(i).ended, true)) {
        ++(leases[i].revocation->expired ? world_.report.coverage["leases expired"]
                                         : world_.report.coverage["leases revoked"]);
        promise(i, {});
      }
    }
  }

  std::optional<std::string> unfinished() override {
    for (const Model::Lease& lease : world_.model().leases()) {
      if (!lease.revocation) return describe_lease(lease.id) + " has not expired";
    }
    return std::nullopt;
  }

 private:
  void grant(Dice& dice) {
    // Clients that choose their IDs reuse them.
    const store::LeaseGrant request{dice.chance(25) ? static_cast<LeaseId>(dice.number(1, 2)) : 0,
                                    static_cast<std::int64_t>(dice.number(0, 5))};
    const Millis renew_for = dice.chance(60) ? any_millis(dice, 500, 8000) : Millis(0);
    const std::string key = dice.chance(70) ? world_.any_key(dice) : "";
    Host& host = world_.any_host(dice);
    // Root attaches the key, so the lease's user may lose the permission to renew it.
    const CallOptions options{{world_.any_caller(dice, 50)}};
    world_.note("as {}, {} at {}{}, and renew it for {}", describe(options.context.credentials),
                describe(member::WriteRequest{request}), host.name,
                key.empty() ? "" : ", attach " + key, in_seconds(renew_for));
    const auto use = [=, this](const Call& call, const member::Response& response) {
      if (!response.result) return;
      const store::LeaseGrantResponse& lease = granted_in(response);
      if (!key.empty()) {
        world_.clients.send(*call.host, member::WriteRequest{store::Put{key, "leased", lease.id}});
      }
      keep_alive(world_, lease, world_.now() + renew_for, dice, options);
    };
    world_.clients.send(host, member::WriteRequest{request}, use, options);
  }

  // The leader's revocation of the first lease must not end the second.
  void regrant(Dice& dice) {
    const store::LeaseGrant request{static_cast<LeaseId>(dice.number(3, 0xffff)), 1};
    const Millis late = any_millis(dice, 0, 100);
    Host& host = world_.leader_or_any(dice, 80);
    world_.note("{} at {}, and revoke it and grant it again as it expires",
                describe(member::WriteRequest{request}), host.name);
    const auto again = [this, &host, request] {
      if (world_.ending()) return;
      world_.clients.send(host, member::WriteRequest{store::LeaseRevoke{request.id}});
      world_.clients.send(host, member::WriteRequest{request},
                          [this](const Call&, const member::Response& response) {
                            if (response.result) world_.count("lease IDs granted again");
                          });
    };
    const auto wait = [this, late, again](const Call&, const member::Response& response) {
      if (response.result) world_.cluster.after(seconds(granted_in(response).ttl) + late, again);
    };
    world_.clients.send(host, member::WriteRequest{request}, wait);
  }

  // Renewals that race with the revocation must not appear to follow it.
  void revoke(Host& host, LeaseId lease, const CallOptions& options, Dice& dice) {
    world_.send(host, member::WriteRequest{store::LeaseRevoke{lease}}, {}, options);
    for (Host& other : world_.cluster.hosts()) {
      if (dice.chance(60) && other.member) world_.send(other, member::KeepAliveRequest{lease});
    }
  }

  void clean_up(LeaseId id) {
    Host* const leader = world_.cluster.leader();
    if (leader == nullptr || std::exchange(cleaning_, true)) return;
    world_.clients.send(*leader, member::WriteRequest{store::LeaseRevoke{id}},
                        [this](const Call&, const member::Response&) { cleaning_ = false; });
  }

  // Sees the responses of all workloads.
  void observe(const Call& call, const member::Response& response) {
    if (const auto* const renewal = std::get_if<member::KeepAliveRequest>(&call.request)) {
      // A renewal without permission must not extend the lease.
      if (model_can_decide(world_.model(), {call.host_position}, call.options.context.credentials,
                           call.request, std::nullopt)) {
        touch(renewal->lease);
      } else {
        world_.count("renewals denied");
      }
      if (response.result) check_status(call, response, renewal->lease, /*missing=*/0);
    } else if (const auto* const query = std::get_if<member::TimeToLiveRequest>(&call.request)) {
      if (response.result) check_status(call, response, query->lease, /*missing=*/-1);
    } else if (const auto* const write = std::get_if<member::WriteRequest>(&call.request)) {
      const auto* const request = std::get_if<store::LeaseGrant>(&write->request);
      if (request != nullptr && response.result) check_grant(call, *request, granted_in(response));
    }
  }

  void check_grant(const Call& call, const store::LeaseGrant& request,
                   const store::LeaseGrantResponse& lease) {
    world_.count("leases granted");
    if (request.id == 0 && !issued_.insert(lease.id).second) {
      world_.fail(Guarantee::unique_lease_ids, "{} gave out the ID of {} for the second time.",
                  call.host->name, describe_lease(lease.id));
    }
    if (lease.ttl < std::max<std::int64_t>(request.ttl, 1) ||
        (request.id != 0 && lease.id != request.id)) {
      world_.fail(Guarantee::lease_status, "{} responded to '{}' with {} for {} s.",
                  call.host->name, describe(call.request), describe_lease(lease.id), lease.ttl);
    }
    std::vector<std::size_t> candidates = alive_during(call, lease.id);
    std::erase_if(candidates, [&](std::size_t index) {
      return world_.model().leases()[index].position <= call.position;
    });
    if (candidates.size() != 1) return;
    promise(candidates.front(), call.sent + world_.at_least(seconds(lease.ttl)));
  }

  void check_status(const Call& call, const member::Response& response, LeaseId id,
                    std::int64_t missing) {
    const auto& status = std::get<member::LeaseStatus>(*response.result);
    const std::vector<std::size_t> candidates = alive_during(call, id);
    const auto wrong = [&](std::string_view why) {
      world_.fail(Guarantee::lease_status, "{} responded to '{}' with '{}', but {}.",
                  call.host->name, describe(call.request), describe(response), why);
    };
    const std::vector<Model::Lease>& leases = world_.model().leases();
    if (status.ttl == missing) {
      if (missing == 0) world_.count("renewals of missing leases");
      if (candidates.empty()) return;
      const Model::Lease& lease = leases[candidates.front()];
      if (lease.position <= call.position && !lease.revocation) wrong("the lease exists");
      return;
    }
    if (candidates.empty()) return wrong("the lease had ended before the request");
    const Model::Lease& lease = leases[candidates.back()];
    if (lease.revocation && response.header.revision >= lease.revocation->revision) {
      return wrong(fmt::format("the lease is gone at revision {}", lease.revocation->revision));
    }
    if (candidates.size() > 1) return;  // the response may be about either grant

    if (missing == 0) {
      world_.count("leases renewed");
      check_checkpoint_cleared(call, lease);
      if (status.ttl != lease.ttl) wrong(fmt::format("its TTL is {}", lease.ttl));
    } else {
      world_.count("time-to-live queries");
      if (status.granted_ttl != lease.ttl || status.ttl > lease.ttl) {
        wrong(fmt::format("its TTL is {}", lease.ttl));
      }
      const bool with_keys = std::get<member::TimeToLiveRequest>(call.request).keys;
      if (with_keys && status.keys != keys_of(id, response.header.revision)) {
        wrong("it listed the wrong keys");
      }
    }
    if (status.ttl == 0) return;
    promise(candidates.front(), call.sent + world_.at_least(seconds(status.ttl)));
  }

  // Otherwise the lease ends early, but only if the leader changes again soon.
  void check_checkpoint_cleared(const Call& call, const Model::Lease& lease) {
    if (lease.revocation || !lease.checkpoint || *lease.checkpoint > call.position) return;
    world_.fail(Guarantee::lease_duration,
                "{} renewed {}, but a new leader would start from an earlier checkpoint.",
                call.host->name, describe_lease(lease.id));
  }

  // The grants of this ID that existed at some time since the request was sent.
  std::vector<std::size_t> alive_during(const Call& call, LeaseId id) const {
    std::vector<std::size_t> found;
    const std::vector<Model::Lease>& leases = world_.model().leases();
    for (std::size_t i = 0; i < leases.size(); ++i) {
      const auto& revocation = leases[i].revocation;
      if (leases[i].id == id && (!revocation || revocation->position > call.position)) {
        found.push_back(i);
      }
    }
    return found;
  }

  std::vector<std::string> keys_of(LeaseId id, store::Revision revision) const {
    std::vector<std::string> keys;
    for (const auto& [key, kv] : world_.model().keys_at(revision)) {
      if (kv->lease == id) keys.push_back(key);
    }
    return keys;
  }

  // A response can arrive after the revocation, so this runs after each of the two.
  void promise(std::size_t index, Millis until) {
    const Millis promised = timer(index).promised_until =
        std::max(timer(index).promised_until, until);
    const Model::Lease& lease = world_.model().leases()[index];
    if (!lease.revocation || !lease.revocation->expired || lease.revocation->at >= promised) return;
    world_.fail(Guarantee::lease_duration,
                "The leader revoked {} at {}, but a response had promised it until {}.",
                describe_lease(lease.id), in_seconds(lease.revocation->at), in_seconds(promised));
  }

  void check_expiry(const Model::Lease& lease, Timer& timer) {
    const Millis now = world_.now();
    const Millis idle_since = std::max(timer.touched, now - world_.health.stable_for());
    if (now - idle_since > world_.at_most(seconds(lease.ttl)) + revocation_delay) {
      world_.fail(Guarantee::lease_expiry,
                  "The leader has worked for {} without revoking {}, whose TTL is {} s.",
                  in_seconds(now - idle_since), describe_lease(lease.id), lease.ttl);
    }
    if (now - std::max(idle_since, timer.counted_until) < checkpoint_period) return;
    timer.counted_until = now;
    // The first checkpoint after a renewal waits for half of the TTL.
    if (++timer.idle_periods <= lease.ttl + lease.ttl / 4 + 1) return;
    world_.fail(Guarantee::lease_expiry,
                "Leaders have worked for {} in total without revoking {}, whose TTL is {} s.",
                in_seconds(timer.idle_periods * checkpoint_period), describe_lease(lease.id),
                lease.ttl);
  }

  // The leader decides later, when the caller may have gained the permission.
  void touch_if_permitted(const member::QueryLease& query, Millis until) {
    const Model& model = world_.model();
    const Requirement requirement =
        requirement_of(store::LeaseRevoke{query.lease}, model.keys_at(model.revision()));
    if (!model.auth().authorize(query.caller, requirement)) return touch(query.lease);
    if (world_.now() >= until) return;
    world_.cluster.after(poll_interval, [=, this] { touch_if_permitted(query, until); });
  }

  void touch(LeaseId id) {
    const auto index = world_.model().live_lease(id);
    if (!index) return;
    timer(*index).touched = world_.now();
    timer(*index).idle_periods = 0;
  }

  Timer& timer(std::size_t index) {
    if (index >= timers_.size()) timers_.resize(index + 1, {.touched = world_.now()});
    return timers_[index];
  }

  std::set<LeaseId>& issued_;
  std::vector<Timer> timers_;  // in the order of Model::leases()
  bool cleaning_ = false;
};

}  // namespace

const store::LeaseGrantResponse& granted_in(const member::Response& response) {
  return std::get<store::LeaseGrantResponse>(std::get<store::Response>(*response.result).body);
}

// Late renewals race with the checkpoints and with the expiry.
void keep_alive(World& world, const store::LeaseGrantResponse& lease, Millis until, Dice dice,
                const CallOptions& options) {
  const auto percent_of_ttl =
      static_cast<std::int64_t>(dice.chance(60) ? 33 : dice.number(45, 105));
  world.cluster.after(
      Millis(lease.ttl * 10 * percent_of_ttl), [&world, lease, until, dice, options]() mutable {
        if (world.now() > until || world.ending()) return;
        world.clients.send(world.any_host(dice), member::KeepAliveRequest{lease.id}, {}, options);
        keep_alive(world, lease, until, dice, options);
      });
}

std::unique_ptr<Workload> lease_workload(World& world, std::set<LeaseId>& issued) {
  return std::make_unique<LeaseWorkload>(world, issued);
}

}  // namespace raft::member_sim
