#include "raftd/member/queue.h"

#include <gmock/gmock.h>

#include <string>
#include <variant>

namespace raft::member {
namespace {

// A queue for a lock, in a store.
class AQueue : public testing::Test {
 protected:
  AQueue() {
    for (store::LeaseId lease = 1; lease <= 20; ++lease) {
      EXPECT_TRUE(store_.execute(store::LeaseGrant{.id = lease, .ttl = 60}));
    }
  }
  store::Revision take(store::LeaseId lease, const std::string& value = "") {
    return store_.execute(taking({"lock", value, lease}))->revision;
  }
  std::string first() const {
    const auto keys = std::get<store::RangeResponse>(store_.read(first_in("lock"))->body).kvs;
    return keys.empty() ? "" : keys.front()->key;
  }

  store::Store store_;
};

TEST_F(AQueue, IsInTheOrderOfArrival) {
  const store::Revision second = (take(11), take(2));
  const store::Revision third = take(7);
  EXPECT_EQ(first(), "lock/b");
  EXPECT_EQ(next_before("lock", second, store_), "lock/b");
  EXPECT_EQ(next_before("lock", third, store_), "lock/2");
  EXPECT_TRUE(store_.execute(store::LeaseRevoke{2}));
  EXPECT_EQ(next_before("lock", third, store_), "lock/b");
  EXPECT_TRUE(store_.execute(store::LeaseRevoke{11}));
  EXPECT_EQ(next_before("lock", third, store_), std::nullopt);
  EXPECT_EQ(first(), "lock/7");
}

TEST_F(AQueue, KeepsThePlaceOfWhoTakesItAgain) {
  const store::Revision taken = take(1);
  take(2);
  EXPECT_EQ(take(1), taken + 1) << "nothing has changed";
  take(1, "new");
  EXPECT_EQ(first(), "lock/1");
  EXPECT_EQ((*store_.keys().find("lock/1", store::Keyspace::latest))->value, "new");
}

TEST_F(AQueue, HasNothingToDoWithOthersThatBeginLikeIt) {
  EXPECT_TRUE(store_.execute(store::Put{.key = "lock"}));
  EXPECT_TRUE(store_.execute(store::Put{.key = "lock2/1"}));
  EXPECT_EQ(first(), "");
}

TEST_F(AQueue, DoesNotTakeAPlaceForTheOneThatWasThereBefore) {
  const store::Revision taken = take(1);
  EXPECT_TRUE(store_.execute(store::DeleteRange{.key = "lock/1"}));
  take(1);
  const store::Operation removal{store::DeleteRange{.key = "lock/1"}};
  EXPECT_TRUE(store_.execute(if_kept("lock/1", taken, removal)));
  EXPECT_EQ(first(), "lock/1");
}

}  // namespace
}  // namespace raft::member
