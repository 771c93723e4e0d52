#pragma once
/// @file
/// A cluster to which anything may happen at any moment, and what must be true afterwards.

#include <gmock/gmock.h>

#include <cstdint>
#include <string>
#include <variant>

#include "raft/node/retransmit_timer.h"
#include "raft/server/cluster.h"

namespace raft {

// Each client adds 1 to a key of its own, once. So the tables say of each command how often it was
// executed.
class UnderFire : public Cluster {
 public:
  explicit UnderFire(std::uint64_t seed, const Setup& like = {})
      : Cluster(3, seed, without_stickiness(like)), chance_(seed) {}

  /// One of the servers is cut off for a while, then another, then none.
  void isolates_now_and_then() { isolates_ = true; }

  void step() {
    if (isolates_ && chance_.happens(2'000)) {
      const auto one = static_cast<std::uint8_t>(chance_.between(0, 3));
      isolate(one == 0 ? std::nullopt : std::optional(ServerId{one}));
    }
    const ServerId server{static_cast<std::uint8_t>(chance_.between(1, 3))};
    const auto dice = chance_.between(0, 999);
    if (dice < 500) {
      message_step(chance_.happens(30'000));
    } else if (dice < 900) {
      disk_step(server);
    } else if (dice < 950) {
      if (const auto leads = leader()) add(*leads);
    } else if (dice < 953) {
      handle(server, ElectionTimeout{});
    } else if (dice < 998) {
      handle(server, HeartbeatTimeout{});
    } else {
      power_fails(server);
      ++failures_;
    }
  }

  // All is well again: somebody leads whom all hear.
  void recover() {
    isolate(std::nullopt);
    settle();
    for (std::uint8_t id = 1;; id = static_cast<std::uint8_t>(id % 3 + 1)) {
      handle(ServerId{id}, ElectionTimeout{});
      settle();
      if (leader() != ServerId{id}) continue;
      // A snapshot's lost chunks are sent again after a timeout, which may have backed off.
      for (std::uint32_t i = 0; i <= RetransmitTimer::max_timeout; ++i) {
        handle(ServerId{id}, HeartbeatTimeout{});
        settle();
      }
      if (leader() == ServerId{id}) return;
    }
  }

  void check() {
    const KeyValueStore& store = at({1}).server->machine();
    for (const ServerId server : {ServerId{2}, ServerId{3}}) {
      ASSERT_EQ(at(server).server->machine().contents(), store.contents());
    }
    for (const auto& [number, reply] : replies()) {
      const std::string times = store.get("k" + std::to_string(number));
      if (std::holds_alternative<Executed>(reply.outcome)) {
        ASSERT_EQ(times, "1") << "command " << number << " was answered and is lost";
        ++executed_;
      } else if (std::holds_alternative<Unknown>(reply.outcome)) {
        ASSERT_THAT(times, testing::AnyOf("1", "nothing")) << "command " << number;
        ++unknown_;
      } else {
        ASSERT_EQ(times, "nothing") << "command " << number << " was turned away";
      }
    }
  }

  unsigned executed() const { return executed_; }
  unsigned failures() const { return failures_; }
  unsigned unknown() const { return unknown_; }

 private:
  // No clock ticks here, so a sticky follower would never vote again.
  static Setup without_stickiness(Setup setup) {
    setup.leader_stickiness = false;
    return setup;
  }

  void add(ServerId leader) { request(leader, "add k" + std::to_string(next_++) + " 1"); }

  Random chance_;
  std::uint64_t next_ = 1;  // as the tickets are numbered
  bool isolates_ = false;
  unsigned executed_ = 0;
  unsigned failures_ = 0;
  unsigned unknown_ = 0;
};

}  // namespace raft
