// What a member in trouble forbids to all.

#include <gtest/gtest.h>

#include "raftd/store/client.h"
#include "raftd/store/request_check.h"

namespace raft::store {
namespace {

const RaiseAlarm full{{.member = 3, .type = AlarmType::no_space}};
const RaiseAlarm corrupt{{.member = 3, .type = AlarmType::corrupt}};

TEST(AStoreWithoutSpace, StillShrinksAndStillReads) {
  Client client;
  client.put("a");
  client.put("b");
  client.apply(LeaseGrant{.id = 7, .ttl = 1});
  client.apply(full);
  EXPECT_EQ(client.refused(Put{.key = "a"}), Error::no_space);
  EXPECT_EQ(client.refused(Txn{.failure = {{Put{.key = "a"}}}}), Error::no_space);
  EXPECT_EQ(client.refused(LeaseGrant{.ttl = 1}), Error::no_space);
  EXPECT_EQ(client.get("a").version, 1);
  EXPECT_EQ(client.remove("a"), 1);
  EXPECT_TRUE(client.ask(Txn{.success = {{DeleteRange{.key = "b"}}}}));
  EXPECT_TRUE(client.ask(LeaseRevoke{.id = 7}));
  EXPECT_TRUE(client.ask(Compact{.revision = 3}));
  client.apply(ClearAlarm{full.alarm});
  EXPECT_TRUE(client.ask(Put{.key = "a"}));
}

TEST(ACorruptStore, SaysNothingAtAll) {
  Client client;
  client.put("a");
  client.apply(corrupt);
  EXPECT_EQ(client.refused(Put{.key = "a"}), Error::corrupt);
  EXPECT_EQ(client.refused(DeleteRange{.key = "a"}), Error::corrupt);
  EXPECT_EQ(client.look(Range{.key = "a"}).error(), Error::corrupt);
  client.apply(ClearAlarm{corrupt.alarm});
  EXPECT_EQ(client.get("a").version, 1);
}

TEST(AnAlarm, StaysUntilEachMemberThatRaisedItHasClearedIt) {
  Client client;
  client.apply(full);
  client.apply(full);
  const RaiseAlarm other{{.member = 2, .type = AlarmType::no_space}};
  EXPECT_EQ(client.ask<AlarmResponse>(other).alarms, std::vector{other.alarm});
  EXPECT_EQ(client.store.alarms(), (std::vector{other.alarm, full.alarm}));
  EXPECT_EQ(client.ask<AlarmResponse>(ClearAlarm{full.alarm}).alarms, std::vector{full.alarm});
  EXPECT_EQ(client.ask<AlarmResponse>(ClearAlarm{full.alarm}).alarms, std::vector<Alarm>{});
  EXPECT_EQ(client.refused(Put{.key = "a"}), Error::no_space);
}

TEST(AnAlarm, OfNothingIsNone) {
  Client client;
  EXPECT_EQ(client.ask<AlarmResponse>(RaiseAlarm{}).alarms, std::vector<Alarm>{});
  EXPECT_TRUE(client.store.alarms().empty());
}

// What a member compares with its quota before it proposes.
TEST(ARequest, SaysHowMuchLargerItMakesTheStore) {
  Client client;
  const std::uint64_t before = client.store.bytes();
  const Put put{.key = "key", .value = "value"};
  const Txn txn{.success = {{put}}, .failure = {{Put{.key = "k"}}}};
  client.apply(put);
  EXPECT_EQ(client.store.bytes(), before + space_for(put));
  EXPECT_EQ(space_for(txn), space_for(put)) << "the larger branch";
  EXPECT_EQ(space_for(DeleteRange{.key = "key"}), 0u);
}

}  // namespace
}  // namespace raft::store
