// Keys, and what becomes of them revision by revision.

#include <gtest/gtest.h>

#include "raftd/store/client.h"

namespace raft::store {
namespace {

TEST(ANewStore, IsAtRevisionOneAndEmpty) {
  const Client client;
  EXPECT_EQ(client.store.revision(), 1);
  EXPECT_EQ(client.range({.key = from_the_first, .range_end = to_the_last}).count, 0);
  EXPECT_GT(client.store.bytes(), 0u) << "etcdctl divides by it";
}

TEST(AKey, CountsItsChangesAndRemembersItsFirst) {
  Client client;
  EXPECT_EQ(client.put("a", "1"), 2);
  EXPECT_EQ(client.put("b"), 3);
  EXPECT_EQ(client.put("a", "2"), 4);
  EXPECT_EQ(
      client.get("a"),
      (KeyValue{.key = "a", .create_revision = 2, .mod_revision = 4, .version = 2, .value = "2"}));
}

TEST(ADeletedKey, IsGoneAndBeginsAnewWhenItComesBack) {
  Client client;
  client.put("a");
  client.put("a");
  EXPECT_EQ(client.remove("a"), 1);
  EXPECT_EQ(client.get("a"), KeyValue{});
  client.put("a", "again");
  EXPECT_EQ(
      client.get("a"),
      (KeyValue{
          .key = "a", .create_revision = 5, .mod_revision = 5, .version = 1, .value = "again"}));
}

TEST(ADeletion, OfNothingIsNoNewRevision) {
  Client client;
  client.put("a");
  EXPECT_EQ(client.remove("b"), 0);
  EXPECT_EQ(client.store.revision(), 2);
}

TEST(ADeletion, OfARangeIsOneRevision) {
  Client client;
  for (const char* key : {"a", "b", "c", "d"}) client.put(key);
  const auto response =
      client.ask<DeleteRangeResponse>(DeleteRange{.key = "b", .range_end = "d", .prev_kv = true});
  EXPECT_EQ(response.deleted, 2);
  ASSERT_EQ(response.prev_kvs.size(), 2u);
  EXPECT_EQ(response.prev_kvs[1]->key, "c");
  EXPECT_EQ(client.store.revision(), 6);
  EXPECT_EQ(client.names({.key = "a", .range_end = to_the_last}), "a d");
}

TEST(APut, AnswersWithWhatWasThereIfAsked) {
  Client client;
  EXPECT_FALSE(client.ask<PutResponse>(Put{.key = "a", .value = "1", .prev_kv = true}).prev_kv);
  EXPECT_FALSE(client.ask<PutResponse>(Put{.key = "a", .value = "2"}).prev_kv);
  const auto response = client.ask<PutResponse>(Put{.key = "a", .value = "3", .prev_kv = true});
  EXPECT_EQ((*response.prev_kv)->value, "2");
}

TEST(APut, CanKeepTheValueOrTheLease) {
  Client client;
  client.apply(LeaseGrant{.id = 7, .ttl = 10});
  client.put("a", "1", 7);
  client.apply(Put{.key = "a", .value = "2", .ignore_lease = true});
  EXPECT_EQ(client.get("a").lease, 7);
  client.apply(Put{.key = "a", .ignore_value = true});
  EXPECT_EQ(client.get("a").value, "2");
  EXPECT_EQ(client.get("a").lease, 0);
}

TEST(APut, IsRefusedIfItContradictsItself) {
  Client client;
  client.put("a");
  EXPECT_EQ(client.refused(Put{.value = "1"}), Error::empty_key);
  EXPECT_EQ(client.refused(Put{.key = "a", .value = "1", .ignore_value = true}),
            Error::value_provided);
  EXPECT_EQ(client.refused(Put{.key = "a", .lease = 1, .ignore_lease = true}),
            Error::lease_provided);
  EXPECT_EQ(client.refused(Put{.key = "b", .ignore_value = true}), Error::key_not_found);
  EXPECT_EQ(client.refused(Put{.key = "b", .ignore_lease = true}), Error::key_not_found);
  EXPECT_EQ(client.refused(Put{.key = "a", .lease = 1}), Error::lease_not_found);
  EXPECT_EQ(client.refused(Put{.key = "b", .lease = 1, .ignore_value = true}),
            Error::lease_not_found);
  EXPECT_EQ(client.refused(DeleteRange{.range_end = "b"}), Error::empty_key);
}

// ---- the past

TEST(AReader, SeesTheStateOfAnyRevision) {
  Client client;
  client.put("a", "1");
  client.put("a", "2");
  client.remove("a");
  client.put("b");
  EXPECT_EQ(client.get("a", 2).value, "1");
  EXPECT_EQ(client.get("a", 3).value, "2");
  EXPECT_EQ(client.get("a", 4), KeyValue{});
  EXPECT_EQ(client.range({.key = "a", .range_end = to_the_last, .revision = 3}).count, 1);
  EXPECT_EQ(client.look(Range{.key = "a", .revision = 6}).error(), Error::future_revision);
}

TEST(ACompaction, ForgetsWhatWasSupersededAndKeepsTheState) {
  Client client;
  client.put("a", "1");
  client.put("a", "2");
  client.put("b", "1");
  client.remove("b");
  client.put("a", "3");
  client.apply(Compact{.revision = 5});
  EXPECT_EQ(client.look(Range{.key = "a", .revision = 4}).error(), Error::compacted);
  EXPECT_EQ(client.get("a", 5).value, "2");
  EXPECT_EQ(client.get("a").value, "3");
  EXPECT_EQ(client.get("b", 5), KeyValue{});
}

TEST(ACompaction, FreesWhatItForgets) {
  Client client;
  client.put("a");
  const std::uint64_t with_one = client.store.bytes();
  for (int i = 0; i < 1000; ++i) client.put("a");
  for (int i = 0; i < 1000; ++i) client.put("b" + std::to_string(i));
  client.remove("b", "c");
  client.apply(Compact{.revision = client.put("a")});
  for (int i = 0; i < 3; ++i) client.store.tidy();
  EXPECT_EQ(client.store.bytes(), with_one);
}

TEST(ACompaction, FreesALittleAtATime) {
  Client client;
  for (int i = 0; i < 5000; ++i) client.put("a");
  const std::size_t before = client.store.keys().history().size();
  client.apply(Compact{.revision = client.store.revision()});
  EXPECT_GT(client.store.keys().history().size(), before / 2);
  EXPECT_EQ(client.refused(Compact{.revision = 5}), Error::compacted) << "at once";
  for (int i = 0; i < 5; ++i) client.store.tidy();
  EXPECT_EQ(client.store.keys().history().size(), 1u);
}

TEST(Servers, AnswerTheSameHoweverMuchTheyHaveTidied) {
  Client busy;
  Client idle;
  const auto both = [&](const Request& request) {
    busy.apply(request);
    idle.apply(request);
    for (int i = 0; i < 10; ++i) idle.store.tidy();
    EXPECT_EQ(busy.store.hash(), idle.store.hash());
  };
  for (int round = 0; round < 3; ++round) {
    for (int i = 0; i < 1500; ++i) {
      const Put put{.key = std::to_string(i % 400), .value = std::to_string(i)};
      busy.apply(put);
      idle.apply(put);
    }
    both(DeleteRange{.key = "1", .range_end = "2"});
    both(Compact{.revision = busy.store.revision() - round});
    both(Put{.key = "1"});
  }
  EXPECT_GT(busy.store.keys().history().size(), idle.store.keys().history().size());
  for (int i = 0; i < 10; ++i) busy.store.tidy();
  EXPECT_EQ(busy.store, idle.store);
  EXPECT_EQ(busy.store.bytes(), idle.store.bytes());
}

TEST(ADeletion, IsForgottenOnceNoWatchCanBeginThere) {
  Client client;
  client.put("a");
  client.remove("a");
  client.put("b");
  client.apply(Compact{.revision = 3});
  EXPECT_EQ(client.store.keys().history().size(), 2u);
  client.apply(Compact{.revision = 4});
  EXPECT_EQ(client.store.keys().history().size(), 1u);
}

TEST(ACompaction, GoesForwardOnlyAndNotIntoTheFuture) {
  Client client;
  client.put("a");
  client.put("a");
  EXPECT_EQ(client.refused(Compact{.revision = 4}), Error::future_revision);
  EXPECT_EQ(client.refused(Compact{}), Error::compacted);
  client.apply(Compact{.revision = 3});
  EXPECT_EQ(client.refused(Compact{.revision = 3}), Error::compacted);
  EXPECT_EQ(client.refused(Compact{.revision = 2}), Error::compacted);
}

}  // namespace
}  // namespace raft::store
