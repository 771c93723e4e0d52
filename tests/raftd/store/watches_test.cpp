// A watch is told of each change once, in order, whatever happens in between.

#include "raftd/store/watches.h"

#include <gtest/gtest.h>

#include <string>

#include "raftd/store/client.h"

namespace raft::store {
namespace {

constexpr StreamId stream = 1;

// A server with a store and watches, and the one client that watches and writes.
struct Watcher : Client {
  explicit Watcher(std::size_t bytes_per_response = 1 << 20) : watches(bytes_per_response) {}

  Watches watches;

  void apply(const Request& request) {
    Client::apply(request);
    watches.applied(store);
  }
  void put(std::string key, std::string value = "v") {
    apply(Put{.key = std::move(key), .value = std::move(value)});
  }
  void remove(std::string key, std::string range_end = "") {
    apply(DeleteRange{.key = std::move(key), .range_end = std::move(range_end)});
  }
  // What the server says first.
  WatchResponse watch(WatchCreate wanted) {
    watches.create(stream, std::move(wanted), store);
    return next();
  }
  WatchResponse next() {
    const auto response = watches.next(stream, store);
    EXPECT_TRUE(response) << "there was something to tell";
    return response.value_or(WatchResponse{});
  }
  // All events that are there to be told, as "a=1@2" and "-a@3"; a bar between two responses.
  std::string told() {
    std::string told;
    while (const auto response = watches.next(stream, store)) {
      told += told.empty() ? "" : " |";
      for (const Event& event : response->events) told += (told.empty() ? "" : " ") + text(event);
    }
    return told;
  }
  static std::string text(const Event& event) {
    const KeyValue& kv = *event.kv;
    return (kv.deleted() ? "-" + kv.key : kv.key + "=" + kv.value) + "@" +
           std::to_string(kv.mod_revision);
  }
};

TEST(AWatch, IsToldOfWhatHappensFromNowOn) {
  Watcher watcher;
  watcher.put("a", "0");
  const WatchResponse created = watcher.watch({.key = "a"});
  EXPECT_EQ(created, (WatchResponse{.revision = 2, .id = 0, .created = true}));
  watcher.put("a", "1");
  watcher.put("b", "1");
  watcher.remove("a");
  EXPECT_EQ(watcher.told(), "a=1@3 -a@5");
  EXPECT_EQ(watcher.told(), "");
}

TEST(AWatch, OfARangeIsToldOfAllItsKeysInOrder) {
  Watcher watcher;
  watcher.watch({.key = "b", .range_end = "d"});
  watcher.apply(Txn{.success = {{Put{.key = "c", .value = "1"}}, {Put{.key = "b", .value = "1"}}}});
  watcher.put("d");
  watcher.remove("a", to_the_last);
  EXPECT_EQ(watcher.told(), "c=1@2 b=1@2 -b@4 -c@4");
}

TEST(AWatch, OfTheEmptyKeyIsOneOfTheSmallest) {
  Watcher watcher;
  watcher.watch({.key = "", .range_end = to_the_last});
  watcher.put("a", "1");
  EXPECT_EQ(watcher.told(), "a=1@2");
}

TEST(AWatch, BeginsInThePastWhereItIsAskedTo) {
  Watcher watcher;
  for (const char* value : {"1", "2", "3"}) watcher.put("a", value);
  watcher.watch({.key = "a", .start_revision = 3});
  watcher.put("a", "4");
  EXPECT_EQ(watcher.told(), "a=2@3 a=3@4 a=4@5");
}

TEST(AWatch, ThatBeginsInTheFutureIsToldNothingBefore) {
  Watcher watcher;
  watcher.watch({.key = "a", .start_revision = 4});
  for (const char* value : {"1", "2", "3", "4"}) watcher.put("a", value);
  EXPECT_EQ(watcher.told(), "a=3@4 a=4@5");
}

// It comes back, and has seen everything up to 3.
TEST(AClientThatComesBack, MissesNothingAndHearsNothingTwice) {
  Watcher watcher;
  watcher.watch({.key = "a"});
  watcher.put("a", "1");
  watcher.put("a", "2");
  EXPECT_EQ(watcher.told(), "a=1@2 a=2@3");
  watcher.watches.close(stream);
  EXPECT_EQ(watcher.watches.size(), 0u);
  watcher.put("a", "3");
  watcher.watch({.key = "a", .start_revision = 4});
  watcher.put("a", "4");
  EXPECT_EQ(watcher.told(), "a=3@4 a=4@5");
}

TEST(AWatch, IsSparedWhatItDoesNotWant) {
  Watcher watcher;
  watcher.watch({.key = "a", .no_put = true});
  watcher.watch({.key = "a", .no_delete = true});
  watcher.put("a", "1");
  watcher.remove("a");
  EXPECT_EQ(watcher.told(), "a=1@2 | -a@3");
}

TEST(AWatch, IsToldWhatWasThereBefore) {
  Watcher watcher;
  watcher.put("a", "0");
  watcher.watch({.key = "a", .range_end = "c", .prev_kv = true});
  watcher.put("a", "1");
  watcher.put("b", "1");
  watcher.remove("a");
  const std::vector<Event> events = watcher.next().events;
  ASSERT_EQ(events.size(), 3u);
  EXPECT_EQ((*events[0].prev_kv)->value, "0");
  EXPECT_FALSE(events[1].prev_kv);
  EXPECT_EQ((*events[2].prev_kv)->value, "1");
}

// ---- compaction

TEST(AWatch, EndsIfItsPastIsForgotten) {
  Watcher watcher;
  for (int i = 0; i < 4; ++i) watcher.put("a");
  watcher.apply(Compact{.revision = 4});
  watcher.watch({.key = "a", .start_revision = 3});
  EXPECT_EQ(watcher.next(),
            (WatchResponse{.revision = 5, .id = 0, .canceled = true, .compact_revision = 4}));
  EXPECT_EQ(watcher.watches.size(), 0u);
}

// etcd lost the deletion: issues 18089 and 19179.
TEST(AWatch, MayBeginAtTheCompactedRevisionEvenIfThatIsADeletion) {
  Watcher watcher;
  watcher.put("a", "1");
  watcher.remove("a");
  watcher.put("b", "1");
  watcher.apply(Compact{.revision = 3});
  watcher.watch({.key = "a", .range_end = "c", .start_revision = 3, .prev_kv = true});
  const std::vector<Event> events = watcher.next().events;
  ASSERT_EQ(events.size(), 2u);
  EXPECT_EQ(Watcher::text(events[0]), "-a@3");
  EXPECT_FALSE(events[0].prev_kv) << "that is forgotten";
}

TEST(AWatch, ThatHasNothingToHearIsNotHurtByACompaction) {
  Watcher watcher;
  watcher.watch({.key = "a"});
  for (int i = 0; i < 5; ++i) watcher.put("b");
  watcher.apply(Compact{.revision = 6});
  watcher.put("a", "1");
  EXPECT_EQ(watcher.told(), "a=1@7");
}

TEST(AWatch, EndsIfASnapshotHasSkippedWhatItWasToHear) {
  Watcher watcher;
  watcher.watch({.key = "a"});
  Client elsewhere = watcher;
  for (int i = 0; i < 5; ++i) elsewhere.put("a");
  Watcher lucky = watcher;
  lucky.store = elsewhere.store;
  lucky.watches.applied(lucky.store);
  EXPECT_EQ(lucky.next().events.size(), 5u);
  elsewhere.apply(Compact{.revision = 5});
  watcher.store = elsewhere.store;
  EXPECT_EQ(watcher.watches.applied(watcher.store), std::vector{stream});
  EXPECT_EQ(watcher.next().compact_revision, 5);
}

void compact(Watcher& watcher, Revision revision) {
  watcher.watches.before_compaction(watcher.store, revision);
  watcher.apply(Compact{.revision = revision});
}

TEST(BeforeCompaction, KeepsAQuietWatchWhoseServerAppliesSeveralEntriesAtOnce) {
  Watcher watcher;
  watcher.watch({.key = "a"});
  for (int i = 0; i < 3; ++i) watcher.Client::put("b");
  compact(watcher, 4);
  watcher.put("a", "1");
  EXPECT_EQ(watcher.told(), "a=1@5");
}

TEST(BeforeCompaction, BuffersUndeliveredEventsWithTheirPreviousValues) {
  Watcher watcher;
  watcher.put("a", "0");
  watcher.watch({.key = "a", .prev_kv = true, .progress_notify = true});
  const std::size_t idle = watcher.watches.bytes(stream);
  watcher.put("a", std::string(5'000, '1'));
  watcher.Client::remove("a");
  EXPECT_EQ(watcher.watches.before_compaction(watcher.store), std::vector{stream});
  watcher.apply(Compact{.revision = 4});
  EXPECT_GT(watcher.watches.bytes(stream), idle + 5'000);

  watcher.watches.request_progress(stream);
  watcher.watches.notify_progress();
  watcher.watches.notify_progress();
  const std::vector<Event> events = watcher.next().events;
  ASSERT_EQ(events.size(), 2u) << "progress does not overtake them";
  EXPECT_EQ(events[0].prev_kv.value()->value, "0");
  EXPECT_EQ(events[1].prev_kv.value()->mod_revision, 3);
  EXPECT_EQ(watcher.next(), (WatchResponse{.revision = 4, .id = 0}));
  EXPECT_EQ(watcher.next(), WatchResponse{.revision = 4});
  EXPECT_EQ(watcher.watches.bytes(stream), idle);
  watcher.put("a", "2");
  EXPECT_EQ(watcher.told(), "a=2@5");
}

TEST(BeforeCompaction, GivesUpOnAWatchThatIsFarBehindAndKeepsTheOthers) {
  Watcher watcher;
  watcher.watches = Watches(1, {.per_stream = 2'000});
  watcher.watch({.key = "a"});
  watcher.watch({.key = "b"});
  for (int i = 0; i < 50; ++i) watcher.put("a");
  watcher.put("b", "1");
  watcher.put("c");
  compact(watcher, 53);
  EXPECT_EQ(Watcher::text(watcher.next().events.at(0)), "b=1@52");
  EXPECT_EQ(watcher.next(),
            (WatchResponse{.revision = 53, .id = 0, .canceled = true, .compact_revision = 53}));
}

TEST(BeforeCompaction, LimitsAllStreamsTogetherUntilTheyAreClosed) {
  Watcher watcher;
  watcher.watches = Watches(1, {.total = 2'500});
  for (int round = 0; round < 2; ++round) {
    for (StreamId id = 0; id < 10; ++id) watcher.watches.create(id, {.key = "a"}, watcher.store);
    watcher.put("a", std::string(1'000, 'v'));
    watcher.put("b");
    compact(watcher, watcher.store.revision());
    std::size_t buffered = 0;
    for (StreamId id = 0; id < 10; ++id) {
      buffered += watcher.watches.waiting(id) - 1;
      watcher.watches.close(id);
    }
    EXPECT_EQ(buffered, 3u);
  }
}

// ---- slow readers

TEST(ASlowReader, HearsEverythingWholeRevisionsAtATime) {
  Watcher watcher(100);
  watcher.watch({.key = "a", .range_end = "c"});
  const Operation a{Put{.key = "a", .value = std::string(80, 'a')}};
  const Operation b{Put{.key = "b", .value = std::string(80, 'b')}};
  for (int i = 0; i < 3; ++i) watcher.apply(Txn{.success = {a, b}});
  for (Revision revision = 2; revision <= 4; ++revision) {
    const WatchResponse response = watcher.next();
    EXPECT_EQ(response.revision, revision) << "and not further";
    ASSERT_EQ(response.events.size(), 2u);
    EXPECT_EQ(response.events[1].kv->mod_revision, revision);
  }
  EXPECT_EQ(watcher.told(), "");
}

TEST(ASlowReader, CanHearALargeRevisionInFragments) {
  Watcher watcher(100);
  watcher.watch({.key = "a", .range_end = "c", .fragment = true});
  const std::string large(80, 'a');
  watcher.apply(Txn{.success = {{Put{.key = "a", .value = large}}, {Put{.key = "b"}}}});
  const WatchResponse first = watcher.next();
  EXPECT_TRUE(first.fragment);
  EXPECT_EQ(first.events.size(), 1u);
  const WatchResponse last = watcher.next();
  EXPECT_FALSE(last.fragment);
  EXPECT_EQ(last.events.at(0).kv->key, "b");
}

TEST(AStream, LetsNoneOfItsWatchesWaitForEver) {
  Watcher watcher(1);
  watcher.watch({.key = "a"});
  watcher.watch({.key = "b"});
  for (int i = 0; i < 3; ++i) watcher.put("a", "1");
  watcher.put("b", "1");
  EXPECT_EQ(watcher.told(), "a=1@2 | b=1@5 | a=1@3 | a=1@4");
}

// ---- ids, ends and progress

TEST(AWatch, HasAnIdThatNoOtherOfTheStreamHas) {
  Watcher watcher;
  EXPECT_EQ(watcher.watch({.key = "a", .id = 1}).id, 1);
  EXPECT_EQ(watcher.watch({.key = "a"}).id, 0);
  EXPECT_EQ(watcher.watch({.key = "a"}).id, 2);
  const WatchResponse refused = watcher.watch({.key = "a", .id = 1});
  EXPECT_TRUE(refused.created && refused.canceled);
  EXPECT_EQ(refused.id, no_watch);
  EXPECT_EQ(refused.cancel_reason, "mvcc: duplicate watch ID provided on the WatchStream");
}

TEST(AWatch, IsRefusedIfItCouldNeverHearAnything) {
  Watcher watcher;
  EXPECT_EQ(watcher.watch({.key = "b", .range_end = "a"}).cancel_reason,
            "mvcc: watcher range is empty");
  EXPECT_TRUE(watcher.watch({.key = "b", .start_revision = -1}).canceled);
  EXPECT_EQ(watcher.watches.size(), 0u);
}

TEST(ACanceledWatch, HearsNothingMore) {
  Watcher watcher;
  watcher.watch({.key = "a"});
  watcher.put("a");
  watcher.watches.cancel(stream, 0);
  watcher.watches.cancel(stream, 0);
  watcher.put("a");
  EXPECT_EQ(watcher.next(), (WatchResponse{.revision = 2, .id = 0, .canceled = true}));
  EXPECT_EQ(watcher.told(), "");
}

// etcd has said "up to 3" before it had told of 3: issue 15220.
TEST(Progress, IsSaidOnlyWhenEverythingUpToThereWasTold) {
  Watcher watcher(1);
  watcher.watch({.key = "a"});
  watcher.put("a");
  watcher.put("a");
  watcher.watches.request_progress(stream);
  EXPECT_EQ(watcher.next().events.size(), 1u);
  EXPECT_EQ(watcher.next().events.size(), 1u);
  EXPECT_EQ(watcher.next(), WatchResponse{.revision = 3});
  EXPECT_EQ(watcher.told(), "");
}

TEST(Progress, IsToldNowAndThenToWhoWantsItAndHeardNothing) {
  Watcher watcher;
  watcher.watch({.key = "a", .progress_notify = true});
  watcher.watch({.key = "b"});
  watcher.watch({.key = "a", .start_revision = 100, .progress_notify = true});
  watcher.put("c");
  EXPECT_EQ(watcher.watches.notify_progress(), std::vector{stream});
  EXPECT_EQ(watcher.next(), (WatchResponse{.revision = 2, .id = 0}));
  EXPECT_EQ(watcher.told(), "");
  watcher.put("a");
  watcher.told();
  EXPECT_TRUE(watcher.watches.notify_progress().empty());
}

TEST(Progress, WaitsForTheStartRevisionOfEveryWatchOnTheStream) {
  Watcher watcher;
  watcher.watch({.key = "a"});
  watcher.watch({.key = "a", .start_revision = 3, .progress_notify = true});
  watcher.watches.request_progress(stream);
  for (int i = 0; i < 2; ++i) {
    EXPECT_TRUE(watcher.watches.notify_progress().empty());
    EXPECT_FALSE(watcher.watches.next(stream, watcher.store));
    watcher.Client::put("b");
    EXPECT_EQ(watcher.watches.applied(watcher.store).size(), i == 0 ? 0u : 1u);
  }
  EXPECT_EQ(watcher.next(), WatchResponse{.revision = 3});
}

TEST(Progress, IsSentOnceAWatchOfAFutureRevisionIsCanceled) {
  Watcher watcher;
  watcher.watch({.key = "a"});
  watcher.watch({.key = "a", .start_revision = 100});
  watcher.watches.request_progress(stream);
  EXPECT_FALSE(watcher.watches.next(stream, watcher.store));
  watcher.watches.cancel(stream, 1);
  EXPECT_TRUE(watcher.next().canceled);
  EXPECT_EQ(watcher.next(), WatchResponse{.revision = 1});
}

TEST(AWatch, CreatedBeforeAppliedIsCalledGetsNoEarlierRevision) {
  Watcher watcher;
  watcher.watch({.key = "a"});
  watcher.Client::put("b");
  EXPECT_EQ(watcher.watch({.key = "a"}).revision, 2);
  watcher.watches.request_progress(stream);
  EXPECT_FALSE(watcher.watches.next(stream, watcher.store));
  watcher.watches.cancel(stream, 1);
  EXPECT_EQ(watcher.next(), (WatchResponse{.revision = 2, .id = 1, .canceled = true}));
}

TEST(AServer, KnowsOnWhichStreamsThereIsSomethingToTell) {
  Watcher watcher;
  watcher.watch({.key = "a"});
  watcher.watches.create(2, {.key = "b"}, watcher.store);
  watcher.Client::put("b");
  EXPECT_EQ(watcher.watches.applied(watcher.store), std::vector<StreamId>{2});
  watcher.Client::put("c");
  EXPECT_TRUE(watcher.watches.applied(watcher.store).empty());
  EXPECT_FALSE(watcher.watches.next(3, watcher.store)) << "nobody watches there";
  watcher.watches.close(3);
  watcher.watches.cancel(3, 0);
}

}  // namespace
}  // namespace raft::store
