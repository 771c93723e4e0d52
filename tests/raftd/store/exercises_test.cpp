// What the exercises of chapter 11 say of the store is so. They show no run of the stage, so it is
// played here.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include "raftd/store/client.h"
#include "raftd/store/lease_deadlines.h"
#include "raftd/store/watches.h"

namespace raft::store {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

std::string text_of_exercise(const std::string& file) {
  std::ifstream opened(std::filesystem::path(RAFT_SOURCE_DIR) / "exercises/11-store" / file);
  EXPECT_TRUE(opened) << file;
  std::stringstream text;
  text << opened.rdbuf();
  return text.str();
}

// ---- four displays

// The lockers after the first two changes: what the displays have heard before they are cut off.
Client lockers() {
  Client client;
  client.put("locker3", "Ada");
  client.put("locker7", "Ben");
  client.remove("locker3");
  client.apply(Txn{.success = {{Put{.key = "locker3", .value = "Cleo"}},
                               {Put{.key = "locker7", .value = "Cleo"}}}});
  client.remove("locker7");
  return client;
}

// What a display hears that begins here, as the exercise writes it.
std::string heard(const Store& store, const WatchCreate& wanted, std::size_t at_a_time = 1 << 20) {
  Watches watches(at_a_time);
  watches.create(1, wanted, store);
  watches.next(1, store);
  std::string text;
  while (const auto response = watches.next(1, store)) {
    if (response->canceled) {
      return "\"all before revision " + std::to_string(response->compact_revision) +
             " is forgotten\"";
    }
    for (const Event& event : response->events) {
      text += (text.empty() ? "" : "   ") + event.kv->key.substr(6) + " " +
              (event.kv->deleted() ? "free" : event.kv->value) + " (" +
              std::to_string(event.kv->mod_revision) + ")";
    }
  }
  return text;
}

WatchCreate both_from(Revision revision) {
  return {.key = "locker", .range_end = "lockes", .start_revision = revision};
}

TEST(FourDisplays, HearWhatTheExerciseSays) {
  const std::string page = text_of_exercise("01-four-displays/exercise.md");
  const std::string solution = text_of_exercise("01-four-displays/solution/answers.txt");
  Client client = lockers();
  const std::string all = heard(client.store, both_from(2));
  EXPECT_EQ(all, "3 Ada (2)   7 Ben (3)   3 free (4)   3 Cleo (5)   7 Cleo (5)   7 free (6)");

  EXPECT_THAT(page, HasSubstr("A   3 Ada (2)   7 Ben (3)   ✂   " +
                              heard(client.store, both_from(5)) + "\n"));
  EXPECT_THAT(solution, HasSubstr("which start revision did A request when it reconnected = 5\n"));
  EXPECT_THAT(page, HasSubstr("B   7 Ben (3)   ✂   " +
                              heard(client.store, {.key = "locker7", .start_revision = 4}) + "\n"));
  EXPECT_THAT(page, HasSubstr("C   3 Ada (2)   7 Ben (3)   3 free (4)   3 Cleo (5)   ✂   " +
                              heard(client.store, both_from(6)) + "\n"));
  client.apply(Compact{.revision = 5});
  EXPECT_THAT(page, HasSubstr("D   3 Ada (2)   7 Ben (3)   ✂   " +
                              heard(client.store, both_from(4)) + "\n"));
}

TEST(FourDisplays, MayHearOneRevisionInTwoMessagesIfTheyAskForFragments) {
  const Client client = lockers();
  Watches watches(1);
  WatchCreate wanted = both_from(5);
  wanted.fragment = true;
  watches.create(1, wanted, client.store);
  watches.next(1, client.store);
  const auto first = watches.next(1, client.store);
  ASSERT_TRUE(first);
  EXPECT_EQ(first->events.size(), 1u);
  EXPECT_TRUE(first->fragment);
}

// ---- ten seconds from when?

// A lease of ten seconds that a new leader takes over at 14 s, and two who want the lock.
struct Takeover {
  Client client = {};
  LeaseId lease = client.ask<LeaseGrantResponse>(LeaseGrant{.ttl = 10}).id;
  bool a_has_it = takes("A", lease);

  bool takes(const std::string& who, LeaseId with = 0) {
    return client
        .ask<TxnResponse>(
            Txn{.compare = {{.target = CompareTarget::create, .key = "lock", .number = 0}},
                .success = {{Put{.key = "lock", .value = who, .lease = with}}}})
        .succeeded;
  }
  // @param counts_from  when the new leader believes that the lease began
  // @return the second at which the lock was deleted
  int deleted_at(LeaseDeadlines::Time counts_from) {
    const LeaseDeadlines clock(client.store.leases(), counts_from);
    for (LeaseDeadlines::Time now = 14s;; now += 1s) {
      if (clock.expired(now).empty()) continue;
      client.apply(LeaseRevoke{.id = lease});
      return static_cast<int>(now / 1s);
    }
  }
};

TEST(ANewLeader, EndsLeasesAsTheExerciseSays) {
  const std::string solution = text_of_exercise("04-ten-seconds-from-when/solution/answers.txt");
  const std::string run = text_of_exercise("04-ten-seconds-from-when/run.txt");

  Takeover with_the_rule;
  EXPECT_EQ(with_the_rule.deleted_at(14s), 24);
  EXPECT_THAT(solution, HasSubstr("with the rule: at which second is the lock deleted = 24\n"));

  Takeover without;
  ASSERT_TRUE(without.a_has_it);
  EXPECT_EQ(without.deleted_at(0s), 14);
  EXPECT_THAT(solution, HasSubstr("without the rule: at which second is the lock deleted = 14\n"));
  EXPECT_THAT(run,
              HasSubstr("14 s   the new leader finds that the lease expired at 10 s, and deletes "
                        "the lock\n"));
  EXPECT_TRUE(without.takes("B"));
  EXPECT_THAT(solution, HasSubstr("does B get the lock at 15 s = yes\n"));
  EXPECT_THAT(run, HasSubstr("15 s   B acquires the lock\n"));
  EXPECT_EQ(without.client.store.leases().find(without.lease), nullptr);
  EXPECT_THAT(run, HasSubstr("16 s   A sends a keep-alive, and learns that its lease is gone\n"));
}

TEST(ANewLeader, NeverEndsALeaseIfAnotherFollowsSoonEnough) {
  const Takeover takeover;
  LeaseDeadlines clock;
  for (LeaseDeadlines::Time now = 14s; now < 1000s; now += 9s) {
    EXPECT_TRUE(clock.expired(now).empty());
    clock = LeaseDeadlines(takeover.client.store.leases(), now);
  }
}

}  // namespace
}  // namespace raft::store
