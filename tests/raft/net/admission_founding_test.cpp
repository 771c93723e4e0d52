/// @file
/// When coordination/admission.h lets a server take part, and what it stores first.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>

#include "raft/net/admission_fixture.h"

namespace raft::net::admission_founding_test {
namespace {

using namespace admission_fixture;
using testing::ElementsAre;

// What a peer of release 0.9 would announce with these numbers.
Announcement as_version_2(const coordination::Incarnations& numbers) {
  return coordination::decode_announcement(numbers.encode(), coordination::numbers_version).value();
}

TEST_F(Admissions, pass_no_message_while_a_founder_is_missing) {
  start_empty({1, 2});
  connect({1, 2});
  EXPECT_TRUE(admission(1).awaits_founders());
  EXPECT_THAT(admission(1).missing_founders(), ElementsAre(3));
  EXPECT_FALSE(may_vote(1));
  EXPECT_FALSE(admission(1).may_receive(message_from(2, 1, RequestPreVote{})));
}

TEST_F(Admissions, store_every_founders_number_once_all_have_met) {
  start_empty({1, 2, 3});
  connect({1, 2, 3});
  for (const ReplicaId id : {1U, 2U, 3U}) {
    EXPECT_EQ(directory(id).records.numbers, directory(1).records.numbers);
    EXPECT_TRUE(directory(1).records.numbers.find(member_of(id)));
    restart(id);
    EXPECT_FALSE(admission(id).awaits_founders());
  }
}

TEST_F(Admissions, let_a_founder_start_over_before_the_founding) {
  start_empty({1, 2});
  connect({1, 2});
  EXPECT_EQ(servers.at(1).writes, 0);
  start_empty({2, 3});
  take_part({1, 2, 3});
  EXPECT_EQ(directory(1).records.numbers, directory(2).records.numbers);
}

TEST_F(Admissions, take_the_founding_from_one_peer_after_a_crash) {
  start_empty({1, 2, 3});
  const Directory unfounded = directory(3);
  connect({1, 2, 3});
  start(3, unfounded);
  ASSERT_TRUE(admission(3).awaits_founders());
  EXPECT_EQ(announce(1, 3), std::nullopt);
  EXPECT_FALSE(admission(3).awaits_founders());
  EXPECT_EQ(directory(3).records.numbers, directory(1).records.numbers);
}

TEST_F(Admissions, need_only_a_majority_of_restored_directories) {
  Directory restored = empty_directory(1);
  restored.grow_to(1, 5);
  start(1, restored);
  EXPECT_FALSE(admission(1).awaits_founders());
  EXPECT_TRUE(may_vote(1));
}

TEST_F(Admissions, take_the_founding_from_release_0_9_only_if_it_has_met_a_third_member) {
  start_empty({1});
  coordination::Incarnations numbers = empty_directory(2).records.numbers;
  numbers.merge(directory(1).records.numbers, member_of(2));
  EXPECT_EQ(deliver(2, 1, as_version_2(numbers)), std::nullopt);
  EXPECT_THAT(admission(1).missing_founders(), ElementsAre(3));
  numbers.set(member_of(3), 30);
  EXPECT_EQ(deliver(2, 1, as_version_2(numbers)), std::nullopt);
  EXPECT_FALSE(admission(1).awaits_founders());
}

TEST_F(Admissions, accept_a_founder_that_never_started_under_release_0_9) {
  Directory early = empty_directory(1);
  early.records.numbers.set(member_of(2), 20);
  start(1, early);
  start_empty({3});
  take_part({1, 3});
  EXPECT_EQ(directory(1).records.numbers, directory(3).records.numbers);
}

TEST_F(Admissions, report_missing_founders_after_an_election_timeout_and_when_they_change) {
  start_empty({1, 2});
  servers.at(1).now = servers.at(1).timing().election_timeout_min - 1;
  EXPECT_FALSE(admission(1).should_report_founders());
  ++servers.at(1).now;
  EXPECT_TRUE(admission(1).should_report_founders());
  EXPECT_FALSE(admission(1).should_report_founders());
  connect({1, 2});
  EXPECT_TRUE(admission(1).should_report_founders());
}

// ---- Recording a start

TEST_F(Admissions, store_and_announce_a_start_once_before_its_first_vote) {
  found_cluster();
  restart(1);
  const int writes = servers.at(1).writes;
  EXPECT_TRUE(may_vote(1));
  EXPECT_EQ(directory(1).records.own_starts.count, 2U);
  EXPECT_TRUE(admission(1).take_changed());
  EXPECT_TRUE(may_vote(1));
  EXPECT_FALSE(admission(1).take_changed());
  EXPECT_EQ(servers.at(1).writes, writes + 1);
}

TEST_F(Admissions, store_a_start_before_the_node_receives_entries) {
  found_cluster();
  restart(1);
  EXPECT_TRUE(admission(1).may_receive(message_from(2, 1, AppendEntries{})));
  EXPECT_EQ(directory(1).records.own_starts.count, 2U);
}

TEST_F(Admissions, store_no_start_that_only_connects_and_pre_votes) {
  found_cluster();
  const DirectoryRecords own = directory(1).records;
  const DirectoryRecords peers = directory(2).records;
  restart(1);
  EXPECT_TRUE(admission(1).may_send(message_from(1, 2, RequestPreVote{})));
  EXPECT_TRUE(admission(1).may_receive(message_from(2, 2, RequestPreVoteReply{})));
  connect({1, 2});
  EXPECT_EQ(directory(1).records, own);
  EXPECT_EQ(directory(2).records, peers);
}

// ---- A failing disk

TEST_F(Admissions, form_no_cluster_until_the_founding_is_stored) {
  start_empty({1, 2, 3});
  servers.at(1).disk_fails = true;
  connect({1, 2});
  connect({2, 3});
  ASSERT_EQ(announce(1, 3), std::nullopt);
  ASSERT_EQ(announce(2, 1), std::nullopt);
  EXPECT_EQ(announce(3, 1), Kind::disk_error);
  EXPECT_TRUE(admission(1).awaits_founders());
  servers.at(1).disk_fails = false;
  take_part({1, 2, 3});
}

TEST_F(Admissions, reject_a_peer_until_its_start_is_stored) {
  found_cluster();
  restart(2);
  ASSERT_TRUE(may_vote(2));
  servers.at(1).disk_fails = true;
  const auto admitted = admission(1).admit(member_of(2), announcement(2, 1));
  ASSERT_FALSE(admitted);
  EXPECT_EQ(admitted.error().kind, Kind::disk_error);
  EXPECT_EQ(admitted.error().error, "no space left");
  EXPECT_EQ(announce(2, 1), Kind::disk_error);
  EXPECT_EQ(announce(3, 1), std::nullopt) << "it has nothing new";

  servers.at(1).disk_fails = false;
  EXPECT_EQ(announce(2, 1), std::nullopt);
  EXPECT_EQ(directory(1).records.peer_starts.of(member_of(2)), directory(2).records.own_starts);
}

TEST_F(Admissions, pass_no_message_until_their_start_is_stored_and_report_that_once) {
  found_cluster();
  restart(1);
  servers.at(1).disk_fails = true;
  EXPECT_FALSE(may_vote(1));
  EXPECT_EQ(admission(1).take_error(), "no space left");
  EXPECT_FALSE(admission(1).may_receive(message_from(2, 1, AppendEntries{})));
  EXPECT_EQ(admission(1).take_error(), std::nullopt);
  servers.at(1).disk_fails = false;
  EXPECT_TRUE(may_vote(1));
}

}  // namespace
}  // namespace raft::net::admission_founding_test
