// A store in a snapshot, and out of it again.

#include "raftd/store/store_image.h"

#include <gtest/gtest.h>

#include "raftd/store/client.h"

namespace raft::store {
namespace {

static_assert(SnapshotableMachine<Store> && ReadableMachine<Store>);

Client used_store() {
  Client client;
  for (LeaseId id = 1; id <= 3; ++id) client.apply(LeaseGrant{.id = id, .ttl = 10 * id});
  client.apply(LeaseGrant{.ttl = 5});
  client.apply(LeaseCheckpoint{.remaining = {{.id = 2, .ttl = 4}}});
  for (int i = 0; i < 300; ++i) {
    client.put("key" + std::to_string(i % 70), std::string(static_cast<std::size_t>(i), 'v'),
               i % 4);
  }
  client.remove("key1", "key2");
  client.apply(Compact{.revision = 100});
  client.apply(RaiseAlarm{{.member = 1, .type = AlarmType::no_space}});
  return client;
}

std::string all_of(ImageOf<Store> image, std::uint64_t most) {
  std::string all;
  for (std::string piece = image.next(most); !piece.empty(); piece = image.next(most)) {
    EXPECT_LE(piece.size(), most);
    all += piece;
  }
  EXPECT_EQ(image.size(), 0u);
  return all;
}

std::optional<Store> restored(std::string_view bytes, std::size_t cut = 4096) {
  RestoringOf<Store> restoring;
  for (std::size_t at = 0; at < bytes.size(); at += cut) restoring.add(bytes.substr(at, cut));
  return restoring.finish();
}

TEST(AStoresImage, BecomesTheSameStoreAgainHoweverItIsCut) {
  for (const Store& store : {Store{}, used_store().store}) {
    for (const std::uint64_t most : {1u, 100u, 1u << 20}) {
      const std::string bytes = all_of(ImageOf<Store>(store), most);
      EXPECT_EQ(bytes.size(), ImageOf<Store>(store).size());
      EXPECT_EQ(restored(bytes, most), store);
    }
  }
}

TEST(ARestoredStore, GoesOnAsTheOtherDoes) {
  Client one = used_store();
  Client other{.store = *restored(all_of(ImageOf<Store>(one.store), 1000))};
  for (const Request& request :
       {Request(ClearAlarm{{.member = 1, .type = AlarmType::no_space}}),
        Request(LeaseRevoke{.id = 2}), Request(LeaseGrant{.ttl = 5}),
        Request(Put{.key = "key3", .prev_kv = true}), Request(Compact{.revision = 200}),
        Request(LeaseRevoke{.id = 3})}) {
    EXPECT_EQ(one.ask(request), other.ask(request));
  }
  EXPECT_EQ(one.store, other.store);
  EXPECT_EQ(one.store.hash(), other.store.hash());
}

TEST(AStoresImage, IsOfOneMomentWhileWritesGoOn) {
  Client client = used_store();
  const Store then = client.store;
  client.apply(ClearAlarm{client.store.alarms().front()});
  client.store = then;
  ImageOf<Store> image(client.store);
  std::string bytes = image.next(50);
  client.apply(ClearAlarm{client.store.alarms().front()});
  for (int i = 0; i < 200; ++i) {
    client.put("key" + std::to_string(i));
    bytes += image.next(50);
  }
  client.apply(Compact{.revision = client.store.revision()});
  bytes += all_of(std::move(image), 1000);
  EXPECT_EQ(restored(bytes), then);
}

TEST(NoBytes, AreANewStore) { EXPECT_EQ(restored(""), Store{}); }

TEST(BytesThatAreNoImage, BecomeNoStore) {
  const std::string bytes = all_of(ImageOf<Store>(used_store().store), 1 << 20);
  EXPECT_FALSE(restored(bytes.substr(0, bytes.size() - 1)));
  EXPECT_FALSE(restored(bytes.substr(0, 20)));
  EXPECT_FALSE(restored(bytes + "x"));
  std::string from_the_future = bytes;
  from_the_future[8] = '\1';  // the lowest byte of the revision
  EXPECT_FALSE(restored(from_the_future)) << "a change that is newer than the store";
}

// ---- the hash

TEST(AHash, IsEqualOnAllMembersAndSeesEverything) {
  const Client one = used_store();
  EXPECT_EQ(one.store.hash(), used_store().store.hash());
  EXPECT_EQ(one.store.hash()->revision, one.store.revision());
  EXPECT_EQ(one.store.hash()->compacted, 100);
  Client other;
  other.put("a", "1");
  Client changed;
  changed.put("a", "2");
  EXPECT_NE(other.store.hash()->hash, changed.store.hash()->hash);
}

TEST(AHash, OfARevisionStaysWhileTheStoreGoesOn) {
  Client client;
  client.put("a");
  client.put("b");
  const auto then = client.store.hash();
  client.put("a");
  EXPECT_NE(client.store.hash()->hash, then->hash);
  EXPECT_EQ(client.store.hash(3), then);
  EXPECT_EQ(client.store.hash(5).error(), Error::future_revision);
  client.apply(Compact{.revision = 4});
  EXPECT_EQ(client.store.hash(3).error(), Error::compacted);
}

}  // namespace
}  // namespace raft::store
