/// @file
/// When coordination/founding.h lets founder 1 form a cluster with 2 and 3.

#include "raft/coordination/founding.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <map>

#include "raft/replica/replica_membership.h"

namespace raft::net::founding_test {
namespace {

using coordination::Incarnations;
using testing::ElementsAre;
using testing::IsEmpty;

Incarnations numbers(const std::map<ReplicaId, std::uint64_t>& entries) {
  Incarnations known;
  for (const auto& [id, number] : entries) known.set(member_of(id), number);
  return known;
}

class Founders : public testing::Test {
 protected:
  const Incarnations everyone = numbers({{1, 10}, {2, 20}, {3, 30}});
  coordination::Founding founding{{member_of(1), member_of(2), member_of(3)}, member_of(1), 10};
};

TEST_F(Founders, are_missing_until_they_have_connected) {
  EXPECT_THAT(founding.missing(), ElementsAre(2, 3));
  founding.meet(member_of(2), 20, everyone);
  EXPECT_THAT(founding.missing(), ElementsAre(3)) << "what 2 has met does not count for 1";
  founding.meet(member_of(3), 30, everyone);
  EXPECT_THAT(founding.missing(), IsEmpty());
  EXPECT_EQ(founding.met(), everyone);
}

TEST_F(Founders, are_missing_until_all_others_have_met_them) {
  founding.meet(member_of(2), 20, numbers({{1, 10}, {2, 20}}));
  founding.meet(member_of(3), 30, everyone);
  EXPECT_THAT(founding.missing(), ElementsAre(3));
  founding.meet(member_of(2), 20, everyone);
  EXPECT_THAT(founding.missing(), IsEmpty());
}

TEST_F(Founders, that_have_not_met_this_one_are_named_in_its_place) {
  founding.meet(member_of(2), 20, everyone);
  founding.meet(member_of(3), 30, numbers({{2, 20}, {3, 30}}));
  EXPECT_THAT(founding.missing(), ElementsAre(3));
}

TEST_F(Founders, that_started_over_are_missing_until_all_have_met_the_new_directory) {
  const Incarnations later = numbers({{1, 10}, {2, 21}, {3, 30}});
  founding.meet(member_of(2), 20, everyone);
  founding.meet(member_of(3), 30, later);
  EXPECT_THAT(founding.missing(), ElementsAre(2));
  founding.meet(member_of(2), 21, later);
  EXPECT_THAT(founding.missing(), IsEmpty());
  EXPECT_EQ(founding.met(), later);
}

TEST_F(Founders, are_not_replaced_by_another_id_in_their_slot) {
  founding.meet(member_of(2), 20, everyone);
  EXPECT_FALSE(founding.meet(member_of(67), 30, everyone));
  EXPECT_THAT(founding.missing(), ElementsAre(3));
}

TEST_F(Founders, are_announced_again_only_with_a_new_number) {
  EXPECT_TRUE(founding.meet(member_of(2), 20, {}));
  EXPECT_FALSE(founding.meet(member_of(2), 20, everyone));
  EXPECT_TRUE(founding.meet(member_of(2), 21, {}));
}

}  // namespace
}  // namespace raft::net::founding_test
