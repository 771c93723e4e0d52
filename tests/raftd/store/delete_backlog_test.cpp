// A store that defers large deletes behaves exactly like one that does not.

#include "raftd/store/delete_backlog.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raftd/store/client.h"
#include "raftd/store/drawing.h"
#include "raftd/store/store_image.h"
#include "raftd/store/watches.h"

namespace raft::store {
namespace {

std::string numbered_key(std::int64_t number) { return "k" + std::to_string(100'000 + number); }

std::string image_bytes(const Store& store) {
  ImageOf<Store> image(store);
  return image.next(image.size());
}

// Keys 0 to count - 1 at one revision each, attached to lease 1. Lease 2 has the key "other".
Store leased_store(int count) {
  Client client;
  client.ask<LeaseGrantResponse>(LeaseGrant{.id = 1});
  client.ask<LeaseGrantResponse>(LeaseGrant{.id = 2});
  for (int i = 0; i < count; ++i) client.put(numbered_key(i), "v", 1);
  client.put("other", "v", 2);
  return client.store;
}

const ExecuteOptions in_tens{.max_inline_deletes = 10};
const DeleteRange all_numbered{.key = "k", .range_end = "l"};

TEST(DeferredDelete, BlocksOnlyWhatInvolvesItsKeys) {
  for (const Request& request : {Request(all_numbered), Request(LeaseRevoke{.id = 1})}) {
    Store store = leased_store(100);
    ASSERT_EQ(store.execute(request, in_tens).value().revision, 103);
    const std::string last = numbered_key(99);
    const std::string fresh = last + "-new";
    const auto blocks = [&](const Request& one) { return store.blocks(one); };
    const auto blocks_read = [&](const Question& one) { return store.blocks(one); };
    EXPECT_TRUE(blocks(Put{.key = last}));
    EXPECT_TRUE(blocks(Put{.key = "other", .lease = 1}));
    EXPECT_TRUE(blocks(Txn{.compare = {{.key = last}}}));
    EXPECT_TRUE(blocks(LeaseRevoke{.id = 1}));
    EXPECT_TRUE(blocks(Compact{.revision = 2}));
    EXPECT_TRUE(blocks_read(Range{.key = "a", .range_end = "z", .revision = 103}));
    EXPECT_FALSE(blocks_read(Range{.key = "a", .range_end = "z", .revision = 102}));
    EXPECT_FALSE(blocks(LeaseRevoke{.id = 2}));
    EXPECT_FALSE(blocks(LeaseGrant{.id = 1}));
    EXPECT_FALSE(blocks(LeaseCheckpoint{.remaining = {{.id = 1, .ttl = 1}}}));
    for (int i = 0; i < 2; ++i) ASSERT_TRUE(store.execute(Put{.key = fresh, .lease = 2}));
    EXPECT_FALSE(blocks_read(Range{.key = fresh, .range_end = "z"}));

    int slices = 0;
    for (; store.needs_tidy(); ++slices) store.tidy();
    EXPECT_EQ(slices, 10);
    EXPECT_EQ(Client{store}.names({.key = "a", .range_end = "z"}), fresh + " other");
  }
}

TEST(DeferredDelete, KeepsItsPlaceAmongTheChangesOfItsTransaction) {
  Store deferring = leased_store(5'000);
  Store eager = deferring;
  Txn txn{.success = {{Put{.key = "a"}},
                      {DeleteRange{.key = numbered_key(500), .range_end = "l", .prev_kv = true}},
                      {Range{.key = numbered_key(600), .range_end = numbered_key(700)}},
                      {DeleteRange{.key = numbered_key(600)}},
                      {DeleteRange{.key = "k", .range_end = numbered_key(150)}},
                      {DeleteRange{.key = numbered_key(150), .range_end = numbered_key(300)}}}};
  for (int i = 0; i < 100; ++i) txn.success.push_back({Put{.key = "z" + std::to_string(i)}});
  const std::size_t changes = eager.keys().history().size();
  EXPECT_EQ(deferring.execute(txn, {.max_inline_deletes = 200}), eager.execute(txn));
  EXPECT_EQ(deferring.keys().history().size(), changes + 101 + 150);
  while (deferring.has_backlog()) {
    ASSERT_EQ(deferring.execute(Put{.key = "a"}), eager.execute(Put{.key = "a"}));
    deferring.tidy();
  }
  EXPECT_TRUE(deferring == eager);
}

TEST(DeferredDelete, WakesExactlyTheWatchesOfItsKeys) {
  const Store filled = leased_store(400);
  Drawing draw(1);
  const auto key = [&] { return numbered_key(draw.up_to(40) * 10 + draw.up_to(2) - 1); };
  const Txn txn{.success = {{DeleteRange{.key = numbered_key(100), .range_end = numbered_key(300)}},
                            {Put{.key = numbered_key(300)}}}};
  Store deferring = filled;
  Store eager = filled;
  ASSERT_EQ(deferring.execute(txn, in_tens), eager.execute(txn));
  deferring.finish_backlog();
  for (int i = 0; i < 200; ++i) {
    Watches watches;
    watches.create(1, {.key = key(), .range_end = draw.happens(50) ? "" : key()}, filled);
    watches.create(2, {.key = key(), .range_end = to_the_last, .no_delete = i % 2 == 0}, filled);
    watches.create(3, {.key = numbered_key(i % 2 == 0 ? 100 : 299)}, filled);
    Watches scanning = watches;
    ASSERT_EQ(watches.applied(deferring), scanning.applied(eager));
  }
}

// Runs the same random requests on a store that defers deletes and on one that does not.
class BacklogComparison {
 public:
  explicit BacklogComparison(std::uint64_t seed)
      : draw_(seed), options_{.max_inline_deletes = static_cast<std::size_t>(seed % 4)} {
    const WatchCreate all{.range_end = to_the_last, .prev_kv = true};
    eager_watches_.create(1, all, eager_);
    watches_.create(1, all, store_);
  }

  void run(int steps) {
    for (int i = 0; i < steps && !testing::Test::HasFailure(); ++i) step();
    store_.finish_backlog();
    drain(watches_, store_, events_);
    expect_same_state();
    EXPECT_TRUE(events_ == eager_events_);
    EXPECT_GT(executed_during_backlog_, steps / 20);
  }

 private:
  void step() {
    const Revision now = eager_.revision();
    Request request = draw_.request(now);
    if (draw_.happens(50)) {
      request =
          Put{.key = draw_.key() + (draw_.happens(70) ? draw_.key() : ""), .lease = draw_.up_to(2)};
    }
    // Executing a blocked request finishes the backlog, so most of them are dropped.
    if (store_.blocks(request) && draw_.happens(80)) return;
    if (store_.has_backlog() && !store_.blocks(request)) ++executed_during_backlog_;
    if (std::holds_alternative<Compact>(request)) {
      store_.finish_backlog();
      drain(watches_, store_, events_);
    }
    const Answer expected = eager_.execute(request);
    ExecuteOptions options = options_;
    options.want_response = draw_.happens(80);
    const Answer answer = store_.execute(request, options);
    if (options.want_response) {
      ASSERT_EQ(answer, expected);
    }
    ASSERT_EQ(store_.revision(), eager_.revision());
    const Range range = draw_.range(now + 1);
    ASSERT_EQ(store_.read(range), eager_.read(range));
    drain(eager_watches_, eager_, eager_events_);
    drain(watches_, store_, events_);
    if (store_.has_backlog() && draw_.happens(25)) store_.tidy();
    if (draw_.happens(2)) expect_same_state();
  }

  void expect_same_state() const {
    EXPECT_TRUE(store_ == eager_);
    EXPECT_EQ(store_.hash(), eager_.hash());
    EXPECT_TRUE(image_bytes(store_) == image_bytes(eager_));
    const Store finished = store_.without_backlog();
    EXPECT_EQ(finished.bytes(), eager_.bytes());
    for (LeaseId lease = 1; lease <= 5; ++lease) {
      EXPECT_EQ(finished.leases().keys_of(lease), eager_.leases().keys_of(lease));
    }
  }

  static void drain(Watches& watches, const Store& store, std::vector<Event>& events) {
    watches.applied(store);
    while (const auto response = watches.next(1, store)) {
      events.insert(events.end(), response->events.begin(), response->events.end());
    }
  }

  Drawing draw_;
  ExecuteOptions options_;
  Store eager_;
  Store store_;
  Watches eager_watches_;
  Watches watches_;
  std::vector<Event> eager_events_;
  std::vector<Event> events_;
  int executed_during_backlog_ = 0;
};

TEST(DeferredDelete, GivesTheSameAnswersEventsAndStateInRandomHistories) {
  for (std::uint64_t seed = 1; seed <= 12 && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    BacklogComparison(seed).run(800);
  }
}

}  // namespace
}  // namespace raft::store
