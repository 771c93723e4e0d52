#include "lock_trials.h"

#include <fmt/format.h>

#include <array>
#include <string_view>
#include <variant>

#include "raft/core/random.h"
#include "raftd/store/store.h"

using namespace raft::store;

namespace {

struct Program {
  char name;
  LeaseId lease = 0;
  Revision locked = 0;     // at this revision it got the lock; 0: never
  std::int64_t token = 0;  // what it signs with
};

// A store, a file server, and programs that know of each other only through them.
class Night {
 public:
  explicit Night(const LockRules& rules) : rules_(rules) {}

  // Whether it got the lock.
  bool takes(Program& program) {
    program.lease =
        std::get<LeaseGrantResponse>(store_.execute(LeaseGrant{.ttl = 10}).value().body).id;
    const Answer answer = store_.execute(rules_.take(std::string(1, program.name), program.lease));
    const auto* const taken = answer ? std::get_if<TxnResponse>(&answer->body) : nullptr;
    if (taken == nullptr || !taken->succeeded) return false;
    program.locked = answer->revision;
    program.token = rules_.token(*answer, program.lease);
    note(fmt::format("{} acquires the lock at revision {}, with fencing token {}.", program.name,
                     program.locked, program.token));
    return true;
  }
  // Its time is over, whether it knows or not.
  void lease_ends(const Program& program) {
    (void)store_.execute(LeaseRevoke{.id = program.lease});
    note(fmt::format("{}'s lease expires.", program.name));
  }
  bool writes(const Program& program) {
    const bool admitted = rules_.admits(remembered_, program.token);
    note(fmt::format("{} writes with token {}: {}.", program.name, program.token,
                     admitted ? "accepted" : "rejected"));
    return admitted;
  }
  void somebody_else_writes() { (void)store_.execute(Put{.key = "umbrellas"}); }

  std::string story(std::string_view so) const { return story_ + std::string(so); }

 private:
  void note(const std::string& what) { story_ += what + "\n"; }

  LockRules rules_;
  Store store_;
  std::int64_t remembered_ = 0;
  std::string story_;
};

constexpr auto must_have_it = "The lock is free, but the transaction to acquire it failed.";
constexpr auto must_write = "This program holds the lock, so its write should be accepted.";
constexpr auto must_not_write =
    "A later holder of the lock has already written, so this write should be rejected.";

std::string trouble_on_a_drawn_night(const LockRules& rules, std::uint64_t seed) {
  raft::Random random(seed);
  Night night(rules);
  std::array programs{Program{'A'}, Program{'B'}, Program{'C'}};
  const Program* holder = nullptr;
  Revision written = 0;  // when the latest lock was taken whose holder has written
  for (int step = 0; step < 20; ++step) {
    Program& one = programs[random.between(0, 2)];
    if (random.between(0, 3) == 0) {
      night.somebody_else_writes();
    } else if (holder == nullptr) {
      if (!night.takes(one)) return night.story(must_have_it);
      holder = &one;
    } else if (holder == &one && random.between(0, 1) == 0) {
      night.lease_ends(one);
      holder = nullptr;
    } else if (one.locked != 0) {
      const bool admitted = night.writes(one);
      if (&one == holder && !admitted) return night.story(must_write);
      if (one.locked < written && admitted) return night.story(must_not_write);
      if (admitted) written = one.locked;
    }
  }
  return "";
}

}  // namespace

std::string trouble_with_two(const LockRules& rules) {
  Night night(rules);
  Program a{'A'};
  Program b{'B'};
  if (!night.takes(a)) return night.story(must_have_it);
  if (night.takes(b))
    return night.story("A still holds the lock, so B's transaction should have failed.");
  night.lease_ends(a);
  if (night.takes(b)) return "";
  return night.story(
      "B can't acquire the lock. Attach the key to the lease, so that it is deleted when the lease "
      "expires.");
}

std::string trouble_in_turn(const LockRules& rules) {
  Night night(rules);
  for (Program program : {Program{'A'}, Program{'B'}, Program{'C'}}) {
    if (!night.takes(program)) return night.story(must_have_it);
    for (int i = 0; i < 2; ++i) {
      if (!night.writes(program)) return night.story(must_write);
    }
    night.lease_ends(program);
  }
  return "";
}

std::string trouble_with_a_pause(const LockRules& rules) {
  Night night(rules);
  Program a{'A'};
  Program b{'B'};
  night.takes(a);
  night.lease_ends(a);
  night.takes(b);
  if (!night.writes(b)) return night.story(must_write);
  return night.writes(a) ? night.story(must_not_write) : "";
}

std::string trouble_on_drawn_nights(const LockRules& rules) {
  for (std::uint64_t seed = 1; seed <= 2000; ++seed) {
    std::string trouble = trouble_on_a_drawn_night(rules, seed);
    if (!trouble.empty()) return trouble;
  }
  return "";
}
