// Clients of locks and elections, which are the same kind of queue, and observers of elections.

#include <algorithm>
#include <cstdint>
#include <deque>
#include <expected>
#include <string>
#include <utility>

#include "raftd/member/election_observer.h"
#include "raftd/member/lock_waiter.h"
#include "sim/member_sim/request_words.h"
#include "sim/member_sim/workloads.h"

namespace raft::member_sim {
namespace {

using store::Revision;

// Something that runs inside a member, and ends when that crashes.
struct Session {
  Host* host = nullptr;
  std::uint64_t incarnation = 0;
  bool finished = false;

  bool active() const { return !finished && host->member && host->incarnation == incarnation; }
};

struct Contender : Session {
  member::Place place = {};
  Millis hold_for{0};
  std::weak_ptr<member::LockWaiter> waiter = {};
};

struct QueueObserver : Session {
  std::string queue = {};
  Millis read_delay{0};
  std::shared_ptr<member::ElectionObserver> observer = {};
  Revision revision = 0;  // of the last leader that it received
  store::KeyValue leader = {};
  Millis current_at{0};  // when it last had no reason to expect another leader
};

class LockWorkload final : public Workload {
 public:
  using Workload::Workload;

  void perform(Action action, Dice& dice) override {
    if (action != Action::lock && action != Action::observe) return;
    const std::string queue = dice.chance(75) ? "lock-a" : "lock-b";
    Host& host = world_.any_host(dice);
    action == Action::lock ? contend(host, queue, dice) : observe(host, queue, dice);
  }

  std::optional<std::string> unfinished() override {
    for (const Contender& contender : contenders_) {
      if (!contender.active()) continue;
      return fmt::format("a client still waits for {} at {}", contender.place.queue,
                         contender.host->name);
    }
    return std::nullopt;
  }

  void poll() override {
    const Revision latest = world_.model().revision();
    for (QueueObserver& observer : observers_) {
      const store::KeyValue* const leader = first_in(observer.queue, latest);
      if (leader == nullptr || !observer.active() || observer.read_delay != Millis(0) ||
          *leader == observer.leader) {
        observer.current_at = world_.now();
      }
      const Millis late = world_.now() - observer.current_at;
      if (std::min(late, world_.health.served_for(*observer.host)) > Millis(2000)) {
        world_.fail(Guarantee::election_order, "The observer at {} has not received the leader {}.",
                    observer.host->name, describe(*leader));
      }
    }
  }

 private:
  void contend(Host& host, const std::string& queue, Dice& dice) {
    const store::LeaseGrant grant{.ttl = static_cast<std::int64_t>(dice.number(1, 4))};
    const Millis hold_for = any_millis(dice, 0, 1500);
    const Millis renew_for = any_millis(dice, 0, 6000);
    const auto cancel_after = dice.chance(25)
                                  ? std::optional(any_millis(dice, 0, dice.chance(50) ? 40 : 2000))
                                  : std::nullopt;
    const bool has_lease = dice.chance(90);
    world_.note("take {} at {} for {}, with {}{}", queue, host.name, in_seconds(hold_for),
                has_lease ? fmt::format("a lease of {} s", grant.ttl) : "no lease",
                cancel_after ? ", but cancel after " + in_seconds(*cancel_after) : "");
    const auto wait = [=, this, &host](store::LeaseId lease) {
      Contender& contender = contenders_.emplace_back(
          Contender{{&host, host.incarnation}, {queue, "first", lease}, hold_for});
      start_waiting(contender);
      if (!cancel_after) return;
      world_.cluster.after(*cancel_after, [this, &contender] { cancel(contender); });
    };
    if (!has_lease) return wait(0);
    const auto granted = [=, this](const Call&, const member::Response& response) {
      if (!response.result) return;
      keep_alive(world_, granted_in(response), world_.now() + renew_for, dice);
      wait(granted_in(response).id);
    };
    world_.clients.send(host, member::WriteRequest{grant}, granted);
  }

  void start_waiting(Contender& contender) {
    world_.cluster.input(*contender.host, [this, &contender](member::Member& member) {
      contender.waiter = member::LockWaiter::start(
          member, contender.place, CallOptions().context,
          [this, &contender](const std::expected<member::LockResult, store::Error>& result) {
            finish_waiting(contender, result);
          });
    });
  }

  void cancel(Contender& contender) {
    if (!contender.active()) return;
    world_.cluster.input(*contender.host, [&contender](member::Member&) {
      if (const auto waiter = contender.waiter.lock()) waiter->cancel();
    });
  }

  void finish_waiting(Contender& contender,
                      const std::expected<member::LockResult, store::Error>& result) {
    if (std::exchange(contender.finished, true)) {
      world_.fail(Guarantee::driver_contract, "A wait for {} finished twice.",
                  contender.place.queue);
    }
    if (!result) {
      if (result.error() == store::Error::canceled) world_.count("lock waits canceled");
      return;
    }
    if (contender.place.lease == 0) contender.place.lease = result->place.lease;
    const Revision revision = result->header.revision;
    const std::string key = contender.place.key();
    if (result->revision == 0) {
      world_.count("locks lost while waiting");
      if (!world_.model().keys_at(revision).contains(key)) return;
      return world_.fail(Guarantee::mutual_exclusion,
                         "{} reported that {} was gone at revision {}, where it exists.",
                         contender.host->name, key, revision);
    }
    world_.count("locks acquired");
    // Only the oldest key holds the lock, so fencing tokens also grow with the revision.
    const store::KeyValue* const holder = first_in(contender.place.queue, revision);
    if (holder == nullptr || holder->key != key || holder->create_revision != result->revision) {
      return world_.fail(
          Guarantee::mutual_exclusion,
          "{} gave {} the lock with token {} at revision {}, when the holder was {}.",
          contender.host->name, key, result->revision, revision,
          holder != nullptr ? describe(*holder) : "none");
    }
    hold(contender, result->revision);
  }

  // The holder proclaims a new value, and then releases the lock.
  void hold(const Contender& contender, Revision token) {
    const std::string key = contender.place.key();
    const auto write_after = [&](Millis delay, store::Operation operation) {
      member::WriteRequest write{member::if_kept(key, token, std::move(operation))};
      world_.cluster.after(delay, [this, host = contender.host, write = std::move(write)] {
        if (!world_.ending()) world_.clients.send(*host, write);
      });
    };
    write_after(contender.hold_for / 2, {store::Put{key, "second", contender.place.lease}});
    write_after(contender.hold_for, {store::DeleteRange{key}});
  }

  void observe(Host& host, const std::string& queue, Dice& dice) {
    const Millis read_delay = dice.chance(40) ? any_millis(dice, 50, 2000) : Millis(0);
    world_.note("observe {} at {}", queue, host.name);
    QueueObserver& client =
        observers_.emplace_back(QueueObserver{{&host, host.incarnation}, queue, read_delay});
    client.current_at = world_.now();
    const member::ElectionObserver::Sink sink{
        [this, &client](const member::Header& header, const store::KeyValue& leader) {
          check_leader(client, header.revision, leader);
          world_.cluster.after(client.read_delay, [this, &client] { read_next(client); });
        },
        [&client](store::Error) { client.finished = true; }};
    world_.cluster.input(host, [&client, sink](member::Member& member) {
      client.observer =
          member::ElectionObserver::start(member, client.queue, CallOptions().context, sink);
    });
    if (dice.chance(70)) return;
    world_.cluster.after(any_millis(dice, 0, 4000), [this, &client] { stop(client); });
  }

  void stop(QueueObserver& client) {
    if (!client.active()) return;
    world_.cluster.input(*client.host, [&client](member::Member&) {
      client.finished = true;
      client.observer->stop();
    });
  }

  void read_next(QueueObserver& client) {
    if (!client.active()) return;
    world_.cluster.input(*client.host, [&client](member::Member&) { client.observer->next(); });
  }

  void check_leader(QueueObserver& client, Revision revision, const store::KeyValue& leader) {
    world_.count("election leaders observed");
    const auto wrong = [&](std::string_view why) {
      world_.fail(Guarantee::election_order, "The observer at {} received {} at revision {}, {}.",
                  client.host->name, describe(leader), revision, why);
    };
    if (client.finished) return wrong("after it had stopped");
    const store::KeyValue* const expected = first_in(client.queue, revision);
    if (expected == nullptr || *expected != leader) return wrong("which did not lead then");
    if (revision <= client.revision || leader == client.leader) return wrong("which is not new");
    // Only a compaction may hide a leader.
    const bool complete = client.revision != 0 && client.revision >= world_.model().compacted();
    for (Revision at = client.revision + 1; complete && at < revision; ++at) {
      const store::KeyValue* const between = first_in(client.queue, at);
      if (between != nullptr && *between != client.leader) {
        return wrong("but missed " + describe(*between));
      }
    }
    client.revision = revision;
    client.leader = leader;
    client.current_at = world_.now();
  }

  // The oldest key in the queue, or null.
  const store::KeyValue* first_in(const std::string& queue, Revision revision) const {
    const store::KeyValue* first = nullptr;
    for (const auto& [key, kv] : world_.model().keys_at(revision)) {
      if (!key.starts_with(queue)) continue;
      if (first == nullptr || kv->create_revision < first->create_revision) first = &*kv;
    }
    return first;
  }

  std::deque<Contender> contenders_;
  std::deque<QueueObserver> observers_;
};

}  // namespace

std::unique_ptr<Workload> lock_workload(World& world) {
  return std::make_unique<LockWorkload>(world);
}

}  // namespace raft::member_sim
